package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.heap.Accounts;
import synod.heap.ClientMemory;

final class ClientTest {
  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "::1, true", "10.0.0.1, true", "10.0.0.2, false"})
  void isLocalOnLoopbackAndAtTheAddressOfItsServer(String host, boolean isLocal) {
    var server = new InetSocketAddress("10.0.0.1", 7001);
    ClientMemory memory = new Accounts(() -> 0).newClient();

    Client client = new Client(1, new InetSocketAddress(host, 40_000), server, memory, 0);

    assertEquals(isLocal, client.isLocal());
  }
}
