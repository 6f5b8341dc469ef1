package synod.tools.sim.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Invariant;
import synod.commands.Database;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.tools.sim.clients.DatabaseClient;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * I26: the fencing token of a key in a database never falls, and another value has a greater one.
 * It looks at the keys of the {@link DatabaseClient}, at the first replica that applies a slot.
 */
public final class TokenCheck implements Observer {
  private final int databases;
  private final Map<DatabaseKey, Holder> last = new TreeMap<>();
  private long lastSlot;

  private record Holder(Bytes value, long token) {
    static Optional<Holder> of(Database.Key key) {
      return key.string().map(value -> new Holder(value, key.token()));
    }
  }

  public TokenCheck(WorldSettings settings) {
    this.databases = settings.number(Knob.DATABASES);
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot > lastSlot) {
      lastSlot = slot;
      for (int database = 1; database <= databases; database++) {
        for (String name : DatabaseClient.KEYS) {
          DatabaseKey key = new DatabaseKey(database, Bytes.utf8(name));
          at.state()
              .reader()
              .inspect(database, keys -> Holder.of(keys.key(key.name())))
              .ifPresent(holder -> check(key, holder));
        }
      }
    }
  }

  private void check(DatabaseKey key, Holder now) {
    Holder before = last.put(key, now);
    boolean holds = before == null || now.equals(before) || now.token() > before.token();
    Invariant.check(holds, "I26: %s has %s after %s", key, now, before);
  }
}
