package synod.store.tables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * Records of sessions and the summary, which {@link Tables#commit} writes together and in order.
 *
 * <p>The state summary contains a digest over the records of all sessions ({@link
 * StateSummary#sessions}). It is the sum of one digest for each record, so a change of a record
 * subtracts the old digest and adds the new one.
 */
public final class Changes {
  private final List<Change> changes = new ArrayList<>(4);
  private long sessionDigestChange;
  private @Nullable StateSummary summary;

  /** Sets a record, or deletes it if there is no value. */
  record Change(Table table, Bytes key, @Nullable Bytes value) {}

  List<Change> all() {
    return changes;
  }

  /** The number of changed records, without the summary. */
  public int size() {
    return changes.size();
  }

  public void clear() {
    changes.clear();
    sessionDigestChange = 0;
    summary = null;
  }

  public void put(Table table, Bytes key, Bytes value) {
    changes.add(new Change(table, key, value));
  }

  public void delete(Table table, Bytes key) {
    changes.add(new Change(table, key, null));
  }

  /** Deletes the record if there is no value. */
  public void set(Table table, Bytes key, Optional<Bytes> value) {
    changes.add(new Change(table, key, value.orElse(null)));
  }

  void setSummary(StateSummary next) {
    summary = next;
  }

  @Nullable StateSummary summary() {
    return summary;
  }

  /** The share of a record in the digests of the state. */
  public static long digest(Table table, Bytes key, Bytes value) {
    return Hash64.mix(Hash64.mix(table.seed(), key), value);
  }

  // ---------------------------------------------------------------- records of sessions

  /**
   * Sets a record of a session table and returns its digest.
   *
   * @param oldDigest the digest of the record that is replaced, 0 if there is none
   */
  public long putOfSession(Table table, Bytes key, Bytes value, long oldDigest) {
    long digest = digest(table, key, value);
    sessionDigestChange += digest - oldDigest;
    put(table, key, value);
    return digest;
  }

  public void deleteOfSession(Table table, Bytes key, long oldDigest) {
    sessionDigestChange -= oldDigest;
    delete(table, key);
  }

  /** The difference that these changes make to {@link StateSummary#sessions}. */
  public long sessionDigestChange() {
    return sessionDigestChange;
  }
}
