package synod.store.log;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The values of {@code maxmemory-policy} in Redis. The log and the state hold a policy as its
 * position here, so new ones go to the end.
 */
public enum EvictionPolicy {
  NOEVICTION(Order.RANDOM, false),
  ALLKEYS_LFU(Order.FREQUENCY, false),
  ALLKEYS_LRU(Order.LAST_USE, false),
  ALLKEYS_LRM(Order.LAST_CHANGE, false),
  ALLKEYS_RANDOM(Order.RANDOM, false),
  VOLATILE_LFU(Order.FREQUENCY, true),
  VOLATILE_LRU(Order.LAST_USE, true),
  VOLATILE_LRM(Order.LAST_CHANGE, true),
  VOLATILE_RANDOM(Order.RANDOM, true),
  VOLATILE_TTL(Order.EXPIRY, true);

  public static final List<EvictionPolicy> ALL = List.of(values());

  private final Order order;
  private final boolean needsExpiry;

  /** The key with the least of this goes first. */
  public enum Order {
    FREQUENCY,
    LAST_USE,
    LAST_CHANGE,
    EXPIRY,
    RANDOM
  }

  EvictionPolicy(Order order, boolean needsExpiry) {
    this.order = order;
    this.needsExpiry = needsExpiry;
  }

  /** Finds a policy by its name in Redis, in any case. */
  public static Optional<EvictionPolicy> find(String text) {
    return ALL.stream().filter(policy -> policy.text().equalsIgnoreCase(text)).findFirst();
  }

  /** The name in Redis, such as {@code allkeys-lru}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public int code() {
    return ALL.indexOf(this);
  }

  public Order order() {
    return order;
  }

  /** Whether it evicts only keys that have a time to live. */
  public boolean needsExpiry() {
    return needsExpiry;
  }

  public boolean countsReads() {
    return order == Order.FREQUENCY || order == Order.LAST_USE;
  }
}
