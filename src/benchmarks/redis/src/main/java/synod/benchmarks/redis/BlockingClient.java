package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import javax.net.SocketFactory;
import redis.clients.jedis.Connection;

/** A blocking connection that sends any command. An error reply is an exception. */
public final class BlockingClient implements AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;

  private final Connection connection;
  private int unanswered;

  BlockingClient(String host, int port, SocketFactory sockets) throws IOException {
    Socket socket = sockets.createSocket(host, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MS);
    connection = new Connection(() -> socket);
  }

  /** Adds a command to the pipeline. */
  void send(String... command) {
    connection.sendCommand(
        () -> command[0].getBytes(UTF_8), Arrays.copyOfRange(command, 1, command.length));
    unanswered++;
  }

  /** Sends the pipeline, and waits for all its replies. */
  List<Object> receive() {
    List<Object> replies = connection.getMany(unanswered);
    unanswered = 0;
    for (Object reply : replies) {
      if (reply instanceof RuntimeException error) {
        throw error;
      }
    }
    return replies;
  }

  /** Sends the commands at once, and returns the last reply. */
  public String pipeline(List<List<String>> commands) {
    commands.forEach(command -> send(command.toArray(String[]::new)));
    return text(receive().get(commands.size() - 1));
  }

  String call(String... command) {
    send(command);
    return text(receive().get(0));
  }

  /** For a command that answers with an array. */
  List<String> callForList(String... command) {
    send(command);
    return ((List<?>) receive().get(0)).stream().map(BlockingClient::text).toList();
  }

  private static String text(Object reply) {
    return reply instanceof byte[] text ? new String(text, UTF_8) : String.valueOf(reply);
  }

  @Override
  public void close() {
    connection.close();
  }
}
