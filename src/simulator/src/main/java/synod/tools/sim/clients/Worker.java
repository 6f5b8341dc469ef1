package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.store.log.Command.CallLimits;
import synod.waiting.WaitingClient;

/** A connection with one blocking request. {@link Workers} decides what happens to it. */
final class Worker implements WaitingClient {
  static final Denied NO_RIGHT = new Denied(new Reply.Failure("NOPERM the user is gone"));

  private final long id;
  private final WaitingRoom room;
  private final List<String> queues;
  private final Consumer<Worker> answered;
  private Optional<Reply> reply = Optional.empty();
  private Presence presence = Presence.PRESENT;
  private boolean wasSilent;
  private boolean isDenied;

  /** For how many ticks in a row its replica has owed it something. */
  private int neglectedTicks;

  Worker(long id, WaitingRoom room, List<String> queues, Consumer<Worker> answered) {
    this.id = id;
    this.room = room;
    this.queues = queues;
    this.answered = answered;
  }

  /** A key that only this request names, and that never has a job. It marks the request's pops. */
  static String mark(long id) {
    return "worker" + id;
  }

  WaitingRoom room() {
    return room;
  }

  List<String> queues() {
    return queues;
  }

  Optional<Reply> reply() {
    return reply;
  }

  /** A closed connection stays closed. */
  void become(Presence next) {
    if (presence != Presence.GONE) {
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
