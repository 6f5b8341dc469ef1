package synod.tools.transfer.copy;

import static synod.tools.console.shell.RawText.raw;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import synod.base.Bytes;
import synod.commands.dump.RdbItem;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.StreamWrites;

/**
 * Brings the parts of a stream into the order of {@link StreamWrites}. An RDB file has the entries
 * first, then the pending entries, and last their consumers. Only the names of groups and consumers
 * stay in memory.
 */
final class SpooledStream implements AutoCloseable {
  private final Spool spool = new Spool();
  private final long clockShift;
  private final List<Group> groups = new ArrayList<>();
  private Past past = new Past(EntryId.ZERO, EntryId.ZERO, 0);
  private long endOfEntries;

  /** Its pending entries begin at {@code from} in the spool, and the ids of its members follow. */
  private record Group(RdbItem.Group head, long from, List<Member> members) {}

  private record Member(Bytes name, long from) {}

  /** {@code clockShift}: see {@link ExpiryTimes#clockShift}. */
  SpooledStream(long clockShift) {
    this.clockShift = clockShift;
  }

  void add(RdbItem.Part part) throws ConsoleCommand.Failed {
    switch (part) {
      case RdbItem.Entries some -> {
        for (StreamEntry entry : some.entries()) {
          spool.put(entry.id().ms(), entry.id().sequence(), entry.fields().size());
          for (Bytes field : entry.fields()) {
            spool.put(field);
          }
        }
      }
      case RdbItem.Counters counters -> {
        past = counters.past();
        endOfEntries = spool.size();
      }
      case RdbItem.Group group -> groups.add(new Group(group, spool.size(), new ArrayList<>()));
      case RdbItem.Delivery delivery ->
          spool.put(
              delivery.id().ms(), delivery.id().sequence(), delivery.time(), delivery.count());
      case RdbItem.Member member ->
          groups.getLast().members().add(new Member(member.name(), spool.size()));
      case RdbItem.Owns owned -> spool.put(owned.id().ms(), owned.id().sequence());
      default -> {}
    }
  }

  void copyTo(StreamWrites copy) throws ConsoleCommand.Failed {
    for (int i = 0; i < groups.size(); i++) {
      Group group = groups.get(i);
      long end = i + 1 < groups.size() ? groups.get(i + 1).from() : spool.size();
      copy.addGroup(
          raw(group.head().name()),
          group.head().position(),
          group.members().stream().map(member -> raw(member.name())).toList(),
          new PendingEntries(group, end));
    }
    Spool.Section entries = spool.new Section(0, endOfEntries);
    copy.finish(() -> entries.hasMore() ? Optional.of(entry(entries)) : Optional.empty(), past);
  }

  private static StreamEntry entry(Spool.Section from) throws ConsoleCommand.Failed {
    EntryId id = id(from);
    List<Bytes> fields = new ArrayList<>();
    for (long left = from.number(); left > 0; left--) {
      fields.add(from.string());
    }
    return new StreamEntry(id, fields);
  }

  private static EntryId id(Spool.Section from) throws ConsoleCommand.Failed {
    return new EntryId(from.number(), from.number());
  }

  /** The next id of a consumer. */
  private record Owned(EntryId id, Bytes owner, Spool.Section rest) {}

  /** Merges the pending entries of a group with the ids of its consumers. */
  private final class PendingEntries implements StreamWrites.Cursor<Pending> {
    private final PriorityQueue<Owned> owned = new PriorityQueue<>(Comparator.comparing(Owned::id));
    private final Spool.Section deliveries;

    private PendingEntries(Group group, long endOfGroup) throws ConsoleCommand.Failed {
      long end = endOfGroup;
      for (int i = group.members().size() - 1; i >= 0; i--) {
        Member member = group.members().get(i);
        queueNext(member.name(), spool.new Section(member.from(), end));
        end = member.from();
      }
      this.deliveries = spool.new Section(group.from(), end);
    }

    private void queueNext(Bytes owner, Spool.Section rest) throws ConsoleCommand.Failed {
      if (rest.hasMore()) {
        owned.add(new Owned(id(rest), owner, rest));
      }
    }

    /** After {@code XNACK} an entry has no consumer, and any may claim it at once. */
    @Override
    public Optional<Pending> next() throws ConsoleCommand.Failed {
      if (!deliveries.hasMore()) {
        return Optional.empty();
      }
      EntryId id = id(deliveries);
      long time = Math.max(0, deliveries.number() + clockShift);
      Pending pending = Pending.released(id, deliveries.number());
      while (!owned.isEmpty() && !owned.element().id().isAfter(id)) {
        Owned first = owned.remove();
        if (first.id().equals(id)) {
          pending = new Pending(id, first.owner(), time, pending.deliveries());
        }
        queueNext(first.owner(), first.rest());
      }
      return Optional.of(pending);
    }
  }

  @Override
  public void close() throws ConsoleCommand.Failed {
    spool.close();
  }
}
