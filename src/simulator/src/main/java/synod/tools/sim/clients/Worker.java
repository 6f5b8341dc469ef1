package synod.tools.sim.clients;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.waiting.WaitingClient;

/** A connection with one blocking request. {@link Workers} decides what happens to it. */
final class Worker implements WaitingClient {
  static final Denied NO_RIGHT = new Denied(new Reply.Failure("NOPERM the user is gone"));

  private final long id;
  private final WaitingRoom room;
  private final List<JobQueue> queues;
  private final Consumer<Worker> answered;
  private Optional<Reply> reply = Optional.empty();
  private Presence presence = Presence.PRESENT;
  private boolean wasSilent;
  private boolean isDenied;
  private boolean isUnblocked;

  /** For how many ticks in a row its replica has owed it something. */
  private int neglectedTicks;

  Worker(long id, WaitingRoom room, List<JobQueue> queues, Consumer<Worker> answered) {
    this.id = id;
    this.room = room;
    this.queues = queues;
    this.answered = answered;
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

  WaitingRoom room() {
    return room;
  }

  List<JobQueue> queues() {
    return queues;
  }

  Optional<Reply> reply() {
    return reply;
  }

  /** A connection that is closed, or half closed, stays so. */
  void become(Presence next) {
    if (presence != Presence.GONE && (presence != Presence.LEAVING || next == Presence.GONE)) {
      presence = next;
      wasSilent |= next == Presence.SILENT;
    }
  }

  boolean wasSilent() {
    return wasSilent;
  }

  void loseRight() {
    isDenied = true;
  }

  boolean isDenied() {
    return isDenied;
  }

  void unblock() {
    isUnblocked = true;
  }

  /** Whether only its timeout can have ended the wait with nil. */
  boolean hasWaitedToTheEnd() {
    return !isUnblocked && presence != Presence.GONE;
  }

  /** Counts a tick, and returns how many in a row have neglected the worker. */
  int neglected(boolean isNeglected) {
    neglectedTicks = isNeglected ? neglectedTicks + 1 : 0;
    return neglectedTicks;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public Presence presence() {
    return presence;
  }

  @Override
  public Permission permission() {
    return isDenied ? NO_RIGHT : new Granted(CallLimits.NONE);
  }

  @Override
  public void beginsToWait() {
    room.entered(this);
  }

  @Override
  public void answer(Reply answer) {
    Invariant.check(reply.isEmpty(), "W3: %s gets %s after %s", this, answer, reply);
    reply = Optional.of(answer);
    answered.accept(this);
  }

  @Override
  public String toString() {
    return mark(id) + " at " + room.self();
  }
}
