package synod.commands.stream;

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
  /** What an argument takes in a reply besides its bytes. */
  private static final int OVERHEAD = 8;

  /** Throws a {@link CommandError} if the entry exceeds {@link Dialect#maxEntryBytes}. */
  public void checkSize(long most) {
    if (replyBytes() > most) {
      throw RefusalCode.LARGE_ENTRY.error(most);
    }
  }

  public Reply reply() {
    return new Reply.Array(List.of(id.reply(), fieldsReply()));
  }

  Reply fieldsReply() {
    List<Reply> arguments = new ArrayList<>(fields.size());
    fields.forEach(argument -> arguments.add(new Reply.Bulk(argument)));
    return new Reply.Array(arguments);
  }

  /** The approximate size of {@link #reply}, in bytes. */
  public int replyBytes() {
    long bytes = EntryId.BYTES + OVERHEAD;
    for (Bytes argument : fields) {
      bytes += OVERHEAD + argument.size();
    }
    return (int) Math.min(bytes, Integer.MAX_VALUE);
  }
}
