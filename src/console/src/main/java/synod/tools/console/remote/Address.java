package synod.tools.console.remote;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import synod.client.Access;
import synod.client.Endpoint;
import synod.config.HostAddress;
import synod.tools.console.shell.ConsoleCommand;

/** The address of a replica's client port, and what a client needs there. */
public record Address(int id, String host, int port, Access access) {
  /** The id at an address that the user has given, until the replica there has told its own. */
  public static final int NO_ID = 0;

  private static final int NO_ROUTE = 0;

  public Address(int id, String host, int port) {
    this(id, host, port, Access.OPEN);
  }

  /** Reads an address or a URL that the user has typed. */
  public static Endpoint endpoint(String text) throws ConsoleCommand.Failed {
    try {
      return Endpoint.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()));
    }
  }

  /** The addresses that the user has given. Their logins and their TLS hold for all replicas. */
  public static List<Address> of(List<Endpoint> given, Access otherwise) {
    Access access = Endpoint.access(given, otherwise);
    return given.stream().map(at -> new Address(NO_ID, at.host(), at.port(), access)).toList();
  }

  /** Of those replicas to which this console has a route. */
  public static List<InetSocketAddress> sockets(List<Address> replicas) {
    return replicas.stream()
        .filter(Address::hasRoute)
        .map(replica -> new InetSocketAddress(replica.host, replica.port))
        .toList();
  }

  Address withId(int other) {
    return new Address(other, host, port, access);
  }

  Address withoutRoute() {
    return new Address(id, host, NO_ROUTE, access);
  }

  /** False for a member that this console reaches at none of its addresses. */
  public boolean hasRoute() {
    return port != NO_ROUTE;
  }

  /** Does not resolve names but localhost. */
  boolean isSamePlace(Address other) {
    return port == other.port && plainHost().equalsIgnoreCase(other.plainHost());
  }

  private String plainHost() {
    return host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host;
  }

  public boolean isOnThisMachine() {
    try {
      // Linux answers at all of 127.0.0.0/8, and its interface has only 127.0.0.1.
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    String place = hasRoute() ? HostAddress.inUri(host) + ":" + port : host;
    return id == NO_ID ? place : "replica " + id + " (" + place + ")";
  }
}
