package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients never take the files that the log and the connections to replicas need. */
class OpenFilesTest {
  @ParameterizedTest
  @CsvSource({
    "1048576, 4096, 4096",
    "4546, 4096, 4096",
    "4545, 4096, 4095",
    "1024, 4096, 574",
    "256, 4096, 32",
    "256, 10, 10",
    "4, 4096, 1"
  })
  void limitsClientsToTheFilesBeyondTheReserve(long limit, int wanted, int clients) {
    assertEquals(clients, OpenFiles.forClients(limit, wanted));
  }

  @Test
  void findsTheSameLimitWithoutProc(@TempDir Path empty) {
    assertEquals(OpenFiles.limit(), OpenFiles.readLimit(empty.resolve("limits")));
  }

  @Test
  void readsTheSoftLimit() {
    String limits =
        """
        Limit                     Soft Limit           Hard Limit           Units
        Max processes             62980                62980                processes
        Max open files            1024                 20000                files
        """;

    assertEquals(OptionalLong.of(1024), OpenFiles.limit(limits));
    assertEquals(OptionalLong.empty(), OpenFiles.limit(""));
    assertEquals(
        OptionalLong.empty(), OpenFiles.limit("Max open files   unlimited   unlimited   files"));
  }

  @ParameterizedTest
  @CsvSource({"65536, 60990, 256", "4646, 100, 132", "1024, 0, 32", "256, 0, 16"})
  void theReserveConnectionsFitIntoTheLimit(long limit, long unused, int connections) {
    assertEquals(connections, OpenFiles.forReserve(limit, unused));
  }
}
