package synod.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Sends invalid bytes to the port of Akka remoting. The test leaves out frames with a negative
 * length or one near 2^31: they keep a thread of Artery busy for ever (Akka 2.8.5). With TLS no
 * stranger's byte gets that far: see {@code GuardedPortsTest}.
 */
class StrangeBytesTest {
  /** The first bytes of a connection of Artery. The number of the stream follows. */
  private static final byte[] MAGIC = "AKKA".getBytes(US_ASCII);

  private static final int STREAMS = 3;
  private static final int MUCH = 100_000;

  private final SplittableRandom random = new SplittableRandom(1);
  private final TestCluster cluster =
      TestCluster.of(3, "gateway { retry = 100 ms, command-timeout = 60 s }");

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void strangeBytesDoNotDisturbTheReplicas() throws IOException {
    CountingClients clients = CountingClients.start(cluster, cluster.alive(), "strange");
    clients.awaitProgress(1);

    for (int id : cluster.alive()) {
      send(id, noise(MUCH));
      send(id, "GET / HTTP/1.1\r\nHost: synod\r\n\r\n".getBytes(US_ASCII));
      for (int stream = 1; stream <= STREAMS; stream++) {
        send(id, stream(stream, frame(1_000, noise(1_000))));
        send(id, stream(stream, frame(2 * MUCH, noise(MUCH))));
      }
    }

    clients.awaitProgress(5);
    clients.end();
  }

  private byte[] noise(int length) {
    byte[] noise = new byte[length];
    random.nextBytes(noise);
    return noise;
  }

  private static byte[] stream(int number, byte[] frame) {
    return concat(concat(MAGIC, new byte[] {(byte) number}), frame);
  }

  /** A frame with this length in its header, little-endian, whatever its content is. */
  private static byte[] frame(int length, byte[] content) {
    byte[] header = {
      (byte) length, (byte) (length >>> 8), (byte) (length >>> 16), (byte) (length >>> 24)
    };
    return concat(header, content);
  }

  private static byte[] concat(byte[] a, byte[] b) {
    byte[] both = new byte[a.length + b.length];
    System.arraycopy(a, 0, both, 0, a.length);
    System.arraycopy(b, 0, both, a.length, b.length);
    return both;
  }

  /** The other end may close the connection before all is sent. */
  private void send(int id, byte[] bytes) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.arteryPort(id))) {
      OutputStream out = socket.getOutputStream();
      out.write(bytes);
      out.flush();
    } catch (SocketException closed) {
      // Expected.
    }
  }
}
