package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static synod.fixtures.Waits.awaitUntil;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import synod.base.Level;
import synod.base.Levels;
import synod.fixtures.Release;

/** The test plays replica 2 of version 0.6.0, which refuses a greeting by sending its own. */
class OutdatedPeerTest extends NetworkFixture {
  private static final Levels OF_0_6_0 = new Levels(5, 12);

  private final Logger logger = (Logger) LoggerFactory.getLogger(PeerCompatibility.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listenToTheLog() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.setLevel(ch.qos.logback.classic.Level.WARN);
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void theLogSaysWhatToDoIfThePeerConnects() throws IOException {
    TcpNetwork one = open(1, "c", new Recorder());

    connectAndBeRefused();

    assertAdvisesOnce(one);
  }

  @Test
  void theLogSaysWhatToDoIfThePeerWasListeningBefore() throws IOException {
    try (ServerSocket port = listen()) {
      TcpNetwork one = open(1, "c", new Recorder());

      acceptAndRefuse(port);

      assertAdvisesOnce(one);
    }
  }

  @Test
  void aPeerThatStartsLaterAndRetriesCausesOneLine() throws IOException {
    TcpNetwork one = open(1, "c", new Recorder());
    try (ServerSocket port = listen()) {
      for (int attempt = 0; attempt < 2; attempt++) {
        acceptAndRefuse(port);
        connectAndBeRefused();
      }

      assertAdvisesOnce(one);
    }
  }

  private ServerSocket listen() throws IOException {
    return new ServerSocket(ports.get(1), 8, InetAddress.getLoopbackAddress());
  }

  private Greeting oldGreeting() {
    var address = PeerPort.address(ports.get(1));
    return new Greeting(new Greeting.Sender(TWO, "c", OF_0_6_0, 0, MEMBERS, address), ONE, 7);
  }

  private void connectAndBeRefused() throws IOException {
    try (RawPeer two = new RawPeer(greeting(oldGreeting()))) {
      assertEquals(ONE, Greeting.read(Unpooled.wrappedBuffer(two.readContent())).from());
    }
  }

  private void acceptAndRefuse(ServerSocket port) throws IOException {
    try (Socket socket = port.accept();
        RawPeer two = new RawPeer(socket)) {
      two.read();
      two.write(RawPeer.bytesOf(oldGreeting()));
      assertThrows(
          SocketException.class, socket.getInputStream()::read, "a link ends with a reset");
    }
  }

  private void assertAdvisesOnce(TcpNetwork one) {
    Release between =
        Release.all().stream()
            .filter(release -> release.level() == Level.OLDEST_SPOKEN)
            .findFirst()
            .orElseThrow();
    String advice =
        "it runs a version before "
            + between.version()
            + ": stop all replicas once and start them with this version, or first upgrade all to "
            + between.version();
    awaitUntil("a line is logged", () -> !log.list.isEmpty());

    assertEquals(
        List.of("replica 2 is refused: " + advice),
        log.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
    assertEquals(List.of(), one.announced(TWO));
  }
}
