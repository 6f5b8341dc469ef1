package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.commands.table.WaitingCommands;
import synod.tools.check.Operation;
import synod.tools.sim.clients.SimulatedRequest.Kind;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.World;

/**
 * A client sends a request to a random replica, waits for the reply, pauses, and sends the next
 * one. If its connection breaks or the outcome is unknown, a client with a session repeats the
 * command under the same number. A client without a session may ask for the outcome.
 */
final class SimulatedClient {
  private static final int MAX_ATTEMPTS = 6;
  private static final long TIMEOUT = 5_000_000;
  private static final Pattern UNKNOWN = Pattern.compile("UNKNOWN session=(\\d+) number=(\\d+) .*");

  private final String name;
  private final World world;
  private final SimulatedClients clients;
  private final ConnectionPool connections;
  private final SplittableRandom random;
  private final boolean wantsSession;
  private long session;
  private long number;
  private int requests;
  private Optional<Pending> pending = Optional.empty();
  private boolean resting;

  /** A request without an outcome, and the attempts to get one. */
  private static final class Pending {
    private final SimulatedRequest request;
    private final long sent;

    /** {@link SlotOrderCheck#done} when the request was sent. */
    private final long doneBefore;

    private int attempts;

    /** Whether it has a number in the client's session. */
    private boolean isNumbered;

    /** Whether an attempt may have taken effect, or may still do so. */
    private boolean mayTakeEffect;

    Pending(SimulatedRequest request, long sent, long doneBefore) {
      this.request = request;
      this.sent = sent;
      this.doneBefore = doneBefore;
    }
  }

  SimulatedClient(String name, SimulatedClients clients, SplittableRandom random) {
    this.name = name;
    this.world = clients.network().world();
    this.clients = clients;
    this.connections = new ConnectionPool(clients.network());
    this.random = random;
    this.wantsSession = random.nextInt(100) < world.settings().get(Knob.SESSIONS);
  }

  /** Sends no new requests from now on. */
  void rest() {
    resting = true;
  }

  boolean isIdle() {
    return pending.isEmpty();
  }

  void pause() {
    long micros = 1_000 * (1 + random.nextLong(2 * world.settings().get(Knob.THINK) + 1));
    world.timeline().in(micros, this::sendNext);
  }

  private void sendNext() {
    if (!resting && isIdle()) {
      send(draw());
    }
  }

  private SimulatedRequest draw() {
    String padding = "x".repeat(world.settings().number(Knob.PADDING));
    String mark = SimulatedClients.MARK + name + "." + ++requests;
    int keys = world.settings().number(Knob.KEYS);
    if (chance(Knob.QUEUES)) {
      return SimulatedRequest.ofQueue(random, clients.firstKey(), mark);
    } else if (chance(Knob.WORKERS)) {
      return SimulatedRequest.ofWorker(random, clients.firstKey(), name, mark);
    }
    return chance(Knob.COMPOSED)
        ? SimulatedRequest.composed(random, clients.firstKey(), keys, padding + mark)
        : SimulatedRequest.any(random, clients.firstKey(), keys, padding + mark);
  }

  private boolean chance(Knob percent) {
    return random.nextInt(100) < world.settings().get(percent);
  }

  void send(SimulatedRequest request) {
    Pending next = new Pending(request, world.timeline().now(), clients.slotOrder().done());
    pending = Optional.of(next);
    attempt(next);
  }

  // ---------------------------------------------------------------- attempts

  private void attempt(Pending one) {
    Optional<RedisConnection> any = world.anyAlive(random).map(connections::to);
    if (any.isEmpty()) {
      world.timeline().in(50_000, () -> attempt(one));
      return;
    }
    RedisConnection to = any.get();
    SimulatedRequest request = one.request;
    one.attempts++;
    clients.log(() ->
        name
            + " asks "
            + to.replica().self()
            + ": "
            + Replies.shorten(request.commands().toString()));
    if (request.kind() == Kind.WRITE && wantsSession && session == 0) {
      to.send(List.of("SYNOD", "SESSION", "OPEN"), inTime(to, reply -> opened(one, reply)));
      return;
    }
    Consumer<Reply> then = inTime(to, reply -> told(one, reply));
    switch (request.kind()) {
      case TRANSACTION -> Transactions.send(to, request.commands(), then);
      case WATCHING -> Transactions.sendWatching(to, request.commands(), then);
      case WRITE -> to.send(wantsSession ? numbered(one) : request.command(), then);
      case READ, BLOCKING -> to.send(request.command(), then);
    }
  }

  /** The client closes a connection that does not answer in time. */
  private Consumer<Reply> inTime(RedisConnection to, Consumer<Reply> then) {
    List<Reply> answered = new ArrayList<>(1);
    world
        .timeline()
        .in(
            TIMEOUT,
            () -> {
              if (answered.isEmpty()) {
                to.close();
              }
            });
    return reply -> {
      answered.add(reply);
      clients.log(() -> name + " is told: " + Replies.show(reply));
      then.accept(reply);
    };
  }

  private List<String> numbered(Pending one) {
    number += one.isNumbered ? 0 : 1;
    one.isNumbered = true;
    List<String> words = new ArrayList<>(List.of("SYNOD", "DO", "" + session, "" + number));
    if (random.nextBoolean()) {
      words.addAll(List.of("ACKED", "" + number));
    }
    words.addAll(one.request.command());
    return words;
  }

  private void again(Pending one) {
    boolean canRepeat = one.isNumbered || !one.mayTakeEffect;
    if (canRepeat && one.attempts < MAX_ATTEMPTS) {
      world.timeline().in(1_000 + random.nextLong(200_000), () -> attempt(one));
    } else {
      giveUp(one);
    }
  }

  /** A request that may still take effect ends the session. The client goes on as a new one. */
  private void giveUp(Pending one) {
    if (one.mayTakeEffect) {
      record(one, Optional.empty());
      session = 0;
    } else {
      one.request.mark().ifPresent(clients.slotOrder()::notDone);
    }
    next();
  }

  private void next() {
    pending = Optional.empty();
    pause();
  }

  // ---------------------------------------------------------------- replies

  private void opened(Pending one, Reply reply) {
    if (reply instanceof Reply.Int opened) {
      session = opened.value();
      number = 0;
      one.attempts = 0;
      attempt(one);
    } else {
      again(one);
    }
  }

  private void told(Pending one, Reply reply) {
    Invariant.check(!Replies.isError(reply, "OTHERCOMMAND"), "I9: %s's repeat is unknown", name);
    if (Replies.asksForRetry(reply) || (Replies.isUnknown(reply) && !one.request.writes())) {
      again(one);
    } else if (Replies.isError(reply, "EXPIRED", "FORGOTTEN", "NOTDONE", "ANSWERLOST")) {
      one.mayTakeEffect =
          Replies.isError(reply, "ANSWERLOST")
              || (one.mayTakeEffect && !Replies.isError(reply, "NOTDONE"));
      session = 0;
      giveUp(one);
    } else if (Replies.isUnknown(reply)) {
      one.mayTakeEffect = true;
      unknown(one, (Reply.Failure) reply);
    } else {
      answered(one, reply);
    }
  }

  /** After a refusal no copy of the command was done, and none will be. */
  private void answered(Pending one, Reply reply) {
    boolean isAborted = one.request.kind() == Kind.WATCHING && WaitingCommands.isNothing(reply);
    if (isAborted || Replies.isRefusal(reply)) {
      one.mayTakeEffect = false;
      giveUp(one);
    } else {
      one.request.mark().ifPresent(mark -> clients.slotOrder().done(mark, one.doneBefore));
      record(one, Optional.of(one.request.answer(reply)));
      clients.succeeded(name);
      next();
    }
  }

  /** A client without a session can ask for the outcome by the session of the gateway. */
  private void unknown(Pending one, Reply.Failure error) {
    Matcher id = UNKNOWN.matcher(error.text());
    Optional<RedisConnection> to = world.anyAlive(random).map(connections::to);
    if (one.isNumbered || !id.matches() || to.isEmpty() || random.nextInt(3) == 0) {
      again(one);
      return;
    }
    List<String> question = List.of("SYNOD", "OUTCOME", id.group(1), id.group(2));
    clients.log(() -> name + " asks " + to.get().replica().self() + " for the outcome");
    to.get()
        .send(
            question,
            inTime(
                to.get(),
                reply -> {
                  askAgain(question, reply);
                  outcomeTold(one, reply);
                }));
  }

  /** Another replica has to give the same outcome. */
  private void askAgain(List<String> question, Reply first) {
    if (!Replies.isError(first) && random.nextInt(4) == 0) {
      world
          .anyAlive(random)
          .map(connections::to)
          .ifPresent(to -> to.send(question, second -> clients.slotOrder().asked(first, second)));
    }
  }

  private void outcomeTold(Pending one, Reply reply) {
    clients.slotOrder().asked(reply);
    if (Reply.itemsOf(reply).size() == 2) {
      clients.foundDone();
      answered(one, Reply.itemsOf(reply).get(1));
    } else {
      one.mayTakeEffect = !Replies.text(reply, 0).equals("not-done");
      if (!one.mayTakeEffect) {
        clients.foundNotDone();
      }
      giveUp(one);
    }
  }

  private void record(Pending one, Optional<String> answer) {
    if (one.request.isRecorded()) {
      long returned = answer.isPresent() ? world.timeline().now() : Operation.NEVER;
      clients.record(
          new Operation(
              clients.nextNumber(), name, one.request.arguments(), one.sent, answer, returned));
    }
  }
}
