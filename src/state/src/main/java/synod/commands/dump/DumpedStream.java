package synod.commands.dump;

import java.util.List;
import java.util.function.LongUnaryOperator;
import synod.base.Bytes;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;

/**
 * A stream. Entries and pending entries come in the order of their ids. In a payload all times are
 * ms since 1970, and none is negative.
 */
public record DumpedStream(List<StreamEntry> entries, Past past, List<Group> groups)
    implements Dumped {

  /** Each pending entry belongs to one of the consumers, or is released. */
  public record Group(
      Bytes name, Position position, List<Consumer> consumers, List<Pending> pending) {
    private Group withTimes(LongUnaryOperator change) {
      return new Group(
          name,
          position,
          consumers.stream().map(each -> each.withTimes(change)).toList(),
          pending.stream()
              .map(each ->
                  each.isReleased() ? each : each.at(change.applyAsLong(each.deliveredAt())))
              .toList());
    }
  }

  /** See {@link ConsumerGroup.Consumer}. */
  public record Consumer(Bytes name, long seenAt, long activeAt) {
    private Consumer withTimes(LongUnaryOperator change) {
      boolean wasActive = activeAt != ConsumerGroup.Consumer.NEVER;
      return new Consumer(
          name, change.applyAsLong(seenAt), wasActive ? change.applyAsLong(activeAt) : activeAt);
    }
  }

  /** Whether {@code XNACK} has released an entry that is still pending. */
  boolean hasReleased() {
    return groups.stream().flatMap(group -> group.pending().stream()).anyMatch(Pending::isReleased);
  }

  /** The same stream by another clock. */
  public DumpedStream withTimes(LongUnaryOperator change) {
    return new DumpedStream(
        entries, past, groups.stream().map(group -> group.withTimes(change)).toList());
  }
}
