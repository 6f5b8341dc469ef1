package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.client.resp.RespWriter;

final class RespSocketTest {
  private static final int PATIENCE_MS = 60_000;

  /** The server answers the long request before it reads it, as it does above its limit. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aShortRequestNeitherWaitsForALongOneNorOvertakesIt() throws IOException {
    List<byte[]> longOne = PendingRequest.arguments("SET", "k", new byte[16 << 20]);
    List<byte[]> shortOne = PendingRequest.arguments("PING");
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    List.of(shortOne, longOne, shortOne).forEach(request -> RespWriter.write(request, expected));

    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RespSocket client =
            new RespSocket(
                (InetSocketAddress) port.getLocalSocketAddress(), Access.OPEN, PATIENCE_MS);
        Socket server = port.accept()) {
      server.getOutputStream().write(":1\r\n:2\r\n".getBytes(UTF_8));
      client.sendAlone(shortOne);
      assertEquals(1L, client.read(PATIENCE_MS));
      client.sendAlone(longOne);
      assertEquals(2L, client.read(PATIENCE_MS));

      client.sendAlone(shortOne);

      assertArrayEquals(
          expected.toByteArray(), server.getInputStream().readNBytes(expected.size()));
    }
  }
}
