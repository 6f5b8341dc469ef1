package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Invariant;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.OfCaches;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.tools.sim.clients.CacheClient;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * I32: no key outside the caches is evicted, and no lock. The {@link CacheClient} never deletes the
 * keys that this check looks at, so each must stay once a slot has made it. The check trusts
 * neither the events of a slot, nor what the state says about its caches.
 */
public final class EvictionCheck implements Observer {
  private final List<DatabaseKey> watched = new ArrayList<>();

  private final Set<DatabaseKey> present = new TreeSet<>();

  private final Set<String> answered = new TreeSet<>();
  private long lastSlot;

  /** Whether the log has made the database {@link CacheClient#CHANGING} a cache. */
  private boolean isCache;

  public EvictionCheck() {
    for (int i = 0; i < CacheClient.KEPT; i++) {
      watch(0, "page" + i);
      watch(0, CacheClient.PREFIX + "lock" + i);
      watch(CacheClient.PLAIN, CacheClient.PREFIX + i);
      watch(CacheClient.CHANGING, CacheClient.PREFIX + i);
    }
  }

  private void watch(int database, String name) {
    watched.add(new DatabaseKey(database, Bytes.utf8(name)));
  }

  /** Looks at the first replica that applies a slot. The others have the same state by I7. */
  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastSlot) {
      return;
    }
    lastSlot = slot;
    boolean wasCache = isCache;
    if (follow(batch, results) || wasCache) {
      present.removeIf(key -> key.database() == CacheClient.CHANGING);
    }
    for (DatabaseKey key : watched) {
      if (at.state().reader().versions(key.database(), List.of(key.name())).get(0) > 0) {
        present.add(key);
      } else {
        Invariant.check(!present.contains(key), "I32: slot %s has evicted %s", slot, key);
      }
    }
  }

  /** Returns whether a command of the batch has made the changing database a cache. */
  private boolean follow(Batch batch, List<CommandResult> results) {
    boolean hasAdded = false;
    for (Command.Numbered each : CommandCodec.decode(batch.commands())) {
      boolean adds =
          each.command() instanceof OfCaches.Add add && add.database() == CacheClient.CHANGING;
      if ((adds || each.command() instanceof OfCaches.Remove) && runs(each, results)) {
        isCache = adds;
        hasAdded |= adds;
      }
    }
    return hasAdded;
  }

  /** A repeat gets the first answer, and does not run again. */
  private boolean runs(Command.Numbered command, List<CommandResult> results) {
    CommandId id = command.id();
    return results.stream()
            .anyMatch(result ->
                result.session() == id.session()
                    && result.number() == id.number()
                    && AnswerCodec.decode(result.answer()) instanceof Answer.Replied)
        && answered.add(id.session() + " " + id.number());
  }
}
