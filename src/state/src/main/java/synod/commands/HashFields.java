package synod.commands;

import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;

/**
 * The fields of a hash with their values. A field that has expired does not exist, even if a later
 * slot has still to remove it. The key is created with its first field, and goes with its last one.
 */
public interface HashFields extends Database.Names {
  /** The notification for fields that have expired. */
  String EXPIRED = "hexpired";

  Optional<Bytes> get(Bytes field);

  /** Sets a field, which then does not expire. Returns whether it is new. */
  boolean put(Bytes field, Bytes value);

  /** See {@link Database.Elements#expect}. */
  void expect(long fields);

  /** Gives an empty hash these fields. A small one keeps their order. */
  default void fill(Map<Bytes, Bytes> fields) {
    expect(fields.size());
    fields.forEach(this::put);
  }

  /** Sets a field, and keeps its expiry if it has one. */
  void update(Bytes field, Bytes value);

  /** Returns the old value. */
  Optional<Bytes> remove(Bytes field);

  /**
   * Visits the fields from this one on, until the visitor returns false. It must not change them.
   */
  void scan(Bytes from, Database.InPlace visitor);

  /** {@link Expiry#NONE} if the field does not expire. */
  Expiry expiry(Bytes field);

  /** Changes the expiry of an existing field. The field is removed if that time has passed. */
  void expire(Bytes field, Expiry expiry);

  /** The names with those that have expired: a scan of these does bounded work for each name. */
  Database.Names storedNames();

  /** Whether a name of {@link #storedNames} has expired. */
  boolean hasExpired(Bytes field);

  /**
   * Removes expired fields, the earliest first, until they amount to this many bytes. A small field
   * counts as {@link Prices.Quotas#expiredFieldBytes}. Returns their amount.
   */
  long removeExpired(long bytes);
}
