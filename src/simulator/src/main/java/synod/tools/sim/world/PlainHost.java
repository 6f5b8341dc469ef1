package synod.tools.sim.world;

import java.util.Optional;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.tools.sim.world.SimulatedHost.HostedRole;

/**
 * Runs a role as production's actor does, but without Akka. The acceptor waits for each sync. The
 * other roles go on while another thread syncs, and are told a little later that it has.
 */
public final class PlainHost<M extends Message> implements SimulatedHost {
  private final HostedRole<M> hosted;
  private Optional<Incarnation<M>> current = Optional.empty();
  private int restarts;

  private static final class Incarnation<M extends Message> {
    private final Role<M> role;
    private final Outbox outbox;
    private boolean syncing;

    Incarnation(Role<M> role, Outbox outbox) {
      this.role = role;
      this.outbox = outbox;
    }

    void releaseUnlessUnsynced() {
      if (!outbox.needsSync()) {
        outbox.release();
      }
    }
  }

  public PlainHost(HostedRole<M> hosted) {
    this.hosted = hosted;
  }

  @Override
  public void start() {
    guarded(this::startIncarnation);
  }

  private void startIncarnation() {
    emit(new Event.RoleStarted(hosted.name().toString(), restarts++));
    Outbox outbox =
        hosted.name().writes() ? Outbox.writing(hosted.owner()) : Outbox.speaking(hosted.owner());
    Incarnation<M> next = new Incarnation<>(hosted.maker().get(), outbox);
    current = Optional.of(next);
    next.role.start(hosted.clock().getAsLong(), outbox);
    next.releaseUnlessUnsynced();
  }

  @Override
  public void receive(Envelope<?> envelope) {
    M message = hosted.messages().cast(envelope.message());
    Envelope<M> typed = new Envelope<>(envelope.from(), envelope.to(), message);
    step(incarnation -> incarnation.role.receive(typed, incarnation.outbox));
  }

  @Override
  public void tick() {
    step(incarnation -> incarnation.role.tick(hosted.clock().getAsLong(), incarnation.outbox));
  }

  private void step(Consumer<Incarnation<M>> action) {
    guarded(
        () -> {
          Incarnation<M> incarnation = current.orElseThrow();
          action.accept(incarnation);
          incarnation.releaseUnlessUnsynced();
        });
  }

  @Override
  public boolean waitsForDisk() {
    return current.filter(one -> one.outbox.needsSync() && !one.syncing).isPresent();
  }

  @Override
  public void flush() {
    Incarnation<M> incarnation = current.orElseThrow();
    if (hosted.name() == RoleName.ACCEPTOR) {
      guarded(incarnation.outbox::release);
    } else {
      incarnation.syncing = true;
      guarded(
          () ->
              incarnation.outbox.syncBehind(
                  writes -> hosted.post().accept(() -> synced(incarnation, writes))));
    }
  }

  /** The sync of an earlier incarnation means nothing to this one. */
  private void synced(Incarnation<M> incarnation, long writes) {
    if (current.equals(Optional.of(incarnation))) {
      incarnation.syncing = false;
      incarnation.outbox.synced(writes);
      incarnation.releaseUnlessUnsynced();
    }
  }

  /** A crash restarts the role. A failure of the disk ends the process. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (SimulatedRoles.RoleCrash crash) {
      crash();
    } catch (StoreException e) {
      emitCrash();
      throw e;
    }
  }

  @Override
  public void crash() {
    emitCrash();
    start();
  }

  private void emitCrash() {
    emit(new Event.RoleCrashed(hosted.name().toString(), "on purpose"));
  }

  private void emit(Event event) {
    hosted.owner().events().accept(event);
  }
}
