package synod.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manifests for Kubernetes fit the configuration, the image and each other. */
@Tag("full")
class KubernetesTest {
  private static final Path HOME = Path.of(System.getProperty("synod.home", "."));
  private static final String DOMAIN = "synod.shop.svc.cluster.local";

  private final String manifests = read("docs/kubernetes.yaml");

  private static String read(String file) {
    try {
      return Files.readString(HOME.resolve(file));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** The text below a line that ends with a bar, without its indent. */
  private String block(String head) {
    Matcher block =
        Pattern.compile("(?m)^ *" + Pattern.quote(head) + " \\|\\n((?:( +).*\\n)(?:\\2.*\\n|\\n)*)")
            .matcher(manifests);
    assertTrue(block.find(), head);
    return block.group(1).replaceAll("(?m)^" + block.group(2), "");
  }

  private String only(String pattern) {
    Set<String> found = all(pattern);
    assertEquals(1, found.size(), pattern + ": " + found);
    return found.iterator().next();
  }

  private Set<String> all(String pattern) {
    return Pattern.compile(pattern)
        .matcher(manifests)
        .results()
        .map(result -> result.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Settings settings(String text, int id) throws BadSettings {
    return Settings.parse(
        text.replace("${SYNOD_DOMAIN}", DOMAIN).replace("${SYNOD_ID}", Integer.toString(id)),
        Map.of());
  }

  @Test
  void theMembersArePodsAndListenOnTheirPorts() throws BadSettings {
    Settings settings = settings(block("synod.conf:"), 0);
    int first = Integer.parseInt(only("ordinals: \\{ start: (\\d+)"));
    int pods = Integer.parseInt(only("\\n  replicas: (\\d+)"));
    String service = only("serviceName: (\\S+)");

    assertEquals(
        IntStream.range(first, first + pods)
            .mapToObj(id -> id + " synod-" + id + "." + DOMAIN)
            .toList(),
        settings.replicas().stream().map(one -> one.id() + " " + one.host()).toList());
    assertEquals(
        service + ".$(NAMESPACE).svc.cluster.local", only("SYNOD_DOMAIN, value: ([^ }]+)"));
    assertTrue(manifests.contains("name: " + service + "\n  labels"), service);
    assertEquals(List.of(), settings.warnings());
    Set<String> ports =
        settings.replicas().stream()
            .flatMap(one -> List.of(one.arteryPort(), one.linkPort(), one.clientPort()).stream())
            .map(port -> port.toString())
            .collect(Collectors.toCollection(TreeSet::new));
    ports.add(only("name: metrics, containerPort: (\\d+)"));
    assertEquals(ports, all("containerPort: (\\d+)"));
    assertEquals(ports, all("[ {]port: (\\d+)"));
  }

  /** Kubernetes refuses to change these, and finds the volumes by these names. */
  @Test
  void theStatefulSetStillFitsThatOfReleasedManifests() {
    assertEquals("synod", only("kind: StatefulSet\nmetadata:\n  name: (.*)"));
    assertEquals("synod", only("serviceName: (.*)"));
    assertEquals("{ app.kubernetes.io/name: synod }", only("matchLabels: (.*)"));
    assertEquals("Parallel", only("podManagementPolicy: (.*)"));
    assertEquals(Set.of("data", "backups"), all("- metadata:\n +name: (.*)"));
    assertEquals(Set.of("4Gi", "8Gi"), all("storage: (\\w+)"));
  }

  @Test
  void certificatesAreWhereTheSecretIsMounted() throws BadSettings {
    assertEquals(
        only("name: certificates, mountPath: ([^ }]+)"),
        settings(block("synod.conf:"), 0).security().certificates().orElseThrow().toString());
  }

  /** The manual asks for 1 GiB with the default share, and the JVM needs room beside the heap. */
  @Test
  void theHeapFitsTheKeysAndThePod() {
    int percent = Integer.parseInt(only("SYNOD_JAVA_OPTS, value: \"-XX:MaxRAMPercentage=(\\d+)"));
    int heapMiB = Integer.parseInt(only("memory: (\\d+)Gi")) * 1024 * percent / 100;
    int share = Integer.parseInt(only("store.max-memory = (\\d+) %"));

    assertTrue(heapMiB * (100 - 2 * share) / 100 >= 200, "the state, copies of it, and queues");
    assertTrue(percent <= 50);
  }

  @Test
  void aPodThatIsAddedLaterListsItselfBehindTheMembers() throws BadSettings {
    String own = block("newcomer.conf:").replace("include \"synod.conf\"", block("synod.conf:"));

    Settings settings = settings(own, 6);

    assertEquals(6, settings.replicas().size());
    assertEquals("synod-6." + DOMAIN, settings.replicas().get(5).host());
  }

  @Test
  void aPodStartsTheReplicaOfItsNumber(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path configuration = directory.resolve("synod.conf");
    Files.writeString(configuration, block("synod.conf:"));

    assertEquals("replica 3 " + configuration + " join=", started("synod-3", configuration));
    assertEquals("replica 6 /etc/synod/newcomer.conf join=true", started("synod-6", configuration));
    assertEquals(
        "replica 15 /etc/synod/newcomer.conf join=true", started("synod-15", configuration));
  }

  /** Runs the script of the pod, with a shell function in place of the program. */
  private String started(String pod, Path configuration) throws IOException, InterruptedException {
    String script =
        "synod() { printf '%s %s %s join=%s' \"$@\" \"$SYNOD_CONF\" \"${SYNOD_JOIN:-}\"; }\n"
            + block("-").replace("exec synod", "synod");
    ProcessBuilder shell = new ProcessBuilder("sh", "-euc", script).redirectErrorStream(true);
    shell.environment().remove("SYNOD_JOIN");
    shell.environment().put("HOSTNAME", pod);
    shell.environment().put("SYNOD_CONF", configuration.toString());
    Process process = shell.start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }

  /** Shell functions stand in for kubectl, and end the script at its first eviction or pause. */
  private static String firstStepOfARestart(String pods) throws IOException, InterruptedException {
    String standIns =
        """
        sleep() { exit; }
        kubectl() {
          case $1$2 in getpods) printf '%s\\n' $PODS ;; create*) return 1 ;; esac
        }
        """;
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", standIns + read("docs/scripts/restart-pods.sh"));
    shell.environment().put("PODS", pods);
    Process process = shell.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return said.strip();
  }

  @Test
  void aRestartBeginsWithThePodThatIsDownAndTakesNoneOfTwo()
      throws IOException, InterruptedException {
    assertEquals("restarting a", firstStepOfARestart("True:a True:b True:c"));
    assertEquals("restarting b", firstStepOfARestart("True:a Unknown:b True:c"));
    assertEquals(
        "waiting for b c: if only a restart repairs them, type 'kubectl delete pod b c'",
        firstStepOfARestart("True:a False:b :c"));
  }

  /** With {@code insecure} alone, any newcomer would get the data of a store with a password. */
  @Test
  void theComposeFilesHaveCertificatesOnlyBetweenReplicas() throws BadSettings {
    for (String name : List.of("docs/compose/one.yaml", "docs/compose/three.yaml")) {
      Matcher block = Pattern.compile("( +)SETTINGS: \\|\n((?:\\1 .*\n)+)").matcher(read(name));
      assertTrue(block.find(), name);

      Settings.Security security = Settings.parse(block.group(2), Map.of()).security();

      assertTrue(security.certificates().isPresent(), name);
      assertEquals(Settings.ClientTls.OFF, security.clients(), name);
    }
  }

  @Test
  void imageAndUserAreThoseOfTheBuild() {
    Matcher version =
        Pattern.compile("<artifactId>synod-parent</artifactId>\\s*<version>([^<]+)")
            .matcher(read("pom.xml"));
    assertTrue(version.find());
    assertEquals("synod:" + version.group(1), only("image: (synod\\S+)"));
    for (String file : List.of("docs/compose/one.yaml", "docs/compose/three.yaml")) {
      assertTrue(read(file).contains("image: synod:" + version.group(1) + "\n"), file);
    }
    String user = only("runAsUser: (\\d+)");
    assertTrue(read("src/dist/image/build.sh").contains("\"User\": \"" + user + ":" + user));
  }
}
