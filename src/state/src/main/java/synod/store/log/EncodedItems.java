package synod.store.log;

import java.util.List;
import synod.commands.Reply;
import synod.store.encoding.ByteReader;

/**
 * The items of a large answer, each of which is decoded when it is asked for. The log bounds the
 * answers of a slot by their encoded size. As objects, short items take over ten times as much.
 */
final class EncodedItems extends Reply.LazyItems {
  private static final int MIN_ITEMS = 256;
  private static final int MIN_BYTES = 256 << 10;

  private final ByteReader answer;

  /** Where each item begins, in bytes before the end of the answer. */
  private final int[] starts;

  private final long memory;

  /** Reads past a list, and checks its items. */
  EncodedItems(ByteReader from) {
    List<Integer> found = from.readList(1, EncodedItems::skip);
    this.answer = from;
    this.starts = found.stream().mapToInt(Integer::intValue).toArray();
    this.memory = starts[0] - from.remaining() + (long) Integer.BYTES * starts.length;
  }

  /** Whether a long list of a large answer comes next. It does not move the reader. */
  static boolean areNext(ByteReader from) {
    return from.remaining() >= MIN_BYTES && from.last(from.remaining()).readVarint() >= MIN_ITEMS;
  }

  private static int skip(ByteReader from) {
    int start = from.remaining();
    ReplyCodec.decode(from);
    return start;
  }

  @Override
  public long memory() {
    return memory;
  }

  @Override
  public int size() {
    return starts.length;
  }

  @Override
  public Reply get(int index) {
    return ReplyCodec.decode(answer.last(starts[index]));
  }
}
