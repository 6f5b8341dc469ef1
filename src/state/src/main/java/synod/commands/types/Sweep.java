package synod.commands.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import synod.base.Bytes;

/**
 * One call of a scan that has lost its place in the order of names. No number of 53 bits can stand
 * for every such place. So the scan begins again, once, in an order that no change can disturb: a
 * hash puts each name into a bucket, and the cursor is the number of the next bucket.
 *
 * <p>No index has that order, so each call passes over all candidates. In return it takes a fixed
 * share of them, and the work for each returned name stays constant. A script pays steps for each
 * name, so by default it can sweep about four million names.
 */
final class Sweep {
  /** The cursor of the first bucket. */
  static final long FIRST = 1;

  private static final int BUCKETS = 1 << 14;

  /** A call takes this share of the names. */
  private static final int SHARE = 64;

  /** It takes so many names of a smaller key. A script can still {@code unpack} them. */
  private static final int MIN_NAMES = 4000;

  private final Scan.Page page;
  private final NavigableMap<Long, List<Bytes>> buckets = new TreeMap<>();
  private long count;
  private long bytes;

  /** The first bucket for which the call has no room. */
  private long end = FIRST + BUCKETS;

  Sweep(Scan.Page page) {
    this.page = page;
  }

  /** Fills the page, and returns the next cursor. Any cursor but its own begins the sweep. */
  long run(Candidates names, long cursor, long wanted) {
    long first = cursor < end ? Math.max(FIRST, cursor) : FIRST;
    long most = Math.max(wanted, Math.max(MIN_NAMES, names.all().size() / SHARE));
    names.scan(
        Bytes.EMPTY,
        name -> {
          long bucket = FIRST + Long.remainderUnsigned(Xxh3.of(name.array()), BUCKETS);
          if (bucket >= first && bucket < end) {
            gather(bucket, name, most);
          }
          return true;
        });
    for (Map.Entry<Long, List<Bytes>> bucket : buckets.entrySet()) {
      if (page.isLarge()) {
        return bucket.getKey();
      }
      bucket.getValue().forEach(page::visit);
    }
    return end == FIRST + BUCKETS ? 0 : end;
  }

  private void gather(long bucket, Bytes name, long most) {
    buckets.computeIfAbsent(bucket, unseen -> new ArrayList<>()).add(name);
    count++;
    bytes += page.sizeOf(name);
    while ((count > most || bytes > page.largeBytes()) && buckets.size() > 1) {
      Map.Entry<Long, List<Bytes>> last = buckets.pollLastEntry();
      end = last.getKey();
      count -= last.getValue().size();
      bytes -= last.getValue().stream().mapToLong(page::sizeOf).sum();
    }
  }
}
