package synod.tools.console;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import synod.fixtures.RespServer;
import synod.tools.console.remote.Address;

/** A server with the replies of a test. Answers pings itself. */
public final class FakeReplica implements Closeable {
  private static final List<String> PING = List.of("PING");
  private static final List<String> MEMBERS = List.of("SYNOD", "MEMBERS");

  private final List<List<String>> requests = Collections.synchronizedList(new ArrayList<>());
  private final RespServer server;
  private volatile boolean isEnding;

  /** {@code answers}: returns the reply to a request; an empty one closes the connection. */
  public FakeReplica(Function<List<String>, String> answers) throws IOException {
    server =
        new RespServer(arguments -> {
          requests.add(arguments);
          if (isEnding) {
            return "";
          }
          return arguments.equals(PING) ? "+PONG\r\n" : answers.apply(arguments);
        });
  }

  /** A reply that is an array of strings. */
  public static String items(String... texts) {
    return items(List.of(texts));
  }

  public static String items(List<String> texts) {
    return "*"
        + texts.size()
        + "\r\n"
        + String.join("", texts.stream().map(FakeReplica::bulk).toList());
  }

  public static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  /** An address at which no server listens. */
  public static Address closed(int id) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new Address(id, server.getInetAddress().getHostAddress(), server.getLocalPort());
    }
  }

  /** From now on it accepts connections, and closes them without a reply. */
  public void beginToEnd() {
    isEnding = true;
  }

  public Address address(int id) {
    InetSocketAddress address = server.address();
    return new Address(id, address.getAddress().getHostAddress(), address.getPort());
  }

  /** All requests but the pings and the questions for members and levels of the console itself. */
  public List<List<String>> requests() {
    synchronized (requests) {
      return requests.stream()
          .filter(arguments -> !arguments.equals(PING) && !arguments.equals(MEMBERS))
          .filter(arguments -> !arguments.equals(List.of("SYNOD", "UPGRADE")))
          .toList();
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
