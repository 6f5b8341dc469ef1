package synod.client.core;

import java.util.Arrays;
import java.util.List;
import synod.client.core.Replies.Failure;

/** Estimates the size of a reply by the recent replies to the same command. */
final class ReplySizes {
  /** The longest answer that a session keeps by default. */
  private static final long UNKNOWN = 16 << 10;

  /** An estimate rises at once, and falls by this part with each shorter reply. */
  private static final int DECAY = 32;

  private static final int VALUE_BYTES = 8;
  private static final List<byte[]> CALL = Request.words("SYNOD", "CALL");

  /** By a hash of the command's name; 0 before its first reply. */
  private final long[] estimates = new long[251];

  long expected(Request request) {
    long estimate = estimates[index(request.words)];
    return estimate == 0 ? UNKNOWN : estimate;
  }

  void record(Request request, Object reply) {
    if (!(reply instanceof Failure)) {
      int index = index(request.words);
      estimates[index] = Math.max(size(reply), estimates[index] - estimates[index] / DECAY);
    }
  }

  /** A transaction counts under its first command and its length. */
  private int index(List<byte[]> words) {
    int name = Arrays.equals(words.get(0), CALL.get(0)) ? 1 : 0;
    name += Arrays.equals(words.get(name), CALL.get(1)) ? 2 : 0;
    return Math.floorMod(Arrays.hashCode(words.get(name)) + words.size(), estimates.length);
  }

  private static long size(Object reply) {
    if (reply instanceof List<?> items) {
      return VALUE_BYTES + items.stream().mapToLong(ReplySizes::size).sum();
    }
    return VALUE_BYTES + (reply instanceof byte[] bytes ? bytes.length : 0L);
  }
}
