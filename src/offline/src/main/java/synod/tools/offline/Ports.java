package synod.tools.offline;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import synod.config.Listen;
import synod.config.Settings;
import synod.paxos.ReplicaId;

/** Finds replicas by their ports. It sends neither a password nor a certificate. */
public final class Ports implements RunningReplicas {
  private static final int TIMEOUT_MS = 2_000;
  private static final int FIRST_FREE_PORT = 1024;
  private static final int ANY_PORT = 0;

  /** Asks all at once: each machine that is down takes the whole timeout. */
  @Override
  public Map<ReplicaId, Presence> ask(Settings settings, List<ReplicaId> here) {
    Map<ReplicaId, CompletableFuture<Presence>> asked = new LinkedHashMap<>();
    for (Settings.Member member : settings.replicas()) {
      asked.put(
          member.id(),
          CompletableFuture.supplyAsync(
              () -> here.contains(member.id()) ? askHere(member.listen()) : askElsewhere(member),
              task -> new Thread(task, "ask-replica-" + member.id()).start()));
    }
    Map<ReplicaId, Presence> found = new LinkedHashMap<>();
    asked.forEach((id, answer) -> found.put(id, answer.join()));
    return found;
  }

  /** A replica that starts or ends has the port for its peers without the one for clients. */
  private static Presence askHere(Listen at) {
    Presence presence = ask(at.localClientHost(), at.clientPort());
    return presence == Presence.ABSENT && isTaken(at.host(), at.linkPort())
        ? Presence.RUNS
        : presence;
  }

  /** A replica may keep its client port from other machines, but not the port for its peers. */
  private static Presence askElsewhere(Settings.Member member) {
    Socket client;
    try {
      client = connect(member.host(), member.clientPort());
    } catch (IOException closed) {
      return staysOpen(member.host(), member.linkPort()) ? Presence.RUNS : Presence.ABSENT;
    }
    try (client) {
      return readiness(client);
    } catch (IOException e) {
      return Presence.ABSENT;
    }
  }

  private static boolean staysOpen(String host, int port) {
    try (Socket socket = connect(host, port)) {
      try {
        return socket.getInputStream().read() >= 0;
      } catch (SocketTimeoutException waitsForGreeting) {
        return true;
      }
    } catch (IOException e) {
      return false;
    }
  }

  /** The forwarded port of a stopped container takes a connection, and closes it. */
  private static Presence ask(String host, int port) {
    try (Socket socket = connect(host, port)) {
      return readiness(socket);
    } catch (IOException e) {
      return Presence.ABSENT;
    }
  }

  private static Presence readiness(Socket socket) throws IOException {
    try {
      return line(socket, "SYNOD READY").equals("+OK") ? Presence.SERVES : Presence.RUNS;
    } catch (SocketTimeoutException pausedOrWithoutQuorum) {
      return Presence.RUNS;
    }
  }

  /** The first line of the answer to a question. */
  public static String line(String host, int port, String question) throws IOException {
    try (Socket socket = connect(host, port)) {
      return line(socket, question);
    }
  }

  private static Socket connect(String host, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static String line(Socket socket, String question) throws IOException {
    socket.getOutputStream().write((question + "\r\n").getBytes(UTF_8));
    String line =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    if (line == null || line.isEmpty()) {
      throw new EOFException();
    }
    return line;
  }

  /** On another address of this machine the port may be in use: a replica listens on its host. */
  public static boolean isTaken(String host, int port) {
    return !canListen(host, port) && port >= FIRST_FREE_PORT && canListen(host, ANY_PORT);
  }

  private static boolean canListen(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
