package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.transport.Sockets;

/** The same promises hold without epoll. */
@Tag("full")
final class ClosingWorkersWithJavaSocketsTest extends ClosingWorkersTest {
  @Override
  public Sockets sockets() {
    return Sockets.ofJava("a test");
  }

  @Test
  void infoNamesTheFallback() throws IOException {
    String info = ask("INFO server");

    assertTrue(info.contains("multiplexing_api:nio\r\nmultiplexing_fallback:a test\r\n"), info);
  }
}
