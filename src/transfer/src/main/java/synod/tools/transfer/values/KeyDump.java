package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.dump.Dumped;
import synod.commands.dump.DumpedStream;
import synod.commands.dump.ForeignProperty;
import synod.commands.dump.Payload;
import synod.tools.console.shell.RawText;

/**
 * A key with its value in the format of DUMP.
 *
 * @param expiry as in {@link ExpiryTimes#read}
 * @param payload empty if there is no such key
 */
public record KeyDump(KeyReader.Entry key, long expiry, String payload) {
  /** The longest value that a store can be configured for. Longer ones are not even read. */
  public static final int MAX_VALUE_BYTES = 512 << 20;

  /** The difference of two clocks is measured anew each time. */
  private static final long SAME_MS = 5;

  /** The times within a stream are copied with this precision. */
  private static final long SAME_IDLE_MS = 1000;

  public List<String> restored() {
    return List.of("RESTORE", key.name(), String.valueOf(expiry), payload, "REPLACE", "ABSTTL");
  }

  /** Like {@link #restored}, but the command fails if the key exists. */
  public List<String> created() {
    return List.of("RESTORE", key.name(), String.valueOf(expiry), payload, "ABSTTL");
  }

  /**
   * Moves the times within a stream or a hash to another clock. For a stream a small shift is not
   * worth a new payload, which lacks the times at which consumers were last active.
   */
  public KeyDump shifted(long ms) {
    boolean isWorthIt =
        key.type().equals("stream")
            ? Math.abs(ms) >= SAME_IDLE_MS / 2
            : key.type().equals("hash") && ms != 0;
    if (!isWorthIt) {
      return this;
    }
    return value()
        .flatMap(value -> shifted(value, ms))
        .map(moved -> new KeyDump(key, expiry, RawText.fromBytes(Payload.write(moved).array())))
        .orElse(this);
  }

  /** Empty if the value has no times. */
  private static Optional<Dumped> shifted(Dumped value, long ms) {
    if (value instanceof Dumped.Fields hash && !hash.expiries().isEmpty()) {
      Map<Bytes, Long> expiries = new LinkedHashMap<>(hash.expiries());
      expiries.replaceAll((field, time) -> Math.max(1, time + ms));
      return Optional.of(new Dumped.Fields(hash.values(), expiries));
    }
    return value instanceof DumpedStream stream
        ? Optional.of(stream.withTimes(time -> time + ms))
        : Optional.empty();
  }

  public boolean isSameAs(KeyDump other) {
    return isClose(expiry, other.expiry, SAME_MS)
        && value().flatMap(one -> other.value().map(two -> isSame(one, two))).orElse(false);
  }

  /**
   * Like {@link #isSameAs}, but it ignores what differs without a write: the error in comparing two
   * clocks, the idle times in a stream, and the cache of a HyperLogLog.
   */
  public boolean isLike(KeyDump other) {
    return isClose(expiry, other.expiry, SAME_IDLE_MS)
        && value().flatMap(one -> other.value().map(two -> isLike(one, two))).orElse(false);
  }

  private static boolean isLike(Dumped one, Dumped other) {
    if (one instanceof Dumped.Fields first && other instanceof Dumped.Fields second) {
      return first.values().equals(second.values())
          && isClose(first.expiries(), second.expiries(), SAME_IDLE_MS);
    }
    if (one instanceof DumpedStream first && other instanceof DumpedStream second) {
      return withoutTimes(first).equals(withoutTimes(second));
    }
    if (one instanceof Dumped.Text first && other instanceof Dumped.Text second) {
      return withoutCache(first).equals(withoutCache(second));
    }
    return one.equals(other);
  }

  private static String withoutCache(Dumped.Text text) {
    return ValueDigest.withoutCache(RawText.fromBytes(text.value().array()));
  }

  private static boolean isClose(long time, long other, long ms) {
    return (time == 0 || other == 0) ? time == other : Math.abs(time - other) < ms;
  }

  /** See {@link ForeignProperty#of}. */
  public Optional<ForeignProperty> foreignProperty() {
    return payload.isEmpty()
        ? Optional.empty()
        : ForeignProperty.of(Bytes.of(RawText.toBytes(payload)));
  }

  /** Whether the payload has a format that Synod knows. */
  public boolean isReadable() {
    return value().isPresent();
  }

  /** Redis has several encodings for one value. Empty if the store could not read it either. */
  private Optional<Dumped> value() {
    try {
      return Optional.of(Payload.read(Bytes.of(RawText.toBytes(payload)), MAX_VALUE_BYTES));
    } catch (CommandError unknown) {
      return Optional.empty();
    }
  }

  private static boolean isSame(Dumped one, Dumped other) {
    if (one instanceof Dumped.Fields first && other instanceof Dumped.Fields second) {
      return first.values().equals(second.values())
          && isClose(first.expiries(), second.expiries(), SAME_MS);
    }
    if (!(one instanceof DumpedStream first && other instanceof DumpedStream second)) {
      return one.equals(other);
    }
    List<Long> times = times(first);
    List<Long> otherTimes = times(second);
    return withoutTimes(first).equals(withoutTimes(second))
        && IntStream.range(0, times.size())
            .allMatch(i -> Math.abs(times.get(i) - otherTimes.get(i)) < SAME_IDLE_MS);
  }

  private static boolean isClose(Map<Bytes, Long> one, Map<Bytes, Long> other, long ms) {
    return one.keySet().equals(other.keySet())
        && one.entrySet().stream()
            .allMatch(time -> isClose(time.getValue(), other.getOrDefault(time.getKey(), 0L), ms));
  }

  /** The payload of a store does not tell whether a consumer was ever active. */
  private static Bytes withoutTimes(DumpedStream stream) {
    return Payload.write(stream.withTimes(time -> 0));
  }

  private static List<Long> times(DumpedStream stream) {
    List<Long> times = new ArrayList<>();
    for (DumpedStream.Group group : stream.groups()) {
      group.consumers().forEach(consumer -> times.add(consumer.seenAt()));
      group.pending().forEach(pending -> times.add(pending.deliveredAt()));
    }
    return times;
  }
}
