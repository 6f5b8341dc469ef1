package synod.replica.hosting;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.paxos.Message;
import synod.paxos.RoleInput;
import synod.transport.EventLoop;

/**
 * Hosts the roles and the gateway as tasks of the event loop, without Akka. The acceptor runs there
 * too, so this suits only a journal in memory.
 */
public final class LoopRoles {
  private static final Logger LOG = LoggerFactory.getLogger(LoopRoles.class);

  private final EventLoop loop;
  private final HostedGateway gateway;
  private final Roles roles;
  private boolean hasStopped;

  public LoopRoles(HostedRoles hosted, EventLoop loop) {
    this.loop = loop;
    this.gateway = hosted.gateway();
    this.roles =
        new Roles(
            new Restarting<>(hosted.proposer()),
            new Restarting<>(hosted.acceptor()),
            new Restarting<>(hosted.learner()),
            new Restarting<>(hosted.elector()),
            this::tellGateway);
  }

  public Roles roles() {
    return roles;
  }

  /**
   * Stops the roles. Each pending or later request gets an outcome. Only a task of the loop may
   * call it.
   */
  public void stop() {
    hasStopped = true;
    gateway.stop();
  }

  private void tellGateway(RoleInput<Message.ToGateway> input) {
    loop.post(() -> {
      if (!hasStopped) {
        gateway.handle(input, roles.gateway());
      } else if (input instanceof ControlMessage.Requests requests) {
        requests.gathered().refuseAll();
      }
    });
  }

  private final class Restarting<M extends Message> implements Mailbox<M> {
    private final HostedRole<M> role;

    Restarting(HostedRole<M> role) {
      this.role = role;
    }

    @Override
    public void tell(RoleInput<M> input) {
      loop.post(() -> handle(input));
    }

    private void handle(RoleInput<M> input) {
      try {
        if (!hasStopped) {
          role.handle(input, this);
        }
      } catch (CrashedOnPurpose crash) {
        role.restart(this);
      } catch (RuntimeException fault) {
        LOG.error("the {} starts again", role.name(), fault);
        role.restart(this);
      }
    }
  }
}
