package synod.store.legacy;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * How a log below {@link synod.base.Level#ARGUMENTS} keeps the answers to its most frequent
 * commands. Sessions remember them, so they are a part of the state.
 *
 * <pre>
 *   0 done
 *   1 amount        8 bytes
 *   2 values        count (varint), then each value
 *   3 versioned     version (8 bytes), value
 * </pre>
 *
 * A value is its length plus 1 (varint) and its bytes. A missing value is 0.
 */
public enum OldAnswer {
  DONE,
  /** An integer. */
  AMOUNT,
  /** 1 for OK, 0 for nil. */
  WAS_SET,
  /** One value, which may be missing. */
  VALUE,
  /** A version alone, or with a value. */
  VERSION;

  public static final int OF_AMOUNT = 1;
  private static final int OF_VALUES = 2;
  private static final int OF_VERSION = 3;
  private static final Bytes ENCODED_DONE = Bytes.of(new byte[] {0});

  public Bytes encode(Reply reply) {
    return switch (this) {
      case DONE -> ENCODED_DONE;
      case AMOUNT -> amount(((Reply.Int) reply).value());
      case WAS_SET -> amount(reply instanceof Reply.Nil ? 0 : 1);
      case VALUE -> {
        ByteWriter to = new ByteWriter(2 + size(reply)).putByte(OF_VALUES).varint(1);
        yield value(reply, to).done();
      }
      case VERSION -> reply instanceof Reply.Int version ? amount(version.value()) : pair(reply);
    };
  }

  private static Bytes amount(long value) {
    return new ByteWriter(1 + Long.BYTES).putByte(OF_AMOUNT).putLong(value).done();
  }

  private static Bytes pair(Reply reply) {
    List<Reply> items = ((Reply.Array) reply).items();
    ByteWriter to = new ByteWriter(1 + Long.BYTES + size(items.get(1))).putByte(OF_VERSION);
    return value(items.get(1), to.putLong(((Reply.Int) items.get(0)).value())).done();
  }

  private static int size(Reply value) {
    return value instanceof Reply.Bulk bulk
        ? ByteWriter.varintSize(bulk.bytes().size() + 1L) + bulk.bytes().size()
        : 1;
  }

  private static ByteWriter value(Reply value, ByteWriter to) {
    return value instanceof Reply.Bulk bulk
        ? to.varint(bulk.bytes().size() + 1L).raw(bulk.bytes())
        : to.varint(0);
  }

  // ---------------------------------------------------------------- reading

  /** Whether {@link #decode} knows answers that begin with this byte. */
  public static boolean isKind(int kind) {
    return kind <= OF_VERSION;
  }

  /** The reply that the client got. Only for {@link #WAS_SET} it is 1 for OK, and 0 for nil. */
  public static Reply decode(int kind, ByteReader from) {
    return switch (kind) {
      case OF_AMOUNT -> new Reply.Int(from.readLong());
      case OF_VALUES -> {
        List<Reply> values = from.readList(1, OldAnswer::readValue);
        yield values.size() == 1 ? values.get(0) : new Reply.Array(values);
      }
      case OF_VERSION -> new Reply.Array(List.of(new Reply.Int(from.readLong()), readValue(from)));
      default -> Reply.OK;
    };
  }

  private static Reply readValue(ByteReader from) {
    long length = from.readVarint();
    return Reply.of(length == 0 ? Optional.empty() : Optional.of(from.readBytes(length - 1)));
  }
}
