package synod.benchmarks.links;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import synod.links.LinkQuality;
import synod.links.Network;
import synod.links.Stopwatch;

/** One plain TCP connection that sends as fast as it can. */
final class TcpStream {
  private static final int CHUNK_BYTES = 1 << 20;
  private static final Duration SLOW_START = Duration.ofSeconds(3);
  private static final Duration MEASURED = Duration.ofSeconds(3);

  private TcpStream() {}

  /** The bytes per second after the slow start, between two new hosts. */
  static double rateOn(LinkQuality line, Path directory) throws Exception {
    try (Network network = new Network(directory, 2)) {
      network.everywhere(line);
      InetAddress receiver = InetAddress.getByName(network.address(2));
      try (ServerSocket listener = network.at(2, () -> new ServerSocket(0, 1, receiver));
          Socket out = network.at(1, () -> new Socket(receiver, listener.getLocalPort()));
          Socket in = listener.accept()) {
        new Thread(() -> sendUntilClosed(out)).start();
        receive(in.getInputStream(), SLOW_START);
        return receive(in.getInputStream(), MEASURED);
      }
    }
  }

  private static void sendUntilClosed(Socket socket) {
    byte[] chunk = new byte[CHUNK_BYTES];
    try (OutputStream out = socket.getOutputStream()) {
      while (true) {
        out.write(chunk);
      }
    } catch (IOException closed) {
      // The measurement is over.
    }
  }

  private static double receive(InputStream in, Duration time) throws IOException {
    byte[] chunk = new byte[CHUNK_BYTES];
    long bytes = 0;
    Stopwatch clock = new Stopwatch();
    while (!clock.hasReached(time)) {
      int size = in.read(chunk);
      if (size < 0) {
        throw new IOException("the stream has ended");
      }
      bytes += size;
    }
    return bytes / clock.seconds();
  }
}
