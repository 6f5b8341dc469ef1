package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompilerOptionsTest {
  private static final String SETTINGS =
      """
      insecure = true
      replicas = [
        { id = 1, host = a, artery-port = 1, link-port = 2, client-port = 3 }
        { id = 2, host = b, artery-port = 1, link-port = 2, client-port = 3 }
        { id = 3, host = b, artery-port = 4, link-port = 5, client-port = 6 }
      ]
      """;

  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "1, 4, '', SPARE_CORES",
    "1, 3, '', SHARED_CORES",
    "1, 64, true, SHARED_CORES",
    "2, 64, '', SHARED_CORES"
  })
  void onlyAReplicaWithCoresOfItsOwnOptimizesEarly(
      String id, int cores, String variable, CompilerOptions expected) throws IOException {
    Path file = Files.writeString(home.resolve("synod.conf"), SETTINGS);
    var installation =
        new Installation(
            home, home, home, file, file, home, Map.of("SYNOD_SHARED_CORES", variable));

    assertEquals(expected, CompilerOptions.of(installation, id, cores));
  }
}
