package synod.store.members;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Command.Capacity;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * What each member has announced that it can hold. Every member holds the whole state, so the least
 * of each value applies to all. Immutable.
 *
 * <p>One record in {@link Table#MEMBERS} has nine numbers of 8 bytes for each member: its id and
 * its {@link Capacity}. There is no record while no member has announced anything.
 */
public final class StoredCapacities {
  public static final StoredCapacities NONE = new StoredCapacities(new TreeMap<>());

  private static final Bytes KEY = Bytes.utf8("capacities");

  private final NavigableMap<ReplicaId, Capacity> members;
  private final Capacity agreed;

  private StoredCapacities(NavigableMap<ReplicaId, Capacity> members) {
    this.members = members;
    this.agreed = members.values().stream().reduce(Capacity::min).orElse(Capacity.UNLIMITED);
  }

  public static StoredCapacities read(Tables tables) {
    NavigableMap<ReplicaId, Capacity> members = new TreeMap<>();
    ByteReader from = ByteReader.of(tables.get(Table.MEMBERS, KEY).orElse(Bytes.EMPTY));
    while (!from.atEnd()) {
      members.put(
          new ReplicaId((int) from.readLong()),
          new Capacity(
              from.readLong(),
              from.readLong(),
              from.readLong(),
              CommandLimits.read(from::readLong)));
    }
    return new StoredCapacities(members);
  }

  /** What all members can hold. */
  public Capacity agreed() {
    return agreed;
  }

  /** Empty if the replica has announced nothing since it became a member. */
  public Optional<Capacity> of(ReplicaId replica) {
    return Optional.ofNullable(members.get(replica));
  }

  /** The members whose limit of memory holds for all; empty if no other has a higher one. */
  public List<ReplicaId> minMemory() {
    List<ReplicaId> least =
        members.entrySet().stream()
            .filter(member -> member.getValue().maxMemory() == agreed.maxMemory())
            .map(Map.Entry::getKey)
            .toList();
    return least.size() == members.size() ? List.of() : least;
  }

  public StoredCapacities with(ReplicaId replica, Capacity capacity) {
    NavigableMap<ReplicaId, Capacity> more = new TreeMap<>(members);
    more.put(replica, capacity);
    return new StoredCapacities(more);
  }

  /** Without the replicas that have left. */
  public StoredCapacities in(Epoch epoch) {
    NavigableMap<ReplicaId, Capacity> staying = new TreeMap<>(members);
    staying.keySet().retainAll(epoch.ids());
    return new StoredCapacities(staying);
  }

  /** Replaces the record in the table of members. */
  public void write(LoggedTable table) {
    if (members.isEmpty()) {
      table.delete(KEY);
      return;
    }
    ByteWriter to = new ByteWriter(9 * Long.BYTES * members.size());
    members.forEach((replica, capacity) -> {
      to.putLong(replica.number())
          .putLong(capacity.maxMemory())
          .putLong(capacity.heap())
          .putLong(capacity.maxCommand());
      capacity.commands().write(to::putLong);
    });
    table.put(KEY, to.done());
  }
}
