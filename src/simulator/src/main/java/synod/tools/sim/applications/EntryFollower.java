package synod.tools.sim.applications;

import java.util.concurrent.CompletionException;
import synod.client.LiveMap;
import synod.tools.sim.applications.Application.Goal;

/**
 * Follows the entries of the {@link EntryUser}s with a live map, and the state of the connection
 * (L16). The entries change often, so a map that gets no changes is soon stale.
 */
final class EntryFollower {
  /** The promise of the map, and the largest step of a wall clock that the client ignores. */
  private static final long MAX_AGE_MS = 3_000 + 20;

  private final Application app;
  private final RecipeHistory store;
  private boolean wasToldConnected;
  private boolean wasToldCurrent;

  EntryFollower(Application app, RecipeHistory store) {
    this.app = app;
    this.store = store;
  }

  void start() {
    app.client.watchConnection(isConnected -> {
      wasToldConnected = isConnected;
      app.misbehave();
    });
    app.start(this::openMap);
    app.afterFaults.add(new Goal("L16: a client is never connected", () -> wasToldConnected));
    app.afterFaults.add(new Goal("L16: a live map is never current", () -> wasToldCurrent));
  }

  private void openMap() {
    while (app.isWorking()) {
      try {
        follow(app.client.liveMap(RecipeHistory.ENTRIES).join());
        return;
      } catch (CompletionException outage) {
        app.block(100);
      }
    }
  }

  private void follow(LiveMap map) {
    app.checkUntil(() -> {
      checkAge(map);
      return app.isClosed();
    });
    map.onCurrentChange(isCurrent -> {
      wasToldCurrent = isCurrent;
      checkAge(map);
    });
  }

  private void checkAge(LiveMap map) {
    if (map.isCurrent()) {
      map.snapshot()
          .forEach((key, value) -> {
            long ms = store.outdatedMs(key, value.version());
            app.check(ms <= MAX_AGE_MS, "L16", () -> "a current map lags " + ms + " ms at " + key);
          });
    }
  }
}
