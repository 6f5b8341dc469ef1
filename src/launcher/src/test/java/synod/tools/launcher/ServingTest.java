package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServingTest {
  /** The last four rows are replicas of version 0.1.0, which refuse the first question. */
  @ParameterizedTest
  @CsvSource({
    "+OK, -ERR, SERVES",
    "-NOTMEMBER in any words, +OK, LEARNS",
    "-DIVERGED in any words, +OK, DIVERGED",
    "-BUSY in any words, +OK, NONE",
    "-ERR syntax error, +OK, SERVES",
    "-NOAUTH Authentication required., +OK, SERVES",
    "-ERR syntax error, -BUSY no leader is known, NONE",
    "-ERR syntax error,"
        + " -BUSY this replica is no member of the cluster and only learns: ask another one, LEARNS"
  })
  void decidesByTheCode(String withWhy, String plain, Serving.Answer expected) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket port = new ServerSocket(0, 1, loopback)) {
      new Thread(() -> answer(port, withWhy, plain)).start();

      assertEquals(expected, Serving.ask(loopback.getHostAddress(), port.getLocalPort()));
    }
  }

  private static void answer(ServerSocket port, String withWhy, String plain) {
    while (!port.isClosed()) {
      try (Socket socket = port.accept()) {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        String reply = "SYNOD READY WHY".equals(in.readLine()) ? withWhy : plain;
        socket.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
      } catch (IOException closed) {
        return;
      }
    }
  }
}
