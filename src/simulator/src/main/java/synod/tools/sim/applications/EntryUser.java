package synod.tools.sim.applications;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import synod.client.EphemeralEntry;
import synod.tools.sim.applications.Application.Goal;

/**
 * Keeps an ephemeral entry, changes it, deletes its key, and replaces it (L13). All applications
 * also compete for one further key.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the checks see every outcome
final class EntryUser {
  private static final String SHARED = RecipeHistory.ENTRIES + "shared";
  private static final long MAX_PAUSE_MS = 700;

  private final Application app;
  private final RecipeHistory store;
  private final String prefix;
  private String key;
  private String value = "0";
  private int writes;
  private boolean hasEnded;

  EntryUser(Application app, RecipeHistory store) {
    this.app = app;
    this.store = store;
    this.prefix = RecipeHistory.ENTRIES + app.machine + "-";
    this.key = prefix + 0;
  }

  void start() {
    app.client.ephemeral(SHARED, app.machine.toString(), app.timeToLive);
    app.start(this::work);
    app.afterWork.add(
        new Goal(
            "L13: an entry does not return with its latest value",
            () -> hasEnded && store.value(key).equals(Optional.of(value))));
    app.afterWork.add(
        new Goal(
            "L13: an entry outlives its end",
            () -> hasEnded && store.keys(prefix).equals(List.of(key))));
    app.afterWork.add(
        new Goal("L13: no owner restores a shared entry", () -> store.value(SHARED).isPresent()));
  }

  private void work() {
    try {
      EphemeralEntry entry = register().join();
      for (; app.isWorking(); app.block(app.upTo(MAX_PAUSE_MS))) {
        entry = change(entry);
      }
      entry.set(nextValue()).join();
      deleteKey().join();
      hasEnded = true;
    } catch (CompletionException failure) {
      app.check(app.isClosed(), "L13", () -> "a write of " + key + " fails: " + failure);
    }
  }

  private EphemeralEntry change(EphemeralEntry entry) {
    switch (app.upTo(8)) {
      case 0 -> {
        entry.close();
        return replace();
      }
      case 1 -> deleteKey();
      case 2, 3 -> entry.set(nextValue());
      case 4 -> entry.set(nextValue()).thenRun(app::misbehave).exceptionally(_ -> null).join();
      default -> {}
    }
    return entry;
  }

  /** A registration that is cancelled in time must leave nothing behind. */
  private EphemeralEntry replace() {
    CompletableFuture<EphemeralEntry> next = register();
    if (app.oneIn(2)) {
      app.block(app.upTo(5));
      return next.cancel(false) ? register().join() : next.join();
    }
    return next.join();
  }

  private CompletableFuture<EphemeralEntry> register() {
    key = app.oneIn(2) ? key : prefix + writes;
    return app.client.ephemeral(key, nextValue(), app.timeToLive);
  }

  private CompletableFuture<?> deleteKey() {
    return app.client.delete(key).exceptionally(_ -> false);
  }

  private String nextValue() {
    value = Integer.toString(++writes);
    return value;
  }
}
