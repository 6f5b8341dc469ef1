package synod.server;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import synod.diagnostics.BackupState;
import synod.diagnostics.Subscription;
import synod.diagnostics.Upkeep;
import synod.gateway.PiggybackedReads;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.Replica;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.tables.StateSummary;

/**
 * Stands between a server and its replica. A test can hold their requests there and release them in
 * any order, to reach a moment that a network would seldom choose.
 */
public final class Tap {
  private final Replica replica;
  private final Executor loop;
  private final Deque<Runnable> held = new ConcurrentLinkedDeque<>();
  private final Deque<BiConsumer<Write, Consumer<Outcome>>> nextWrites = new ArrayDeque<>();
  private final Map<String, Object> reports = new ConcurrentHashMap<>();
  private Optional<Outcome> outcome = Optional.empty();
  private boolean holds;
  private boolean skipsSnapshots;
  private int feeds;

  private record Write(Command command, PiggybackedReads piggybacked) {}

  /** {@code loop} runs a task on the event loop of the replica, and returns after it. */
  public Tap(Replica replica, Executor loop) {
    this.replica = replica;
    this.loop = loop;
  }

  // ---------------------------------------------------------------- for the test

  /** Holds all further writes and reads. */
  public void hold() {
    loop.execute(() -> holds = true);
  }

  public int held() {
    return held.size();
  }

  public void releaseOldest() {
    loop.execute(() -> held.removeFirst().run());
  }

  public void releaseNewest() {
    loop.execute(() -> held.removeLast().run());
  }

  /** Also stops holding further requests. */
  public void releaseAll() {
    loop.execute(() -> {
      holds = false;
      while (!held.isEmpty()) {
        held.removeFirst().run();
      }
    });
  }

  /** No further write or read reaches the replica, and all get this outcome. */
  public void endWith(Outcome next) {
    loop.execute(() -> outcome = Optional.of(next));
  }

  /** Undoes {@link #endWith}. */
  public void resume() {
    loop.execute(() -> outcome = Optional.empty());
  }

  /** The outcome of the next write is unknown, whether it reaches the log or not. */
  public void loseNextAnswer(boolean isApplied) {
    Outcome unknown = new Outcome.Unknown(1, 1, "no answer in time");
    interceptNextWrite((write, then) ->
        replica.write(
            isApplied ? write.command() : Command.Call.of("ping"),
            write.piggybacked(),
            lost -> then.accept(unknown)));
  }

  /** Puts the next write between two commands of other clients, and holds its answer. */
  public void surroundNextWrite(UnaryOperator<Command> before, Command after) {
    interceptNextWrite((write, then) -> {
      replica.write(before.apply(write.command()), done -> {});
      replica.write(
          write.command(), write.piggybacked(), done -> held.add(() -> then.accept(done)));
      replica.write(after, done -> {});
    });
  }

  private void interceptNextWrite(BiConsumer<Write, Consumer<Outcome>> step) {
    loop.execute(() -> nextWrites.add(step));
  }

  /** The replica reports this of a disk that it does not have. */
  public void report(Upkeep upkeep) {
    reports.put("upkeep", upkeep);
  }

  public void report(BackupState state) {
    reports.put("backupState", Optional.of(state));
  }

  /** A request for a snapshot succeeds without one. */
  public void skipSnapshots() {
    skipsSnapshots = true;
  }

  /** The subscriptions to events and traces that are open. */
  public int feeds() {
    return feeds;
  }

  // ---------------------------------------------------------------- for the server

  /** What the server gets in place of its replica. */
  public Replica front() {
    Class<?>[] types = {Replica.class};
    return (Replica) Proxy.newProxyInstance(Replica.class.getClassLoader(), types, this::invoke);
  }

  @SuppressWarnings("unchecked")
  private Object invoke(Object front, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (name.equals("snapshot") && skipsSnapshots) {
      StateSummary state = replica.summaries(replica.status().applied(), 1).get(0);
      ((Consumer<CopyResult>) arguments[0]).accept(new CopyResult.Done(state));
      return null;
    }
    if (name.equals("follow") || name.equals("trace")) {
      return counted((Subscription) forward(method, arguments));
    }
    if (!List.of("write", "read", "readAfterSlot").contains(name)) {
      return reports.containsKey(name) ? reports.get(name) : forward(method, arguments);
    } else if (method.isDefault()) {
      return InvocationHandler.invokeDefault(front, method, arguments);
    }
    Consumer<Outcome> then = (Consumer<Outcome>) arguments[arguments.length - 1];
    switch (name) {
      case "write" ->
          write(new Write((Command) arguments[0], (PiggybackedReads) arguments[1]), then);
      case "read" -> pass(() -> replica.read(then), then);
      default -> pass(() -> replica.readAfterSlot(then), then);
    }
    return null;
  }

  private Subscription counted(Subscription feed) {
    feeds++;
    return () -> {
      feeds--;
      feed.close();
    };
  }

  private Object forward(Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(replica, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void write(Write write, Consumer<Outcome> then) {
    if (nextWrites.isEmpty()) {
      pass(() -> replica.write(write.command(), write.piggybacked(), then), then);
    } else {
      nextWrites.remove().accept(write, then);
    }
  }

  private void pass(Runnable request, Consumer<Outcome> then) {
    Runnable step = () -> outcome.ifPresentOrElse(then, request);
    if (holds) {
      held.add(step);
    } else {
      step.run();
    }
  }
}
