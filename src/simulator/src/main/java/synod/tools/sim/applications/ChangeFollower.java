package synod.tools.sim.applications;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import synod.client.LiveMap;
import synod.client.Value;
import synod.client.WatchListener;
import synod.tools.sim.applications.StoreHistory.Change;

/** Follows the keys of the {@link DataUser}s with a watch (L9) and with a live map (L11). */
final class ChangeFollower implements WatchListener {
  private final Application app;
  private final List<Change> changes;

  /** The index of the change that the listener must get next. */
  private int next;

  private long lastVersion;
  private boolean isInListener;

  ChangeFollower(Application app) {
    this.app = app;
    this.changes = app.store.changes;
    this.next = changes.size();
  }

  static Change entry(String key, Value value) {
    return new Change(key, value.version(), Optional.of(value.text()));
  }

  void start() {
    app.client.watch(StoreHistory.DATA, Math.max(1, app.store.nextVersion()), this);
    app.afterWork.add(
        new Application.Goal(
            "L9: a listener lacks the last changes", () -> next == changes.size()));
    app.start(this::openMap);
  }

  // ---------------------------------------------------------------- the watch

  @Override
  public void changed(String key, long version, Optional<Value> value) {
    receive(new Change(key, version, value.map(Value::text)));
  }

  @Override
  public void deleted(String key, long version) {
    receive(new Change(key, version, Optional.empty()));
  }

  @Override
  public void lost(long version) {
    app.check(
        version > lastVersion,
        "L9",
        () -> "a watch goes back from " + lastVersion + " to " + version);
    next = (int) changes.stream().filter(change -> change.version() < version).count();
  }

  private void receive(Change change) {
    Optional<Change> expected = changes.stream().skip(next++).findFirst();
    app.check(
        expected.equals(Optional.of(change)),
        "L9",
        () -> "a listener gets " + change + " in place of " + expected);
    app.check(!isInListener, "L9", () -> "two calls of one listener overlap");
    lastVersion = change.version();
    isInListener = true;
    try {
      app.misbehave();
    } finally {
      isInListener = false;
    }
  }

  // ---------------------------------------------------------------- the live map

  private void openMap() {
    while (app.isWorking()) {
      View polled = new View();
      View told = new View();
      try {
        follow(app.timed(app.client.liveMap(StoreHistory.DATA)).join(), polled, told);
        return;
      } catch (CompletionException outage) {
        app.block(100);
      }
    }
  }

  private void follow(LiveMap map, View polled, View told) {
    app.checkUntil(() -> {
      polled.show(map.snapshot());
      return app.isClosed();
    });
    map.onChange(state -> {
      told.show(state);
      app.misbehave();
    });
    app.afterWork.add(
        new Application.Goal(
            "L11: a live map stays behind",
            () -> app.isClosed() || (polled.isCurrent() && told.isCurrent())));
  }

  /** The states that one reader of the map sees. */
  private final class View {
    private final Map<String, Change> shown = new TreeMap<>();
    private long version = app.store.states.lastKey();

    void show(Map<String, Value> snapshot) {
      shown.clear();
      snapshot.forEach((key, value) -> shown.put(key, entry(key, value)));
      Optional<Long> found =
          app.store.states.tailMap(version).entrySet().stream()
              .filter(state -> state.getValue().equals(shown))
              .map(Map.Entry::getKey)
              .findFirst();
      app.check(
          found.isPresent(),
          "L11",
          () -> "the store has not had " + snapshot + " since version " + version);
      version = found.orElse(version);
    }

    boolean isCurrent() {
      return shown.equals(app.store.states.lastEntry().getValue());
    }
  }
}
