package synod.server.differential;

import org.junit.jupiter.api.Tag;
import synod.transport.Sockets;

/** These sockets show the end of a connection only to a server that reads up to it. */
@Tag("full")
@Tag("limits")
final class LeavingClientsWithJavaSocketsTest extends LeavingClientsTest {
  @Override
  public Sockets sockets() {
    return Sockets.ofJava("a test");
  }
}
