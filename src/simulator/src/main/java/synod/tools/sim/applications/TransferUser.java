package synod.tools.sim.applications;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import synod.client.Conditional;
import synod.client.UnknownOutcomeException;
import synod.client.Value;
import synod.tools.sim.applications.Application.Goal;
import synod.tools.sim.applications.StoreHistory.Change;

/**
 * Moves amounts between accounts with conditional transactions (L12). Each value names the version
 * that its writer has read, so the history shows a write behind a failed condition. Each branch
 * increments a counter of its own, so the history also shows which branch ran, and how often.
 */
final class TransferUser {
  private static final String ACCOUNTS = StoreHistory.DATA + "account:";
  private static final int COUNT = 3;
  private static final String THEN = "-then";
  private static final String ELSE = "-else";

  private final Application app;
  private int transfers;
  private long checkedVersion;
  private boolean hasLastSucceeded;

  /** An account as it was read. A missing one has version 0 and no money. */
  private record Account(String key, long version, long balance) {
    static Account of(String key, Optional<Value> value) {
      return value
          .map(found -> new Account(key, found.version(), part(found.text(), 0)))
          .orElse(new Account(key, 0, 0));
    }

    String plus(long amount) {
      return (balance + amount) + "@" + version;
    }
  }

  TransferUser(Application app) {
    this.app = app;
  }

  void start() {
    app.repeat(100, this::round);
    app.afterFaults.add(new Goal("L12: no transfer succeeds", () -> hasLastSucceeded));
    app.checkUntil(() -> {
      checkHistory();
      return false;
    });
  }

  private void round() {
    int first = app.upTo(COUNT);
    int second = (first + 1 + app.upTo(COUNT - 1)) % COUNT;
    hasLastSucceeded = false;
    try {
      Account from = read(first).join();
      Account to = read(second).join();
      app.block(app.upTo(60));
      transfer(from, to);
    } catch (CompletionException outage) {
      // The next round reads again.
    }
  }

  private CompletableFuture<Account> read(int number) {
    String key = ACCOUNTS + number;
    return app.timed(app.client.get(key)).thenApply(value -> Account.of(key, value));
  }

  private void transfer(Account from, Account to) {
    String counter = StoreHistory.COUNTERS + app.machine + "-transfer" + ++transfers;
    long amount = 1L + app.upTo(100);
    Conditional transfer =
        new Conditional()
            .ifVersion(from.key, from.version)
            .ifVersion(to.key, to.version)
            .then("SET", from.key, from.plus(-amount))
            .then("SET", to.key, to.plus(amount))
            .then("INCR", counter + THEN)
            .otherwise("INCR", counter + ELSE);
    app.timed(app.client.call(transfer))
        .whenComplete((result, failure) -> {
          if (failure == null) {
            done(counter, result.succeeded(), isCurrent(from) && isCurrent(to));
          } else if (!(failure.getCause() instanceof UnknownOutcomeException)) {
            checkNeverRuns(counter, failure);
          }
        })
        .join();
  }

  // ---------------------------------------------------------------- checks

  /** A version never returns, so one that is current now was current at the transaction. */
  private void done(String counter, boolean succeeded, boolean areCurrent) {
    app.check(
        hasRun(counter + THEN) == succeeded && hasRun(counter + ELSE) != succeeded,
        "L12",
        () -> counter + " has not run exactly the branch that its reply names");
    app.check(succeeded || !areCurrent, "L12", () -> counter + " fails with current versions");
    hasLastSucceeded = succeeded;
  }

  private void checkNeverRuns(String counter, Throwable failure) {
    app.checkUntil(() -> {
      boolean hasRun = Stream.of(THEN, ELSE).anyMatch(branch -> hasRun(counter + branch));
      app.check(!hasRun, "L12", () -> counter + " runs after " + failure);
      return false;
    });
  }

  private boolean hasRun(String counter) {
    return app.store.value(counter).isPresent();
  }

  private boolean isCurrent(Account account) {
    return versionIn(app.store.states.lastEntry().getValue(), account.key) == account.version;
  }

  private void checkHistory() {
    app.store.states.tailMap(checkedVersion, false).forEach(this::checkState);
    checkedVersion = app.store.states.lastKey();
  }

  private void checkState(long version, Map<String, Change> state) {
    Map<String, Change> before = app.store.states.lowerEntry(version).getValue();
    long sum = 0;
    for (Change account : state.values()) {
      if (account.key().startsWith(ACCOUNTS)) {
        String value = account.value().orElseThrow();
        sum += part(value, 0);
        app.check(
            account.version() != version || part(value, 1) == versionIn(before, account.key()),
            "L12",
            () -> account + " is written behind a failed condition");
      }
    }
    app.check(sum == 0, "L12", () -> "the accounts do not add up: " + state);
  }

  private static long versionIn(Map<String, Change> state, String key) {
    Change last = state.get(key);
    return last == null ? 0 : last.version();
  }

  private static long part(String value, int index) {
    return Long.parseLong(value.split("@", 2)[index]);
  }
}
