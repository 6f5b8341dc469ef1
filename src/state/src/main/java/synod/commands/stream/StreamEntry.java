package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Dialect;
import synod.commands.RefusalCode;
import synod.commands.Reply;

/**
 * An entry of a stream.
 *
 * @param fields field, value, field, value; a field may come twice
 */
public record StreamEntry(EntryId id, List<Bytes> fields) {
  /** A length below this takes one byte. Others take this byte and four more. */
  private static final int LONG = 0xff;

  /** What an argument takes in a reply besides its bytes. */
  private static final int OVERHEAD = 8;

  /** Throws a {@link CommandError} if the entry exceeds {@link Dialect#maxEntryBytes}. */
  public void checkSize(long most) {
    if (replyBytes() > most) {
      throw RefusalCode.LARGE_ENTRY.error(most);
    }
  }

  public Reply reply() {
    List<Reply> arguments = new ArrayList<>(fields.size());
    fields.forEach(argument -> arguments.add(new Reply.Bulk(argument)));
    return new Reply.Array(List.of(id.reply(), new Reply.Array(arguments)));
  }

  /** The approximate size of {@link #reply}, in bytes. */
  public int replyBytes() {
    long bytes = EntryId.BYTES + OVERHEAD;
    for (Bytes argument : fields) {
      bytes += OVERHEAD + argument.size();
    }
    return (int) Math.min(bytes, Integer.MAX_VALUE);
  }

  Bytes encodeFields() {
    int size = 0;
    for (Bytes argument : fields) {
      size += (argument.size() < LONG ? 1 : 1 + Integer.BYTES) + argument.size();
    }
    ByteBuffer to = ByteBuffer.allocate(size);
    for (Bytes argument : fields) {
      to.put((byte) Math.min(argument.size(), LONG));
      if (argument.size() >= LONG) {
        to.putInt(argument.size());
      }
      to.put(argument.array());
    }
    return Bytes.of(to.array());
  }

  static StreamEntry decode(EntryId id, Bytes encoded) {
    ByteBuffer from = ByteBuffer.wrap(encoded.array());
    List<Bytes> fields = new ArrayList<>();
    while (from.hasRemaining()) {
      int first = from.get() & 0xff;
      byte[] argument = new byte[first < LONG ? first : from.getInt()];
      from.get(argument);
      fields.add(Bytes.of(argument));
    }
    return new StreamEntry(id, fields);
  }
}
