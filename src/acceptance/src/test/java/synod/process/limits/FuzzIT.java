package synod.process.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.Synod;
import synod.client.SynodClient;
import synod.config.BadSettings;
import synod.fixtures.FreePorts;
import synod.fixtures.FuzzTarget;
import synod.fixtures.Stranger;

/**
 * Jazzer looks for inputs that a port or a script does not survive, guided by the code that they
 * reach. It tries {@link FuzzTarget#runs} inputs with a fixed seed. With {@code -Dfuzz.seconds=600}
 * it looks for ten minutes, with a fresh seed. An input that it finds belongs into {@code
 * src/acceptance/src/test/resources/fuzz}, where FuzzInputsTest tries it again.
 */
@Tag("full")
@Tag("limits")
class FuzzIT {
  private static final int SECONDS = Integer.getInteger("fuzz.seconds", 0);
  private static final int HANG_SECONDS = 60;
  private static final int MAX_MIB = 1500;
  private static final int REPLICAS = 3;

  /**
   * Jazzer reads each class that it could load, and makes a hook for each map and comparable among
   * them. So it gets only the modules of the JDK and the libraries that the targets use.
   */
  private static final String MODULES =
      "java.instrument,java.logging,java.naming,java.xml,"
          + "jdk.attach,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs";

  private static final Pattern LIBRARIES =
      Pattern.compile(
          "(synod|classes|test-classes|jazzer|junit|opentest4j|netty|logback|slf4j|config"
              + "|HdrHistogram|jackson-(core|data|annotations)).*");

  @Test
  void noInputHangsCrashesOrGrows(@TempDir Path directory)
      throws IOException, InterruptedException, BadSettings, ReflectiveOperationException {
    for (FuzzTarget target : FuzzTarget.values()) {
      assertFoundNothing(target, start(target, directory), directory);
    }
    theClusterServesWhileStrangersSend(directory);
  }

  private static Process start(FuzzTarget target, Path directory)
      throws IOException, ReflectiveOperationException {
    Path inputs = Files.createDirectories(directory.resolve(target.name()));
    for (byte[] input : target.inputs()) {
      Files.write(Files.createTempFile(inputs, "seed", ""), input);
    }
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            // By default the optimizing compiler takes more time than the fuzzer. Hashes of
            // passwords need it.
            "-XX:Tier4InvocationThreshold=500000",
            "-XX:Tier4MinInvocationThreshold=200000",
            "-XX:Tier4CompileThreshold=1000000",
            "-XX:Tier4BackEdgeThreshold=2000000",
            "-XX:+UseSerialGC",
            "--limit-modules=" + MODULES,
            "-cp",
            classPath(),
            "com.code_intelligence.jazzer.Jazzer",
            "--target_class=" + target.className(),
            "--instrumentation_includes=synod.**",
            "--custom_hook_includes=synod.**",
            // It takes the connection to the port for an attack.
            "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.ServerSideRequestForgery",
            "--reproducer_path=" + directory,
            "-artifact_prefix=" + directory + "/" + target + "-",
            SECONDS > 0 ? "-max_total_time=" + SECONDS : "-runs=" + target.runs(),
            // The entropic schedule takes longer to rate a request than the server to run it.
            "-entropic=0",
            "-seed=" + (SECONDS > 0 ? 0 : 1),
            "-timeout=" + HANG_SECONDS,
            "-rss_limit_mb=" + MAX_MIB,
            inputs.toString())
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(target + ".log").toFile())
        .start();
  }

  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> LIBRARIES.matcher(new File(entry).getName()).matches())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static void assertFoundNothing(FuzzTarget target, Process fuzzer, Path directory)
      throws IOException, InterruptedException {
    int exit = fuzzer.waitFor();
    List<String> log = Files.readAllLines(directory.resolve(target + ".log"), UTF_8);
    List<String> said = log.stream().filter(line -> !line.startsWith("INFO: ")).toList();
    assertEquals(0, exit, () -> target + ": " + String.join("\n", said));
    assertTrue(
        said.stream().anyMatch(line -> line.contains("DONE")), () -> "no end: " + target + said);
    System.out.println(target + ": " + said.getLast());
  }

  /** Sends all that has reached new code to the ports of replicas. */
  private static void theClusterServesWhileStrangersSend(Path directory)
      throws IOException, BadSettings {
    List<Integer> ports = FreePorts.find(3 * REPLICAS);
    Path configuration = configure(directory, ports);
    List<Synod> replicas = new ArrayList<>();
    try {
      for (int id = 1; id <= REPLICAS; id++) {
        replicas.add(Synod.start(configuration, id));
      }
      try (SynodClient client = SynodClient.connect("127.0.0.1:" + ports.get(2))) {
        long count = 0;
        for (FuzzTarget target : FuzzTarget.values()) {
          for (byte[] input : FuzzTarget.read(directory.resolve(target.name()))) {
            Stranger.send(ports.get((int) (count % REPLICAS) * 3 + target.port()), input);
            count++;
            client.increment("synod:fuzz", 1).join();
          }
        }
        assertTrue(count > 100, "few inputs: " + count);
      }
    } finally {
      replicas.forEach(Synod::close);
    }
  }

  private static Path configure(Path directory, List<Integer> ports) throws IOException {
    String members =
        IntStream.range(0, REPLICAS)
            .mapToObj(i ->
                String.format(
                    Locale.ROOT,
                    "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d,"
                        + " client-port = %d }",
                    i + 1,
                    ports.get(3 * i),
                    ports.get(3 * i + 1),
                    ports.get(3 * i + 2)))
            .collect(Collectors.joining("\n", "replicas = [\n", "\n]\nstore.data = data\n"));
    return Files.writeString(directory.resolve("synod.conf"), members);
  }
}
