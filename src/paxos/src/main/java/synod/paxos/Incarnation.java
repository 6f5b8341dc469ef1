package synod.paxos;

import java.util.Locale;
import synod.base.Invariant;

/**
 * One process of a replica on one data directory. A directory that was wiped and made again has
 * another number. {@link IncarnationHistory} lists the incarnations of a directory.
 *
 * @param directory a random number that is drawn when the directory is made, never 0
 * @param number rises from each process on the directory to the next. Two processes that began on
 *     copies of one directory have different ones too
 */
public record Incarnation(long directory, long number) {
  public Incarnation {
    Invariant.check(directory != 0 && number >= 1, "no incarnation: %s, %s", directory, number);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%08x.%d", (int) directory, number);
  }
}
