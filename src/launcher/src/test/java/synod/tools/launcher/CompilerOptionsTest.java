package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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
    "1, 4, '', OWN_CORES",
    "1, 1, '', OWN_CORES",
    "1, 64, true, SHARED_CORES",
    "2, 3, '', SHARED_CORES",
    "2, 3, false, OWN_CORES",
    "2, 3, 0, OWN_CORES",
    "2, 3, No, OWN_CORES",
    "1, 64, 1, SHARED_CORES",
    "2, 4, '', OWN_CORES"
  })
  void onlyAReplicaWithCoresOfItsOwnOptimizesThoroughly(
      String id, int cores, String variable, CompilerOptions expected) throws IOException {
    Path file = Files.writeString(home.resolve("synod.conf"), SETTINGS);
    var installation =
        new Installation(
            home, home, home, file, file, home, Map.of("SYNOD_SHARED_CORES", variable));

    assertEquals(expected, CompilerOptions.of(installation, id, cores));
  }

  /** A JVM refuses to start with an option that it does not know. */
  @ParameterizedTest
  @EnumSource(CompilerOptions.class)
  void thisJvmTakesTheOptions(CompilerOptions compilers) throws Exception {
    ProcessBuilder java = new ProcessBuilder(Jvm.program()).redirectErrorStream(true);
    java.command().addAll(compilers.options());
    java.command().add("-version");
    Process process = java.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertEquals(0, process.waitFor(), output);
    assertFalse(output.contains("CompileCommand"), output);
  }
}
