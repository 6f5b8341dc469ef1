package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.client.core.Connection;
import synod.client.core.Request;
import synod.client.resp.RespWriter;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RespSocketTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
  private final RespSocket client = new RespSocket(task -> new Thread(task).start(), new Events());

  private final class Events implements Connection.Listener {
    @Override
    public void opened() {
      events.add("opened");
    }

    @Override
    public void receiving() {
      events.add("receiving");
    }

    @Override
    public void received(Object value) {
      events.add(value);
    }

    @Override
    public void failed(Connection.Fault fault, String reason) {
      events.add(fault);
    }
  }

  @AfterEach
  void close() {
    client.close();
  }

  private Socket connect() throws IOException, InterruptedException {
    try (ServerSocket port = new ServerSocket(0, 1, LOOPBACK)) {
      Dialer dialer = new Dialer(Access.OPEN, host -> new InetAddress[] {LOOPBACK});
      new Thread(() -> client.run(dialer, "store:" + port.getLocalPort())).start();
      assertEquals("opened", events.take());
      return port.accept();
    }
  }

  /** The server answers the long request before it reads it, as it does above its limit. */
  @Test
  void aShortRequestNeitherWaitsForALongOneNorOvertakesIt() throws Exception {
    List<byte[]> longOne = Request.words("SET", "k", new byte[16 << 20]);
    List<byte[]> shortOne = Request.words("PING");
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    List.of(shortOne, longOne, shortOne).forEach(request -> RespWriter.write(request, expected));

    try (Socket server = connect()) {
      server.getOutputStream().write(":1\r\n:2\r\n".getBytes(UTF_8));
      client.send(shortOne, true);
      assertEquals(1L, events.take());
      client.send(longOne, true);
      assertEquals(2L, events.take());

      client.send(shortOne, true);

      assertArrayEquals(
          expected.toByteArray(), server.getInputStream().readNBytes(expected.size()));
    }
  }

  @Test
  void reportsTheProgressOfALongValueAndItsEarlyEnd() throws Exception {
    try (Socket server = connect()) {
      server.getOutputStream().write(("$900000\r\n" + "x".repeat(70_000)).getBytes(UTF_8));
      assertEquals("receiving", events.take());
    }
    assertEquals(Connection.Fault.BROKEN, events.take());
  }
}
