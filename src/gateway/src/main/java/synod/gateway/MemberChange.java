package synod.gateway;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.gateway.ChangeOutcome.Cause;
import synod.gateway.ChangeOutcome.Done;
import synod.gateway.ChangeOutcome.NotDone;
import synod.gateway.ChangeOutcome.Unknown;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Message.DiskIs;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Changes the members for an operator, one change at a time.
 *
 * <pre>{@code
 * gateway                      acceptors of all future members      leader
 *    |--- AskDisk, at the new addresses -->|                           |
 *    |<-- DiskIs --------------------------|                           |
 *    |--- Change: the next epoch, with these disks ------------------->|
 *    |   this replica applies the change, and then a slot after it
 * }</pre>
 *
 * <ol>
 *   <li>No change is proposed unless the {@link ReadinessCheck} allows it.
 *   <li>A request is for one epoch number. It is refused if the members have changed since the
 *       operator read them.
 *   <li>A change is done when exactly the proposed epoch has begun, and a slot of that epoch is
 *       applied. Before that the old members may still be needed, and must not be erased.
 *   <li>The operator gets one outcome. After a leader was asked, it is "not done" only if the log
 *       has another epoch with that number.
 * </ol>
 */
final class MemberChange {
  private static final long ASK_MS = 1_500;
  private static final long RETRY_MS = 250;
  private static final long TIMEOUT_MS = 15_000;

  private final MemberView view;
  private Optional<Request> request = Optional.empty();
  private long questions;
  private long now;
  private long applied;

  MemberChange(MemberView view) {
    this.view = view;
  }

  private enum Stage {
    /** The readiness check is in progress. */
    ASKING,
    /** The readiness check has passed, but no leader is known yet. */
    ALLOWED,
    /** The change was sent to a leader, which may propose it. */
    SENT,
    /** The change is chosen, and is applied at this replica. */
    CHOSEN
  }

  private static final class Request {
    private final ReadinessCheck readiness;
    private final Consumer<ChangeOutcome> then;
    private final long begunAt;
    private Stage stage = Stage.ASKING;

    /**
     * The requested epoch. The readiness check fills in its disks. Its first slot is set once the
     * change is chosen.
     */
    private Epoch next;

    private long sentAt;

    Request(Epoch next, ReadinessCheck readiness, long begunAt, Consumer<ChangeOutcome> then) {
      this.next = next;
      this.readiness = readiness;
      this.begunAt = begunAt;
      this.then = then;
    }
  }

  /** Starts the change to {@code wanted}, which requires all of {@code needed} to be ready. */
  void begin(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then, Outbox out) {
    if (request.isPresent()) {
      then.accept(new NotDone(Cause.CONFLICT, "another change of the members is in progress"));
    } else if (wanted.number() != view.epoch().number() + 1) {
      then.accept(
          new NotDone(Cause.CONFLICT, "the members have changed meanwhile: look at them again"));
    } else {
      Request begun =
          new Request(wanted, new ReadinessCheck(view, wanted, needed, ++questions), now, then);
      request = Optional.of(begun);
      ask(begun, out);
    }
  }

  void answered(ReplicaId from, DiskIs disk) {
    request.ifPresent(pending -> pending.readiness.answered(from, disk));
  }

  void tick(long time, Ballot leader, Outbox out) {
    now = time;
    request.ifPresent(pending -> tick(pending, leader, out));
  }

  private void tick(Request pending, Ballot leader, Outbox out) {
    if (now - pending.begunAt >= TIMEOUT_MS) {
      giveUp(pending, "no leader has confirmed the change in time");
    } else if (pending.stage != Stage.ASKING) {
      propose(pending, leader, out);
    } else if (pending.readiness.isComplete(out.self()) || now - pending.begunAt >= ASK_MS) {
      decide(pending, leader, out);
    } else if (now - pending.sentAt >= RETRY_MS) {
      ask(pending, out);
    }
  }

  // ---------------------------------------------------------------- before the change

  private void ask(Request pending, Outbox out) {
    pending.sentAt = now;
    pending.readiness.ask(out);
  }

  private void decide(Request pending, Ballot leader, Outbox out) {
    Optional<NotDone> obstacle = pending.readiness.obstacle(out.self(), applied);
    if (obstacle.isPresent()) {
      end(pending, obstacle.get());
      return;
    }
    pending.next = pending.readiness.withDisks();
    pending.stage = Stage.ALLOWED;
    pending.sentAt = now - RETRY_MS;
    propose(pending, leader, out);
  }

  private void propose(Request pending, Ballot leader, Outbox out) {
    boolean isDue = pending.stage != Stage.CHOSEN && now - pending.sentAt >= RETRY_MS;
    if (isDue && !leader.equals(Ballot.NONE)) {
      pending.sentAt = now;
      pending.stage = Stage.SENT;
      out.send(leader.replica(), new Message.Change(pending.next.encode()));
    }
  }

  // ---------------------------------------------------------------- after it

  /** Called after this replica has applied the slot. */
  void applied(long slot) {
    applied = Math.max(applied, slot);
    if (request.isPresent()) {
      followLog(request.get());
    }
  }

  private void followLog(Request pending) {
    Epoch epoch = view.epoch();
    int number = pending.next.number();
    if (pending.stage == Stage.SENT && epoch.equals(pending.next.after(epoch.first() - 1))) {
      pending.stage = Stage.CHOSEN;
      pending.next = epoch;
    }
    if (pending.stage == Stage.CHOSEN) {
      if (applied >= pending.next.first()) {
        end(pending, new Done(number));
      }
    } else if (pending.stage == Stage.SENT && epoch.number() > number) {
      // A snapshot or a burst of slots skipped the requested epoch, so its members are unknown
      // here.
      end(pending, new Unknown(number, "the members have changed more than once: look at them"));
    } else if (epoch.number() >= number) {
      end(
          pending,
          new NotDone(Cause.CONFLICT, "another change came first: look at the members again"));
    }
  }

  void stop() {
    request.ifPresent(pending -> giveUp(pending, "this replica is stopping"));
  }

  private void giveUp(Request pending, String why) {
    end(
        pending,
        switch (pending.stage) {
          case ASKING, ALLOWED -> new NotDone(Cause.UNAVAILABLE, why + ". Nothing was changed");
          case SENT, CHOSEN ->
              new Unknown(
                  pending.next.number(),
                  why + ". The change may still come: erase nothing, and look at the members");
        });
  }

  private void end(Request pending, ChangeOutcome outcome) {
    request = Optional.empty();
    pending.then.accept(outcome);
  }
}
