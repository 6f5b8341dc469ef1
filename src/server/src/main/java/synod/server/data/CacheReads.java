package synod.server.data;

import java.time.Duration;
import synod.commands.usage.Trait;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.store.StoreReader;
import synod.store.caches.Caches;
import synod.store.caches.ReadReporter;
import synod.store.keys.Query;
import synod.transport.EventLoop;

/** Runs the {@link ReadReporter} of this replica. At most one report is in flight. */
public final class CacheReads {
  private static final Duration PAUSE = Duration.ofMillis(ReadReporter.PAUSE_MS);

  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final ReadReporter reporter;

  /** A timer runs, or a report has no outcome yet. */
  private boolean isBusy;

  public CacheReads(ReplicatedStore replica, EventLoop loop) {
    this.replica = replica;
    this.loop = loop;
    this.reporter = new ReadReporter(replica.self().number());
  }

  /** Records the keys of a read for cache eviction, since reads bypass the log. */
  void count(Call call, Query query) {
    Caches caches = replica.state().caches();
    if (caches.isEmpty()) {
      return;
    }
    for (Query.Single command : query.commands()) {
      if (!command.usage().has(Trait.LEAVES_IDLE)) {
        command.keys().forEach(name -> reporter.read(caches, call.database(), name));
      }
    }
    if (!isBusy) {
      reportLater();
    }
  }

  private void reportLater() {
    isBusy = reporter.hasReads();
    if (isBusy) {
      loop.after(PAUSE, this::report);
    }
  }

  private void report() {
    StoreReader state = replica.state();
    reporter
        .next(state.caches(), state::cacheEntry, state.time())
        .ifPresentOrElse(
            report -> replica.write(report, outcome -> reportLater()), this::reportLater);
  }
}
