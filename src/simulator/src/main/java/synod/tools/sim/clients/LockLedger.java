package synod.tools.sim.clients;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Database;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.time.LogTime;
import synod.paxos.time.TimeOfDay;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.FastestClock;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;

/**
 * Compares the lock of the {@link LockClients} with what their replies have promised, after each
 * slot. A promise lasts for the time to live after its request was sent, by the time of the log and
 * also by the {@link FastestClock}, whatever the wall clocks show. I41:
 *
 * <ol>
 *   <li>An owner that was told a token has the lock with that token.
 *   <li>While an owner waits, the lock is never free, and goes to no owner that came later.
 *   <li>An owner that has left does not get the lock.
 *   <li>An owner loses the lock within its time to live after its last reply, downtime aside.
 *   <li>Each owner has a greater token than the one before.
 * </ol>
 */
final class LockLedger implements Observer {
  private final Timeline timeline;
  private final FastestClock clock;
  private final long end;
  private final Map<String, Claim> claims = new LinkedHashMap<>();
  private Holder last = new Holder("", 0);
  private long lastSlot;

  /** The time of the last slot. */
  private long time;

  private long timeOfDay;

  private record Holder(String owner, long token) {
    static Optional<Holder> of(Database.Key key) {
      return key.string().map(value -> new Holder(value.utf8(), key.token()));
    }
  }

  /** What one owner has sent and was told. It has one request at a time, beside its last one. */
  final class Claim {
    private final String owner;
    private final long ms;

    /** In microseconds: when it sent its first request, and since when it surely has its place. */
    private final long cameAt = timeline.now();

    private long queuedAt;

    /** By the time of the log: it lasts at least and at most so long. */
    private long minUntil = Long.MIN_VALUE;

    private long maxUntil;
    private long askedAt;

    /** The same as {@link #minUntil} and {@link #askedAt}, by the fastest clock. */
    private long minUntilByClock = Long.MIN_VALUE;

    private long askedAtByClock;
    private long token;
    private boolean isAsking;

    /** A request may take effect at any later time. */
    private boolean hasUnknownOutcome;

    private boolean isLeaving;
    private boolean hasLeft;

    private Claim(String owner, long ms) {
      this.owner = owner;
      this.ms = ms;
    }

    boolean holds() {
      return token > 0;
    }

    boolean isAsking() {
      return isAsking;
    }

    void asks() {
      isAsking = true;
      askedAt = time;
      askedAtByClock = clock.ms();
    }

    void answered(Reply reply) {
      isAsking = false;
      hasUnknownOutcome |= Replies.isUnknown(reply);
      if (reply instanceof Reply.Int || reply instanceof Reply.Array) {
        queuedAt = hasLapsed(clock.ms()) ? timeline.now() : queuedAt;
        minUntil = askedAt + ms;
        minUntilByClock = askedAtByClock + ms - FastestClock.ROUNDING;
        maxUntil = time + ms;
      }
      if (reply instanceof Reply.Int given) {
        granted(given.value());
      }
    }

    void granted(long given) {
      Invariant.check(
          !holds() || given == token || hasUnknownOutcome,
          "I41: %s has the token %s, and then %s",
          owner,
          token,
          given);
      token = given;
    }

    void leaves() {
      isLeaving = true;
    }

    void left(Reply reply) {
      hasLeft = reply instanceof Reply.Int && isKnown();
    }

    private boolean hasLapsed(long now) {
      return minUntil < time && minUntilByClock < now;
    }

    boolean isKnown() {
      return !isAsking && !hasUnknownOutcome;
    }

    private void checkAsHolder() {
      Invariant.check(!hasLeft, "I41: %s has left, and has the lock", owner);
      Invariant.check(
          time <= maxUntil || !isKnown(),
          "I41: %s has the lock %s ms too long",
          owner,
          time - maxUntil);
    }

    private void checkPromise(Optional<Holder> holder, long now) {
      if (isLeaving || hasLapsed(now)) {
        return;
      }
      boolean isKept =
          holder.isPresent()
              && (holds()
                  ? holder.get().owner().equals(owner)
                      && (holder.get().token() == token || hasUnknownOutcome)
                  : claimOf(holder.get()).cameAt <= queuedAt);
      Invariant.check(
          isKept,
          "I41: %s %s for %s ms more, and the lock is %s",
          owner,
          holds() ? "has the token " + token : "waits",
          Math.max(minUntil - time, minUntilByClock - now),
          holder.map(Holder::toString).orElse("free"));
    }
  }

  /** {@code end} is in microseconds. A restore may follow it. */
  LockLedger(World world, long end) {
    this.timeline = world.timeline();
    this.clock = world.fastestClock();
    this.end = end;
  }

  Claim add(String owner, long ms) {
    return claims.computeIfAbsent(owner, any -> new Claim(owner, ms));
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastSlot || timeline.now() > end) {
      return;
    }
    lastSlot = slot;
    advanceTo(at.state().logTime(), batch);
    Optional<Holder> holder =
        at.state().reader().inspect(0, keys -> Holder.of(keys.key(Bytes.utf8(LockClients.KEY))));
    holder.ifPresent(this::check);
    long now = clock.ms();
    claims.values().forEach(claim -> claim.checkPromise(holder, now));
  }

  /** Only an opening after a long outage, by the wall clocks, may prolong locks. */
  private void advanceTo(LogTime next, Batch batch) {
    if (batch.run().opens() && next.timeOfDay() - timeOfDay > TimeOfDay.MARGIN_MS) {
      claims.values().forEach(claim -> claim.maxUntil += next.time() - time);
    }
    time = next.time();
    timeOfDay = next.timeOfDay();
  }

  private Claim claimOf(Holder holder) {
    return Objects.requireNonNull(claims.get(holder.owner()));
  }

  private void check(Holder holder) {
    Invariant.check(
        holder.equals(last) || holder.token() > last.token(), "I41: %s follows %s", holder, last);
    last = holder;
    claimOf(holder).checkAsHolder();
  }
}
