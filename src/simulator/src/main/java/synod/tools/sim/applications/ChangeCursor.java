package synod.tools.sim.applications;

import java.util.function.Consumer;
import synod.store.events.ChangeHistory;
import synod.store.events.SlotEvents.KeyChange;
import synod.tools.sim.world.SimulatedReplica;

/** Reads each change below a prefix once, from the first replica that has applied it. */
final class ChangeCursor {
  private final String prefix;
  private long nextVersion;

  ChangeCursor(String prefix) {
    this.prefix = prefix;
  }

  /** Returns whether the replica was ahead of this cursor. */
  boolean catchUp(SimulatedReplica at, Consumer<KeyChange> reader) {
    ChangeHistory history = at.state().changes();
    nextVersion = nextVersion == 0 ? history.next() : nextVersion;
    boolean isAhead = nextVersion < history.next();
    while (nextVersion < history.next()) {
      ChangeHistory.Page page =
          history
              .read(ChangeHistory.Place.of(nextVersion), key -> key.utf8().startsWith(prefix))
              .orElseThrow();
      page.changes().forEach(reader);
      nextVersion = page.next().version();
    }
    return isAhead;
  }

  long nextVersion() {
    return nextVersion;
  }
}
