package synod.client.host;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import synod.client.core.ClientCore;
import synod.client.core.Connection;
import synod.client.core.Environment;
import synod.client.core.Moment;
import synod.client.core.Origin;

/**
 * Runs the steps of a {@link ClientCore}. Callers {@link #post} their events to the client's
 * thread. Only that thread and the readers of the sockets run steps, and enter the monitor of this
 * object.
 */
public final class Host {
  private final Machine machine;
  private final ElapsedTime time;
  private final Workers workers;
  private final Completions completions;
  private final ClientCore core;

  /** The times for which the machine has an alarm. */
  private final NavigableSet<Long> alarms = new TreeSet<>();

  /** The first step connects. */
  public Host(ClientCore.Settings settings, Machine machine) {
    this.machine = machine;
    this.time = new ElapsedTime(machine, this::wake);
    this.workers = new Workers(machine);
    this.completions = new Completions(machine, workers);
    this.core = new ClientCore(settings, new Effects());
  }

  /** Queues an event, which must not block. Events run in the order in which they were posted. */
  public void post(Consumer<ClientCore> event) {
    machine.post(() -> run(event));
  }

  /** Runs a task that may block on a worker. Unlike {@link Workers}, it takes no lock. */
  public void startWorker(Runnable task) {
    machine.post(() -> workers.execute(task));
  }

  private synchronized void run(Consumer<ClientCore> event) {
    Moment now = time.now();
    try {
      core.step(now, event);
    } finally {
      long due = core.nextStep();
      if (due < (alarms.isEmpty() ? Long.MAX_VALUE : alarms.first())) {
        alarms.add(due);
        machine.after(Math.max(0, due - now.monotonic()), () -> run(any -> alarms.remove(due)));
      }
    }
  }

  /** Asks for a step without an event. */
  public void wake() {
    post(any -> {});
  }

  public Moment now() {
    return time.now();
  }

  public Machine machine() {
    return machine;
  }

  public Workers workers() {
    return workers;
  }

  Completions completions() {
    return completions;
  }

  private final class Effects implements Environment {
    @Override
    public Connection connect(String address, Connection.Listener listener) {
      return machine.connect(address, new InSteps(listener));
    }

    @Override
    public RandomGenerator random() {
      return machine.random();
    }

    @Override
    public Origin origin() {
      return machine.origin();
    }

    @Override
    public void warn(String text) {
      workers.execute(() -> machine.warn(text, null));
    }
  }

  /** Makes a step of each event of a connection. */
  private final class InSteps implements Connection.Listener {
    private final Connection.Listener listener;

    InSteps(Connection.Listener listener) {
      this.listener = listener;
    }

    @Override
    public void opened() {
      run(any -> listener.opened());
    }

    @Override
    public void receiving() {
      run(any -> listener.receiving());
    }

    @Override
    public void received(Object value) {
      run(any -> listener.received(value));
    }

    @Override
    public void failed(Connection.Fault fault, String reason) {
      run(any -> listener.failed(fault, reason));
    }
  }
}
