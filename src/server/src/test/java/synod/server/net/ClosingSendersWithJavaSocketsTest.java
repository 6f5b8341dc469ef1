package synod.server.net;

import org.junit.jupiter.api.Tag;
import synod.transport.Sockets;

@Tag("full")
final class ClosingSendersWithJavaSocketsTest extends ClosingSendersTest {
  @Override
  public Sockets sockets() {
    return Sockets.ofJava("a test");
  }
}
