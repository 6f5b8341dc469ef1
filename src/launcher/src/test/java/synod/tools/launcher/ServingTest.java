package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServingTest {
  @ParameterizedTest
  @CsvSource({
    "+OK, SERVES",
    "-NOTMEMBER in any words, LEARNS",
    "-DIVERGED in any words, DIVERGED",
    "-BUSY in any words, NONE",
    "-ERR syntax error, NONE"
  })
  void decidesByTheCode(String withWhy, Serving.Answer expected) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket port = new ServerSocket(0, 1, loopback)) {
      new Thread(() -> answer(port, withWhy)).start();

      assertEquals(expected, Serving.ask(loopback.getHostAddress(), port.getLocalPort()));
    }
  }

  @ParameterizedTest
  @CsvSource({"+OK,", "-BUSY in any words, BUSY in any words"})
  void quotesARefusal(String withWhy, @Nullable String expected) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket port = new ServerSocket(0, 1, loopback)) {
      new Thread(() -> answer(port, withWhy)).start();

      assertEquals(
          Optional.ofNullable(expected),
          Serving.refusal(loopback.getHostAddress(), port.getLocalPort()));
    }
  }

  private static void answer(ServerSocket port, String withWhy) {
    while (!port.isClosed()) {
      try (Socket socket = port.accept()) {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        String reply = "SYNOD READY WHY".equals(in.readLine()) ? withWhy : "-ERR";
        socket.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
      } catch (IOException closed) {
        return;
      }
    }
  }
}
