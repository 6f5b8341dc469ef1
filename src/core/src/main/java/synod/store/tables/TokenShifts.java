package synod.store.tables;

import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * What a store adds to a version to get a fencing token. It is 0 unless the store continues the
 * tokens of another one, whose slots were higher.
 *
 * <p>A record of {@link Table#TOKEN_SHIFTS} has a version as its key, and the shift from that
 * version on as its value. Earlier records stay, so a lock that is held keeps its token. A token
 * rises with its version: a shift falls only where a restore skips more versions than that.
 */
public final class TokenShifts {
  private final LoggedTable shifts;

  public TokenShifts(Tables tables, Undo undo) {
    this.shifts = new LoggedTable(tables, Table.TOKEN_SHIFTS, undo);
  }

  /** No token that a state has given is greater, and each later one is. */
  public static long bound(Tables state) {
    long last = StoredValue.versionBefore(StateSummary.read(state).applied() + 1);
    return new TokenShifts(state, new Undo()).tokenOf(last);
  }

  /**
   * Makes the tokens after a slot equal to their versions again. The slot must be beyond the {@link
   * #bound}. Returns what that adds to the digest.
   */
  public static long endAfter(long slot, Tables state) {
    TokenShifts all = new TokenShifts(state, new Undo());
    long first = StoredValue.versionBefore(slot + 1);
    if (all.tokenOf(first) != first) {
      Invariant.check(first >= bound(state), "tokens would fall after slot %s", slot);
      all.shifts.put(encode(first), encode(0));
    }
    return all.digestChange();
  }

  /** The fencing token of a value that was written with this version. */
  public long tokenOf(long version) {
    return version + shiftAt(version).map(shift -> ByteReader.longAt(shift, 0)).orElse(0L);
  }

  private Optional<Bytes> shiftAt(long version) {
    long records = shifts.size() == 0 ? 0 : shifts.rank(Tables.after(encode(version)));
    return records == 0 ? Optional.empty() : shifts.get(shifts.keyAt(records - 1));
  }

  /** Makes the tokens of the present version and of all later ones greater than {@code token}. */
  public void raise(long version, long token) {
    if (tokenOf(version) <= token) {
      shifts.put(encode(version), encode(token + 1 - version));
    }
  }

  /** What the changes so far add to the digest of the state. */
  public long digestChange() {
    return shifts.digestChange();
  }

  private static Bytes encode(long number) {
    return new ByteWriter(Long.BYTES).putLong(number).done();
  }
}
