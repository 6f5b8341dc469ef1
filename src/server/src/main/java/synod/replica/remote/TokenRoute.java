package synod.replica.remote;

import synod.paxos.Envelope;
import synod.paxos.Message;

/** Tells which messages travel by Akka remoting. All others take a link. */
public final class TokenRoute {
  /**
   * The probe of the route: a ping with a time that no clock shows. The pong echoes that time,
   * which identifies it.
   */
  public static final Message.Ping PROBE = new Message.Ping(Long.MIN_VALUE);

  private TokenRoute() {}

  public static boolean carries(Envelope<?> envelope) {
    Message message = envelope.message();
    return !envelope.from().equals(envelope.to())
        && (Message.isOfRing(message) || message.equals(PROBE));
  }
}
