package synod.store.log;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The values of {@code maxmemory-policy} in Redis, and {@link #HYBRID}. The log and the state hold
 * a policy as its position here, so new ones go to the end.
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
  VOLATILE_TTL(Order.EXPIRY, true),

  /** The default of a named cache since {@link synod.base.Level#COUNTED_MEMORY}. */
  HYBRID(Order.USES_PER_IDLE_TIME, false);

  public static final List<EvictionPolicy> ALL = List.of(values());

  /** Those that the whole store can have. */
  public static final List<EvictionPolicy> OF_REDIS =
      ALL.stream().filter(policy -> policy != HYBRID).toList();

  private final Order order;
  private final boolean needsExpiry;

  /** The key with the least of this goes first. */
  public enum Order {
    FREQUENCY,
    USES_PER_IDLE_TIME,
    LAST_USE,
    LAST_CHANGE,
    EXPIRY,
    RANDOM
  }

  EvictionPolicy(Order order, boolean needsExpiry) {
    this.order = order;
    this.needsExpiry = needsExpiry;
  }

  /** Finds a policy by its name, in any case. */
  public static Optional<EvictionPolicy> find(String text) {
    return ALL.stream().filter(policy -> policy.text().equalsIgnoreCase(text)).findFirst();
  }

  /** The name in Redis, such as {@code allkeys-lru}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The most similar policy whose name the clients of Redis know. Symfony stores tags only under a
   * {@code volatile} one, and {@link #HYBRID} {@linkplain #keepsTags keeps} what it relies on.
   */
  public EvictionPolicy inRedis() {
    return this == HYBRID ? VOLATILE_LFU : this;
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

  /**
   * Whether the sets and sorted sets without a time to live go last. Libraries list the keys of a
   * tag in them, and invalidate nothing once that list is gone.
   */
  public boolean keepsTags() {
    return this == HYBRID;
  }

  public boolean countsReads() {
    return inRedis().order == Order.FREQUENCY || order == Order.LAST_USE;
  }
}
