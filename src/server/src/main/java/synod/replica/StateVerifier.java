package synod.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.store.Audit;
import synod.store.KvStateMachine;

/**
 * Verifies the whole store against its summary (an <em>audit</em>), on a thread of its own. One
 * audit runs at a time, and answers all requests that arrive while it runs.
 */
final class StateVerifier implements KvStateMachine.ApplyListener, AutoCloseable {
  private final KvStateMachine machine;
  private final Executor worker;
  private final Consumer<String> fatal;
  private List<Consumer<Audit>> waiting = new ArrayList<>();
  private boolean isRunning;
  private boolean closed;

  /**
   * Creates a verifier that runs audits on {@code worker}. {@code fatal} is called with the reason
   * when the store cannot be read.
   */
  StateVerifier(KvStateMachine machine, Executor worker, Consumer<String> fatal) {
    this.worker = worker;
    this.machine = machine;
    this.fatal = fatal;
  }

  synchronized void audit(Consumer<Audit> then) {
    waiting.add(then);
    start();
  }

  /** Starts the audits that had to wait while a snapshot was being loaded. */
  @Override
  public synchronized void skipped() {
    start();
  }

  private void start() {
    if (!isRunning && !waiting.isEmpty() && !machine.isLoading()) {
      isRunning = true;
      Supplier<Audit> audit = machine.auditLater();
      worker.execute(() -> run(audit));
    }
  }

  private void run(Supplier<Audit> ofState) {
    try {
      Audit audit = ofState.get();
      takeWaiting().forEach(then -> then.accept(audit));
    } catch (RuntimeException e) {
      takeWaiting();
      if (!isClosed()) {
        fatal.accept("the store cannot be read: " + e.getMessage());
      }
    }
  }

  private synchronized List<Consumer<Audit>> takeWaiting() {
    List<Consumer<Audit>> taken = waiting;
    waiting = new ArrayList<>();
    isRunning = false;
    return taken;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /**
   * Marks the verifier as closed. An audit that fails afterwards is no error: the store was closed
   * while it ran.
   */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
