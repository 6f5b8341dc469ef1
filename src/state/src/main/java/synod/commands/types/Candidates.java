package synod.commands.types;

import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database.Names;

/**
 * The names that begin with the literal start of a pattern. No other name matches it, and these are
 * neighbors in the order of bytes, so a scan visits only them.
 */
record Candidates(Names all, Bytes prefix) {
  /** Visits them from this name on, in order, until the visitor returns false. */
  void scan(Bytes from, Predicate<Bytes> visitor) {
    all.scanNames(
        from.compareTo(prefix) < 0 ? prefix : from,
        name -> name.startsWith(prefix) && visitor.test(name));
  }
}
