package synod.replica.hosting;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.RoleInput;
import synod.replica.remote.Sealed;

/**
 * Passes inputs to a role, and releases its outbox. If the outbox has unsynced writes, it first
 * sends a flush to its own mailbox, so that one sync covers all inputs that are there by then.
 *
 * <p>A crash loses the current input and the contents of the outbox. The host then calls {@link
 * #restart}, which builds the role again from durable state. The mailbox survives.
 *
 * @param <M> the messages of the role
 */
public final class HostedRole<M extends Message> implements Hosted<M> {
  private static final Logger LOG = LoggerFactory.getLogger(HostedRole.class);

  private final RoleName name;
  private final Class<M> messages;
  private final Supplier<Role<M>> maker;
  private final RoleContext shared;
  private final RoleContext.Filter filter;
  private final RoleContext.Observers observers;
  private @Nullable Incarnation current;
  private int starts;

  /** {@code maker} builds the role from durable state. */
  public HostedRole(RoleName name, Class<M> messages, Supplier<Role<M>> maker, RoleContext shared) {
    this.name = name;
    this.messages = messages;
    this.maker = maker;
    this.shared = shared;
    this.filter = shared.filter();
    this.observers = shared.observers();
  }

  public RoleName name() {
    return name;
  }

  /**
   * Starts or rebuilds the role, or passes the input to it. Drops all inputs before {@link
   * ControlMessage.Start}: the other roles may not exist yet.
   */
  @Override
  public void handle(RoleInput<M> input, Mailbox<M> self) {
    if (current == null) {
      if (input instanceof ControlMessage.Start) {
        start(self);
      }
    } else if (input instanceof ControlMessage.Rebuild) {
      build(self);
    } else {
      try {
        current.handle(input);
      } catch (Exception e) {
        emit(new Event.RoleCrashed(name.toString(), String.valueOf(e)));
        throw e;
      }
    }
  }

  /** Builds the role again after a crash. Does nothing if it has never started. */
  public void restart(Mailbox<M> self) {
    if (starts > 0) {
      start(self);
    }
  }

  private void start(Mailbox<M> self) {
    emit(new Event.RoleStarted(name.toString(), starts++));
    build(self);
  }

  private void build(Mailbox<M> self) {
    Outbox outbox =
        name.writes() ? Outbox.writing(shared.owner()) : Outbox.speaking(shared.owner());
    Role<M> role = maker.get();
    role.start(now(), outbox);
    current = new Incarnation(role, outbox, self);
    current.release();
  }

  private long now() {
    return shared.clock().getAsLong();
  }

  private void emit(Event event) {
    shared.owner().events().accept(event);
  }

  /** One instance of the role with its outbox. A crash or a membership change replaces it. */
  private final class Incarnation {
    private final Role<M> role;
    private final Outbox outbox;
    private final Mailbox<M> self;
    private boolean flushing;

    Incarnation(Role<M> role, Outbox outbox, Mailbox<M> self) {
      this.role = role;
      this.outbox = outbox;
      this.self = self;
    }

    void handle(RoleInput<M> input) {
      switch (input) {
        case Envelope<M> envelope -> receiveUntraced(envelope, Bytes.EMPTY);
        case Sealed<M> sealed when name == RoleName.ELECTOR ->
            receiveUntraced(sealed.envelope(), sealed.seal());
        case ControlMessage.Traced<M> traced -> {
          observers.trace().received(traced);
          receive(traced.envelope());
        }
        case ControlMessage.Tick<?> _ -> {
          role.tick(now(), outbox);
          release();
        }
        case ControlMessage.Flush<?> _ -> flush();
        case ControlMessage.Synced<M> synced -> synced(synced);
        case ControlMessage.Crash<M> crash -> throw new CrashedOnPurpose(crash.why());
        default -> {}
      }
    }

    private void receiveUntraced(Envelope<M> envelope, Bytes seal) {
      boolean isForged = name == RoleName.ELECTOR && filter.isForged(envelope, seal);
      if (!isForged && !filter.ignores(envelope)) {
        observers.trace().receivedByAkka(envelope);
        receive(envelope);
      }
    }

    private void receive(Envelope<M> envelope) {
      Message message = envelope.message();
      if (messages.isInstance(message) && filter.admits(envelope)) {
        if (Message.isOfRing(message)) {
          // A message from Akka remoting does not wake the IdleTicker. Update the role's time
          // first, or the next hop would time out at once.
          role.tick(now(), outbox);
        }
        role.receive(envelope, outbox);
        release();
      } else {
        LOG.warn("dropped {}: not for the {} here", envelope, name);
      }
    }

    /** Releases the outbox, now or after a sync. */
    void release() {
      if (!outbox.needsSync()) {
        outbox.release();
      } else if (!flushing) {
        flushing = true;
        self.tell(new ControlMessage.Flush<>());
      }
    }

    /**
     * Syncs the outbox: on this thread for the acceptor, and in the background for the other roles,
     * which share a thread with the sockets.
     */
    private void flush() {
      if (name == RoleName.ACCEPTOR) {
        flushing = false;
        syncAndRelease();
      } else {
        syncInBackground();
      }
    }

    /**
     * Syncs on this thread, and then sends. If the sync fails, the disk listener is not told that
     * it ended.
     */
    private void syncAndRelease() {
      observers.disk().begins(name);
      if (outbox.needsSync()) {
        long began = observers.clock().now();
        outbox.sync();
        reportSync(began);
      }
      outbox.release();
      observers.disk().ends(name);
    }

    private void syncInBackground() {
      long began = observers.clock().now();
      outbox.syncInBackground(writes -> {
        reportSync(began);
        self.tell(new ControlMessage.Synced<>(outbox, writes));
      });
    }

    private void reportSync(long began) {
      long nanos = observers.clock().now() - began;
      observers.disk().synced(name, nanos);
      observers.trace().synced(name, nanos);
    }

    private void synced(ControlMessage.Synced<M> synced) {
      boolean beforeTheCrash = synced.outbox() != outbox;
      if (!beforeTheCrash) {
        flushing = false;
        outbox.synced(synced.writes());
        release();
      }
    }
  }
}
