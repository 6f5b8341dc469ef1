package synod.replica.actors;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import synod.base.StoreException;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.RoleInput;

/**
 * The actor that hosts a role. It contains no protocol logic: it passes inputs to the role and
 * releases the outbox. If the outbox has unsynced writes, the actor first sends a flush to itself,
 * so that one sync covers all inputs that are in the mailbox by then.
 *
 * <p>A crash loses the current message and the contents of the outbox. Supervision then builds the
 * role again from durable state; the actor reference and the mailbox survive.
 */
public final class RoleActor {
  private RoleActor() {}

  /** Restarts the role after an exception, within a limit, but never after one of the store. */
  public static <M extends Message> Behavior<RoleInput<M>> supervised(
      Host<M> host, Settings.Supervision limit) {
    Behavior<RoleInput<M>> stopsOnStoreFailure =
        Behaviors.supervise(hosting(host))
            .onFailure(StoreException.class, SupervisorStrategy.stop());
    return Behaviors.supervise(stopsOnStoreFailure)
        .onFailure(
            Exception.class,
            SupervisorStrategy.restart().withLimit(limit.restarts(), limit.within()));
  }

  /** Why supervision has given up on the role. */
  public static String whyStopped(Throwable cause, Settings.Supervision limit) {
    boolean restarted = cause instanceof Exception && !(cause instanceof StoreException);
    return restarted
        ? "it crashed more than " + limit.describe() + ", at last by " + cause
        : String.valueOf(cause);
  }

  private static <M extends Message> Behavior<RoleInput<M>> hosting(Host<M> host) {
    return Behaviors.setup(
        context -> host.hasStarted() ? running(host, context) : waiting(host, context));
  }

  /** Drops all messages until the other actors of the replica exist. */
  private static <M extends Message> Behavior<RoleInput<M>> waiting(
      Host<M> host, ActorContext<RoleInput<M>> context) {
    return Behaviors.receiveMessage(
        input -> input instanceof ControlMessage.Start ? running(host, context) : Behaviors.same());
  }

  private static <M extends Message> Behavior<RoleInput<M>> running(
      Host<M> host, ActorContext<RoleInput<M>> context) {
    Incarnation<M> incarnation = new Incarnation<>(host, context);
    incarnation.release();
    return Behaviors.receiveMessage(
        input -> {
          if (input instanceof ControlMessage.Rebuild) {
            host.isRebuilt = true;
            return running(host, context);
          }
          incarnation.handle(input);
          return Behaviors.same();
        });
  }

  /** The role between two crashes. */
  private static final class Incarnation<M extends Message> {
    private final Host<M> host;
    private final ActorContext<RoleInput<M>> context;
    private final Outbox outbox;
    private final Role<M> role;
    private boolean flushing;

    Incarnation(Host<M> host, ActorContext<RoleInput<M>> context) {
      this.host = host;
      this.context = context;
      this.outbox = host.newOutbox();
      this.role = host.start(outbox);
    }

    void handle(RoleInput<M> input) {
      try {
        dispatch(input);
      } catch (Exception e) {
        host.crashed(e);
        throw e;
      }
    }

    private void dispatch(RoleInput<M> input) {
      if (input instanceof Envelope<M> envelope) {
        if (!host.shared.filters().ignores().test(envelope)) {
          host.trace().receivedByAkka(envelope);
          receive(envelope);
        }
      } else if (input instanceof ControlMessage.Traced<M> traced) {
        host.trace().received(traced);
        receive(traced.envelope());
      } else if (input instanceof ControlMessage.Tick) {
        role.tick(host.now(), outbox);
        release();
      } else if (input instanceof ControlMessage.Flush) {
        flush();
      } else if (input instanceof ControlMessage.Synced<M> synced) {
        synced(synced);
      } else if (input instanceof ControlMessage.Crash<M> crash) {
        throw new CrashedOnPurpose(crash.why());
      }
    }

    private void receive(Envelope<M> envelope) {
      if (host.admits(envelope)) {
        if (host.shared.filters().needsTick().test(envelope)) {
          role.tick(host.now(), outbox);
        }
        role.receive(envelope, outbox);
        release();
      } else {
        context.getLog().warn("dropped {}: not for the {} here", envelope, host.name);
      }
    }

    /** Only the acceptor may wait for the disk: the other roles share a thread with the sockets. */
    private void flush() {
      if (host.name == RoleName.ACCEPTOR) {
        flushing = false;
        host.syncAndRelease(outbox);
      } else {
        host.syncInBackground(
            outbox, writes -> context.getSelf().tell(new ControlMessage.Synced<>(outbox, writes)));
      }
    }

    private void synced(ControlMessage.Synced<M> synced) {
      boolean beforeTheCrash = synced.outbox() != outbox;
      if (!beforeTheCrash) {
        flushing = false;
        outbox.synced(synced.writes());
        release();
      }
    }

    /** Releases the outbox, now or after a sync. */
    private void release() {
      if (!outbox.needsSync()) {
        outbox.release();
      } else if (!flushing) {
        flushing = true;
        context.getSelf().tell(new ControlMessage.Flush<>());
      }
    }
  }

  /** The reason for a crash that a person or a test has asked for. */
  public static final class CrashedOnPurpose extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CrashedOnPurpose(String why) {
      super(why, null, false, false);
    }
  }

  /**
   * The part of a role's actor that survives a crash.
   *
   * @param <M> the messages of the role
   */
  public static final class Host<M extends Message> {
    private final RoleName name;
    private final Class<M> messages;
    private final Supplier<Role<M>> role;
    private final RoleContext shared;
    private final AtomicInteger starts = new AtomicInteger();

    /** Whether the role starts again because the members have changed, and not after a crash. */
    private volatile boolean isRebuilt;

    /** {@code role} builds the role from durable state. */
    public Host(RoleName name, Class<M> messages, Supplier<Role<M>> role, RoleContext shared) {
      this.name = name;
      this.messages = messages;
      this.role = role;
      this.shared = shared;
    }

    private long now() {
      return shared.clock().getAsLong();
    }

    private TraceRecorder trace() {
      return shared.observers().trace();
    }

    private boolean hasStarted() {
      return starts.get() > 0;
    }

    private Outbox newOutbox() {
      return name.writes() ? Outbox.writing(shared.owner()) : Outbox.speaking(shared.owner());
    }

    private Role<M> start(Outbox outbox) {
      if (isRebuilt) {
        isRebuilt = false;
      } else {
        int restarts = starts.getAndIncrement();
        shared.owner().events().accept(new Event.RoleStarted(name.toString(), restarts));
      }
      Role<M> started = role.get();
      started.start(now(), outbox);
      return started;
    }

    /** The disk listener hears no end if the disk fails. */
    private void syncAndRelease(Outbox outbox) {
      shared.observers().disk().begins(name);
      if (outbox.needsSync()) {
        long began = System.nanoTime();
        outbox.sync();
        synced(System.nanoTime() - began);
      }
      outbox.release();
      shared.observers().disk().ends(name);
    }

    /** {@code then} is called on another thread, with the number of writes that are durable. */
    private void syncInBackground(Outbox outbox, LongConsumer then) {
      long began = System.nanoTime();
      outbox.syncBehind(
          writes -> {
            synced(System.nanoTime() - began);
            then.accept(writes);
          });
    }

    private void synced(long nanos) {
      shared.observers().disk().synced(name, nanos);
      trace().synced(name, nanos);
    }

    private void crashed(Throwable why) {
      shared.owner().events().accept(new Event.RoleCrashed(name.toString(), String.valueOf(why)));
    }

    /** Whether this role understands the message. Anyone who can connect can send anything. */
    private boolean admits(Envelope<M> envelope) {
      return messages.isInstance(envelope.message()) && shared.filters().admits().test(envelope);
    }
  }
}
