package synod.process.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.FreePorts;
import synod.fixtures.Tools;

/** What {@code mvn deploy} gives to other projects. */
@Tag("full")
@Tag("tools")
class ArtifactsIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final Path PROJECTS = HOME.resolve("src/acceptance/src/test/resources");
  private static final String DEPENDENCIES =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";

  /** These JVMs end before the optimizing compiler pays off. */
  private static final String ONE_COMPILER = "-XX:TieredStopAtLevel=1";

  /** Below each module. No other build writes there. */
  private static final String BUILD_DIRECTORY = "target/artifacts";

  /** The deployment compiles {@code testing} and {@code pekko} itself, which tests its profile. */
  private static final List<String> COMPILED_MODULES =
      List.of(
          "base",
          "paxos",
          "lua",
          "state",
          "gateway",
          "client",
          "server",
          "console",
          "offline",
          "transfer",
          "launcher",
          "simulator");

  @TempDir private static Path directory = Path.of("");
  private static Path repository = Path.of("");
  private static Path deployed = Path.of("");

  /** Uses a local repository with what the real one has, but for Synod. */
  @BeforeAll
  static void deploy() throws Exception {
    Tools.need("mvn", "maven");
    repository = Files.createDirectory(directory.resolve("repository"));
    deployed = directory.resolve("deployed");
    try (Stream<Path> groups = Files.list(localRepository())) {
      for (Path group : groups.filter(each -> !each.endsWith("synod")).toList()) {
        Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
      }
    }
    for (String module : COMPILED_MODULES) {
      reuseClasses(HOME.resolve("src").resolve(module));
    }
    // Without the module dist, which would replace the jars that other tests are running.
    maven(
        HOME,
        List.of(
            "deploy",
            "-Pquick",
            "-Dquick.directory=" + BUILD_DIRECTORY,
            // Maven then compiles only the sources that are newer than their classes.
            "-Dmaven.compiler.useIncrementalCompilation=false",
            "-DadditionalJOption=-J" + ONE_COMPILER,
            "--projects=src/pekko,src/testing,src/simulator",
            "--also-make",
            "-DaltDeploymentRepository=directory::" + deployed.toUri()));
    // The applications must find Synod in the deployed directory.
    Files.move(repository.resolve("synod"), directory.resolve("installed"));
  }

  /** Copies the classes that the running build has compiled. Its profile names their directory. */
  private static void reuseClasses(Path module) throws IOException, URISyntaxException {
    Path ofTests = HOME.resolve("src/acceptance").relativize(locationOf(ArtifactsIT.class));
    Path build = module.resolve(BUILD_DIRECTORY);
    Trees.delete(build);
    Files.createDirectories(build);
    Trees.copy(module.resolve(ofTests).resolveSibling("classes"), build.resolve("classes"));
  }

  private static Path locationOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /** Before JUnit deletes the directory, and warns of each link. */
  @AfterAll
  static void removeLinks() throws IOException {
    try (Stream<Path> groups = Files.list(repository)) {
      for (Path group : groups.filter(Files::isSymbolicLink).toList()) {
        Files.delete(group);
      }
    }
  }

  private static Path localRepository() throws URISyntaxException {
    return Stream.iterate(locationOf(Test.class), Path::getParent)
        .filter(each -> each.endsWith("org"))
        .findFirst()
        .orElseThrow()
        .resolveSibling("");
  }

  private static void maven(Path project, List<String> arguments)
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    List<String> command =
        new ArrayList<>(List.of("mvn", "-B", "-q", "-Dmaven.repo.local=" + repository));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().merge("MAVEN_OPTS", ONE_COMPILER, (given, own) -> given + " " + own);
    Process process =
        builder
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
    process.destroyForcibly();
    assertEquals("0", hasEnded ? "" + process.exitValue() : "", () -> read(output));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Set<String> names(Path libraries) throws IOException {
    try (Stream<Path> files = Files.list(libraries)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".jar"))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private static String version() {
    Matcher version =
        Pattern.compile("<version>(.*)</version>").matcher(read(HOME.resolve("pom.xml")));
    return version.results().findFirst().orElseThrow().group(1);
  }

  @ParameterizedTest
  @CsvSource({
    "synod, synod",
    "synod-client, synod.client",
    "synod-testing, synod.testing",
    "synod-pekko, synod.pekko",
    "synod-base, synod.base",
    "synod-paxos, synod.paxos",
    "synod-lua, synod.lua",
    "synod-state, synod.state",
    "synod-core, synod.core",
    "synod-console, synod.console",
    "synod-offline, synod.offline",
    "synod-transfer, synod.transfer",
    "synod-tools, synod.tools",
    "synod-sim, synod.simulator"
  })
  void anArtifactHasSourcesJavadocAndAModuleName(String artifact, String module)
      throws IOException {
    Path files = deployed.resolve(Path.of("synod", artifact, version()));
    String name = artifact + "-" + version();

    assertEquals(
        List.of(module),
        ModuleFinder.of(files.resolve(name + ".jar")).findAll().stream()
            .map(found -> found.descriptor().name())
            .toList());
    assertTrue(has(files.resolve(name + "-sources.jar"), ".java"));
    assertTrue(has(files.resolve(name + "-javadoc.jar"), "package-summary.html"));
  }

  private static boolean has(Path jar, String suffix) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream().anyMatch(entry -> entry.getName().endsWith(suffix));
    }
  }

  @Test
  void anApplicationGetsOneJarAndAStoreForItsTests() throws Exception {
    Path application = build("application", "shop.OrdersTest");

    assertEquals(
        Set.of("synod-client-" + version() + ".jar"), names(application.resolve("libraries")));
  }

  /** All but the libraries that only the server's own process uses. */
  @Test
  void anApplicationRunsAReplicaWithTheLibrariesOfTheServer() throws Exception {
    List<Integer> ports = FreePorts.find(3);
    Path application =
        build(
            "embedding",
            "shop.ReplicaTest",
            "-Dartery.port=" + ports.get(0),
            "-Dlink.port=" + ports.get(1),
            "-Dclient.port=" + ports.get(2));

    Set<String> expected = names(HOME.resolve("target/lib"));
    expected.removeIf(name -> name.matches("(logback|jline).*"));
    expected.add("synod-" + version() + ".jar");
    Stream.of("base", "paxos", "lua", "state", "core", "client")
        .forEach(module -> expected.add("synod-" + module + "-" + version() + ".jar"));
    assertEquals(expected, names(application.resolve("libraries")));
  }

  /** The parent of an application overrides the versions of Synod's libraries. */
  @Test
  void theClientTheTestStoreAndReplicasRunUnderSpringBoot3And4() throws Exception {
    String ports = FreePorts.find(6).stream().map(String::valueOf).collect(Collectors.joining(","));

    Path applications = runTests("spring", List.of("--fail-at-end", "-Dports=" + ports));

    for (String application : List.of("boot-3", "boot-4")) {
      assertPassed(applications.resolve(application), "shop.StoresTest", 2);
      assertPassed(applications.resolve(application), "shop.LinkageTest", 2);
    }
  }

  /** Runs the one test of a project, and copies its libraries. */
  private static Path build(String project, String test, String... options) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(DEPENDENCIES, "-DincludeScope=runtime", "-DoutputDirectory=libraries"));
    arguments.addAll(List.of(options));
    Path copy = runTests(project, arguments);
    assertPassed(copy, test, 1);
    return copy;
  }

  /** Returns the copy of the project in which they ran. */
  private static Path runTests(String project, List<String> options) throws Exception {
    Path copy = directory.resolve(project);
    Trees.copy(PROJECTS.resolve(project), copy);
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "test",
                "-DargLine=" + ONE_COMPILER,
                "-Dsynod.version=" + version(),
                "-Dsynod.repository=" + deployed.toUri()));
    arguments.addAll(options);
    maven(copy, arguments);
    return copy;
  }

  private static void assertPassed(Path project, String testClass, int tests) {
    String report = read(project.resolve("target/surefire-reports/" + testClass + ".txt"));
    assertTrue(
        report.contains("Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0"), report);
  }
}
