package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.dump.DumpedStream.Consumer;
import synod.commands.dump.DumpedStream.Group;
import synod.commands.dump.RdbItem.Delivery;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;

/** Joins the parts of a stream in a payload, and checks that they fit together. */
final class WholeStream implements RdbItem.Parts<RuntimeException> {
  private final PayloadInput.Budget budget;
  private final List<StreamEntry> entries = new ArrayList<>();
  private final Map<Bytes, Group> groups = new TreeMap<>();
  private Past past = new Past(EntryId.ZERO, EntryId.ZERO, 0);

  /** The present group, and its last consumer. */
  private RdbItem.Group group = new RdbItem.Group(Bytes.EMPTY, new Position(EntryId.ZERO, 0));

  private Bytes owner = Bytes.EMPTY;
  private final Map<EntryId, Delivery> unowned = new TreeMap<>();
  private final Map<EntryId, Pending> pending = new TreeMap<>();
  private final Map<Bytes, Consumer> consumers = new TreeMap<>();

  WholeStream(PayloadInput.Budget budget) {
    this.budget = budget;
  }

  DumpedStream value() {
    return new DumpedStream(entries, past, List.copyOf(groups.values()));
  }

  @Override
  public void accept(RdbItem.Part part) {
    switch (part) {
      case RdbItem.Entries some -> entries.addAll(some.entries());
      case RdbItem.Counters counters -> endEntries(counters.past());
      case RdbItem.Group next -> group = next;
      case Delivery delivery -> {
        check(delivery.id().isAfter(EntryId.ZERO) && delivery.count() >= 0);
        check(unowned.put(delivery.id(), delivery) == null);
      }
      case RdbItem.Member member -> {
        owner = member.name();
        check(
            consumers.put(owner, new Consumer(owner, member.seenAt(), member.activeAt())) == null);
      }
      case RdbItem.Owns owned -> {
        Delivery delivery = take(owned.id());
        budget.unpack(owner.size()); // the store keeps the name with each pending entry
        pending.put(owned.id(), new Pending(owned.id(), owner, delivery.time(), delivery.count()));
      }
      case RdbItem.Released released ->
          pending.put(released.id(), Pending.released(released.id(), take(released.id()).count()));
      default -> endGroup();
    }
  }

  private void endEntries(Past counters) {
    past = counters;
    EntryId newest = EntryId.ZERO;
    for (StreamEntry entry : entries) {
      check(entry.id().isAfter(newest));
      budget.check(entry);
      newest = entry.id();
    }
    check(!newest.atLeast(past.lastDeleted()).isAfter(past.last()));
    check(past.added() >= entries.size());
  }

  private Delivery take(EntryId id) {
    Delivery delivery = unowned.remove(id);
    if (delivery == null) {
      throw PayloadInput.malformed();
    }
    return delivery;
  }

  private void endGroup() {
    Group whole =
        new Group(
            group.name(),
            group.position(),
            List.copyOf(consumers.values()),
            List.copyOf(pending.values()));
    check(unowned.isEmpty() && groups.put(group.name(), whole) == null);
    consumers.clear();
    pending.clear();
  }
}
