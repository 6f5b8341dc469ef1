package synod.commands.dump;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.MemoryLimit;
import synod.commands.dump.DumpedStream.Consumer;
import synod.commands.dump.DumpedStream.Group;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue;

/**
 * A whole stream, for {@code DUMP} and {@code RESTORE}. The state has times of the log and a
 * payload has times of day, so a stream with consumers needs clocks that agree.
 *
 * <p>Towards the limit of a payload, each entry counts as at least five elements. Each group,
 * consumer and pending entry counts as five.
 */
record StreamDump(Database database, Bytes key) {
  /** A group, a consumer or a pending entry in a payload, besides a name. */
  private static final int MEMBER_BYTES = 48;

  DumpedStream read() {
    StreamValue stream = new StreamValue(database, key);
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<StreamEntry> entries = new ArrayList<>();
    stream.scan(EntryId.ZERO, entry -> limit.add(entry.replyBytes()) && entries.add(entry));
    List<Group> groups = new ArrayList<>();
    stream.scanGroups(group -> groups.add(read(group, limit)));
    return new DumpedStream(entries, stream.past(), groups)
        .withTimes(time -> Math.max(0, timeOfDay() - (database.now() - time)));
  }

  private static Group read(ConsumerGroup group, MemoryLimit limit) {
    limit.add(MEMBER_BYTES + group.name().size());
    List<Consumer> consumers = new ArrayList<>();
    group.scanConsumers(each ->
        limit.add(MEMBER_BYTES + each.name().size())
            && consumers.add(new Consumer(each.name(), each.seenAt(), each.activeAt())));
    List<Pending> pending = new ArrayList<>();
    group.scanPending(
        EntryId.ZERO,
        each -> limit.add(MEMBER_BYTES + each.consumer().size()) && pending.add(each));
    return new Group(group.name(), group.position(), consumers, pending);
  }

  /** The key must not exist. A time in the future becomes now, or no consumer could claim by it. */
  void store(DumpedStream dumped) {
    DumpedStream value = dumped.withTimes(time -> database.now() - Math.max(0, timeOfDay() - time));
    StreamValue stream = new StreamValue(database, key);
    stream.fill(value.entries(), value.past());
    for (Group each : value.groups()) {
      ConsumerGroup group = stream.createGroup(each.name(), each.position());
      for (Consumer consumer : each.consumers()) {
        group.restore(consumer.name(), consumer.seenAt());
        group.setActive(consumer.name(), consumer.activeAt());
      }
      each.pending().forEach(group::assign);
    }
  }

  private long timeOfDay() {
    return database.timeOfDay().orElseThrow(CommandError::noTimeOfDay);
  }
}
