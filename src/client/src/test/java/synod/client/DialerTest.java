package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sockets here only record where they would connect. */
final class DialerTest {
  private final List<Integer> tried = new ArrayList<>();
  private final List<Integer> fixedBuffers = new ArrayList<>();
  private final Dialer dialer =
      new Dialer(Access.OPEN, host -> new InetAddress[] {address(1), address(2), address(3)});

  private static InetAddress address(int last) throws UnknownHostException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
  }

  private void dial(Integer... down) throws IOException {
    dialer.dial("store:7001", () -> new RecordingSocket(List.of(down))).close();
  }

  private final class RecordingSocket extends Socket {
    private final List<Integer> down;

    RecordingSocket(List<Integer> down) {
      this.down = down;
    }

    @Override
    public void setReceiveBufferSize(int bytes) {
      fixedBuffers.add(bytes);
    }

    @Override
    public void connect(SocketAddress to, int timeout) throws IOException {
      int last = ((InetSocketAddress) to).getAddress().getAddress()[3];
      tried.add(last);
      if (down.contains(last)) {
        throw new ConnectException("refused");
      }
    }
  }

  @Test
  void goesOnIfTheFirstAddressOfANameIsDown() throws IOException {
    dial(1);

    assertEquals(List.of(1, 2), tried);
  }

  @Test
  void beginsEachAttemptAtTheNextAddress() throws IOException {
    for (int i = 0; i < 4; i++) {
      dial();
    }

    assertEquals(List.of(1, 2, 3, 1), tried);
  }

  /** A fixed buffer limits a connection to so many bytes in each round trip. */
  @Test
  void letsTheKernelSizeTheReceiveBuffer() throws IOException {
    dial();

    assertEquals(List.of(), fixedBuffers);
  }

  @Test
  void failsWhenAllAreDown() {
    assertThrows(ConnectException.class, () -> dial(1, 2, 3));
    assertEquals(List.of(1, 2, 3), tried);
  }
}
