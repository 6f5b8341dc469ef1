package synod.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import synod.client.core.ClientCore;
import synod.client.host.Host;

/**
 * The granted locks for which the application has not asked yet. The JDK does not tell a future
 * that {@code anyOf}, {@code allOf} or {@code thenCompose} begins to wait for it. So a timer checks
 * that while there are such locks. The fields are used only inside a step.
 */
final class UncollectedLocks {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Host host;
  private List<LockFuture<?>> requests = new ArrayList<>();
  private boolean isClosed;

  UncollectedLocks(Host host) {
    this.host = host;
  }

  void add(LockFuture<?> request) {
    host.post(core -> check(core, request));
  }

  /** No timer runs after the client has closed, so each future gets its lost lock now. */
  void close() {
    host.post(core -> {
      isClosed = true;
      checkAll(core);
    });
  }

  private void checkAll(ClientCore core) {
    List<LockFuture<?>> due = requests;
    requests = new ArrayList<>();
    due.forEach(request -> check(core, request));
  }

  private void check(ClientCore core, LockFuture<?> request) {
    if (!request.isUncollected()) {
      return;
    }
    if (isClosed || request.hasCombinedFuture()) {
      request.deliver(request::passOn);
      return;
    }
    if (requests.isEmpty()) {
      core.after(CHECK_NANOS, () -> checkAll(core));
    }
    requests.add(request);
  }
}
