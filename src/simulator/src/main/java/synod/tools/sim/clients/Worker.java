package synod.tools.sim.clients;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.store.log.Command;
import synod.tools.sim.net.RedisConnection;

/** One blocking request on a connection. {@link Workers} decides what happens to it. */
final class Worker {
  private final long id;
  private final RedisConnection connection;
  private final List<JobQueue> queues;
  private final boolean hasTimeout;
  private Optional<Worker> predecessor = Optional.empty();
  private boolean isUnblocked;
  private boolean isLeaving;

  Worker(long id, RedisConnection connection, List<JobQueue> queues, boolean hasTimeout) {
    this.id = id;
    this.connection = connection;
    this.queues = queues;
    this.hasTimeout = hasTimeout;
  }

  /** Marks the commands of this request: a key that never has a job, or the name of a consumer. */
  static String mark(long id) {
    return "worker" + id;
  }

  /** The worker for which a command takes a job. {@code workers}: by their marks. */
  static Optional<Worker> namedIn(Command command, Map<Bytes, Worker> workers) {
    Command inner = command instanceof Command.OfPops.Take take ? take.call() : command;
    return inner instanceof Command.Call call
        ? call.arguments().stream().filter(workers::containsKey).map(workers::get).findFirst()
        : Optional.empty();
  }

  long id() {
    return id;
  }

  RedisConnection connection() {
    return connection;
  }

  List<JobQueue> queues() {
    return queues;
  }

  boolean hasTimeout() {
    return hasTimeout;
  }

  /** The request before this one on its connection has got a job by a pop. */
  void follow(Worker earlier) {
    predecessor = Optional.of(earlier);
  }

  Optional<Worker> predecessor() {
    return predecessor;
  }

  void unblock() {
    isUnblocked = true;
  }

  void closeItsSide() {
    isLeaving = true;
    connection.wire().closeItsSide();
  }

  boolean isLeaving() {
    return isLeaving;
  }

  /** Whether only its timeout can have ended the wait with nil. */
  boolean hasWaitedToTheEnd() {
    return !isUnblocked && !isLeaving;
  }

  /** Its process ends. A job that the server's socket has taken by then counts as received. */
  void leave() {
    connection.wire().receiveAll();
    connection.close();
  }

  @Override
  public String toString() {
    return mark(id) + " at " + connection.replica().self();
  }
}
