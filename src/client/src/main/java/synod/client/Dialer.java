package synod.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Opens sockets to replicas. A name can have several addresses, and each attempt begins at the one
 * after the last. So the client also gets past a replica that accepts connections but is frozen.
 */
final class Dialer {
  private static final int CONNECT_MS = 1000;

  private final Access access;
  private final Resolver resolver;

  /** The IP address that was last tried for each {@code host:port}. */
  private final Map<String, InetAddress> lastTried = new ConcurrentHashMap<>();

  /** Looks up a name. */
  interface Resolver {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  /** Makes the sockets of an attempt, so that its owner can close them at any time. */
  interface Sockets {
    Socket next() throws IOException;
  }

  Dialer(Access access, Resolver resolver) {
    this.access = access;
    this.resolver = resolver;
  }

  /** Connects to {@code host:port}, encrypts and logs in. */
  Socket dial(String address, Sockets sockets) throws IOException {
    Endpoint endpoint = Endpoint.parse(address);
    List<InetAddress> candidates = new ArrayList<>(List.of(lookUp(endpoint.host())));
    Collections.rotate(candidates, -1 - candidates.indexOf(lastTried.get(address)));
    IOException failure = new UnknownHostException("the name has no address");
    for (InetAddress candidate : candidates) {
      Socket socket = sockets.next();
      lastTried.put(address, candidate);
      try {
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(candidate, endpoint.port()), CONNECT_MS);
      } catch (IOException e) {
        socket.close();
        failure = failure instanceof ConnectException ? failure : e;
        continue;
      }
      return access.admit(socket, endpoint.host());
    }
    throw failure;
  }

  private InetAddress[] lookUp(String host) throws UnknownHostException {
    try {
      return resolver.addressesOf(host);
    } catch (UnknownHostException e) {
      throw new UnknownHostException("there is no host of this name");
    }
  }
}
