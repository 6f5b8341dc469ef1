package synod.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.Permission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

final class ThisMachineTest {
  @Test
  @EnabledForJreRange(max = JRE.JAVA_17)
  @SuppressWarnings("removal") // hosts of plug-ins still use a security manager on Java 17
  void aClientOpensAndClosesWhereShutdownHooksAreForbidden() throws IOException {
    System.setSecurityManager(
        new SecurityManager() {
          @Override
          public void checkPermission(Permission permission) {
            if (permission.getName().equals("shutdownHooks")) {
              throw new SecurityException("no shutdown hooks");
            }
          }
        });
    try (ServerSocket replica = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertDoesNotThrow(() -> SynodClient.connect("127.0.0.1:" + replica.getLocalPort()).close());
    } finally {
      System.setSecurityManager(null);
    }
  }
}
