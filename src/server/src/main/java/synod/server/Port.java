package synod.server;

import java.util.Optional;
import synod.server.call.Client;
import synod.server.net.ConnectionHandler;

/** What a {@link Server} needs in order to take connections at one port. */
interface Port {
  /** What each connection gets. */
  ConnectionHandler.Shared shared();

  /** The error for a client that may not connect without TLS. */
  default Optional<String> refusal(Client client) {
    return Optional.empty();
  }

  /** A client has connected. */
  default void begin(Client client) {}
}
