package synod.replica.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.AddressFromURIString;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.config.BadSettings;
import synod.config.Settings;

class AkkaClusterTest {
  @ParameterizedTest
  @CsvSource({
    "::1, akka://synod@[::1]:1",
    "FD00::A, akka://synod@[fd00::a]:1",
    "Node-1.Example.com, akka://synod@node-1.example.com:1",
    "node., akka://synod@node.:1",
    "localhost, akka://synod@localhost:1",
    "192.168.1.7, akka://synod@192.168.1.7:1"
  })
  void aHostFitsIntoAnAddressOfAkka(String host, String address) throws BadSettings {
    Settings settings =
        Settings.parse(
            String.format(
                Locale.ROOT,
                """
                insecure = true
                replicas = [{ id = 1, host = "%s", artery-port = 1, link-port = 3, client-port = 2 }]
                """,
                host),
            Map.of());

    assertEquals(address, AkkaCluster.address(settings, settings.replicas().get(0)));
    assertEquals(address, AddressFromURIString.parse(address).toString());
  }
}
