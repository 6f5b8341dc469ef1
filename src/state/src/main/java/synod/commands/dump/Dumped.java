package synod.commands.dump;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import synod.base.Bytes;

/** A value as a payload has it. Names come in the order of the payload, each of them once. */
public sealed interface Dumped
    permits Dumped.Text, Dumped.Fields, Dumped.Members, Dumped.Scores, Dumped.Items, DumpedStream {
  /** A string. */
  record Text(Bytes value) implements Dumped {}

  /**
   * The fields of a hash.
   *
   * @param expiries of the fields that expire, in ms since 1970
   */
  record Fields(Map<Bytes, Bytes> values, Map<Bytes, Long> expiries) implements Dumped {
    public Fields(Map<Bytes, Bytes> values) {
      this(values, Collections.emptyMap());
    }
  }

  /** The members of a set. */
  record Members(Set<Bytes> names) implements Dumped {}

  /** The members of a sorted set. */
  record Scores(Map<Bytes, Double> scores) implements Dumped {}

  /** The elements of a list. */
  record Items(List<Bytes> items) implements Dumped {}
}
