package synod.replica.hosting;

import java.util.Collections;
import java.util.Iterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.gateway.Gateway;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.RoleInput;

/**
 * Passes inputs to the gateway. It gathers client requests until a flush that it sends to its own
 * mailbox. Under load, one message to the leader therefore carries many commands, while a single
 * command leaves at once.
 *
 * <p>No host may restart it, since only the gateway knows its pending commands.
 */
public final class HostedGateway implements Hosted<Message.ToGateway> {
  private static final Logger LOG = LoggerFactory.getLogger(HostedGateway.class);

  private final Gateway gateway;
  private final AnswerBacklog backlog;
  private final Outbox outbox;
  private final RoleContext shared;
  private boolean flushing;

  /** The client requests of the current message that have not been passed to the gateway yet. */
  private Iterator<ControlMessage.ClientRequest> arrived = Collections.emptyIterator();

  public HostedGateway(Gateway gateway, AnswerBacklog backlog, RoleContext shared) {
    this.gateway = gateway;
    this.backlog = backlog;
    this.shared = shared;
    this.outbox = Outbox.speaking(shared.owner());
  }

  @Override
  public void handle(RoleInput<Message.ToGateway> input, Mailbox<Message.ToGateway> self) {
    switch (input) {
      case ControlMessage.Requests requests -> {
        arrived = requests.gathered().take().iterator();
        while (arrived.hasNext()) {
          accept(arrived.next());
        }
        arrived = Collections.emptyIterator();
        flushSoon(self);
      }
      case ControlMessage.ChangeMembers change ->
          gateway.change(change.wanted(), change.needed(), change.then(), outbox);
      case ControlMessage.GiveUp _ -> gateway.giveUpAll();
      case ControlMessage.Flush<?> _ -> {
        flushing = false;
        gateway.flush(outbox);
      }
      case ControlMessage.Tick<?> _ -> {
        backlog.reset();
        gateway.tick(shared.clock().getAsLong(), outbox);
      }
      case ControlMessage.Start<?> _ -> gateway.start(shared.clock().getAsLong(), outbox);
      case Envelope<Message.ToGateway> envelope -> receive(envelope);
      case ControlMessage.Traced<Message.ToGateway> traced -> {
        shared.observers().trace().received(traced);
        receive(traced.envelope());
      }
      default -> {}
    }
    outbox.release();
  }

  /** Stops the gateway, and gives each pending request an outcome. No input may follow. */
  public void stop() {
    gateway.stop();
    arrived.forEachRemaining(GatheredRequests::refuse);
  }

  private void accept(ControlMessage.ClientRequest request) {
    if (request instanceof ControlMessage.Write write) {
      gateway.write(write.command(), write.piggybacked(), write.then());
    } else if (request instanceof ControlMessage.Read read) {
      gateway.read(read.then());
    } else if (request instanceof ControlMessage.ReadAfterSlot read) {
      gateway.readAfterSlot(read.then());
    }
  }

  private void receive(Envelope<Message.ToGateway> envelope) {
    Message message = ((Envelope<?>) envelope).message();
    if (message instanceof Message.ToGateway && shared.filter().admits(envelope)) {
      if (message instanceof Message.Applied applied) {
        backlog.taken(applied.results());
      }
      gateway.receive(envelope, outbox);
    } else {
      LOG.warn("dropped {}: not for the gateway here", envelope);
    }
  }

  private void flushSoon(Mailbox<Message.ToGateway> self) {
    if (!flushing) {
      flushing = true;
      self.tell(new ControlMessage.Flush<>());
    }
  }
}
