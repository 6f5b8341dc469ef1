package synod.replica.remote;

import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.Identify;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.io.TcpMessage;
import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * Closes the TCP connections of Akka remoting. Artery has no command for this, but each connection
 * is an actor of Akka IO. They do not tell their peers, so all are closed. Elections allow for lost
 * messages.
 *
 * <p>Artery never writes to an incoming connection, and sets no keep-alive. So that end stays open
 * for ever if a firewall resets only the other one. This actor counts the connections, and closes
 * them when they outnumber what the peers need.
 */
public final class ArteryConnections {
  public static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

  /**
   * The connections that a peer needs: one for control messages and one for the others, in each
   * direction.
   */
  private static final int PER_PEER = 4;

  private static final Object COUNT = "count";

  private final ActorContext<Object> context;
  private final IntSupplier peers;
  private int counted;

  /**
   * The number of connections that came back after all were closed. They are tolerated because they
   * are in use, such as by a replica that waits to join.
   */
  private int returned;

  private boolean hasJustClosed;

  private ArteryConnections(ActorContext<Object> context, IntSupplier peers) {
    this.context = context;
    this.peers = peers;
  }

  public static void closeAll(ActorSystem<?> system) {
    all(system).tell(TcpMessage.abort(), ActorRef.noSender());
  }

  private static ActorSelection all(ActorSystem<?> system) {
    return system.classicSystem().actorSelection("/system/IO-TCP/selectors/*/*");
  }

  public static Behavior<Object> closingSurplus(IntSupplier peers, Duration interval) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          timers.startTimerWithFixedDelay(COUNT, interval);
          return Behaviors.receiveMessage(new ArteryConnections(context, peers)::receive);
        }));
  }

  private Behavior<Object> receive(Object message) {
    if (message instanceof ActorIdentity identity) {
      counted += identity.getActorRef().isPresent() ? 1 : 0;
    } else if (counted == 0) {
      all(context.getSystem()).tell(new Identify(COUNT), Adapter.toClassic(context.getSelf()));
    } else {
      int listener = 1;
      judge(counted - listener);
      counted = 0;
    }
    return Behaviors.same();
  }

  private void judge(int connections) {
    returned =
        hasJustClosed
            ? Math.min(connections, 2 * PER_PEER * (peers.getAsInt() + 1))
            : Math.min(returned, connections);
    hasJustClosed = connections > Math.max(returned, PER_PEER * peers.getAsInt());
    if (hasJustClosed) {
      context
          .getLog()
          .info("renews the {} connections of artery-port, since some are unused", connections);
      closeAll(context.getSystem());
    }
  }
}
