package synod;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.TOP_LEVEL_CLASSES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.TryCatchBlock;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Rules;
import synod.commands.legacy.ByLevel;
import synod.fixtures.Sources;
import synod.gateway.Gateway;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.proposer.Proposer;
import synod.replica.api.Replica;
import synod.ring.Elector;
import synod.store.KvStateMachine;
import synod.system.TextLines;

/** The arrows of the house, and what pure means. */
@Tag("slow")
class ArchitectureTest {
  private static final List<Path> SOURCES = Sources.roots();

  private static final JavaClasses CLASSES =
      new ClassFileImporter().withImportOption(ArchitectureTest::isShipped).importPackages("synod");

  /** The class path also has the tests of the modules. */
  private static boolean isShipped(Location location) {
    String path = location.asURI().toString();
    String file =
        path.substring(path.lastIndexOf("/synod/") + 1).replaceFirst("([$].*)?[.]class$", ".java");
    return SOURCES.stream().anyMatch(root -> Files.exists(root.resolve(file)));
  }

  private static final String[] PURE = {
    "synod.base..",
    "synod.heap..",
    "synod.paxos..",
    "synod.ring..",
    "synod.lua..",
    "synod.commands..",
    "synod.acl..",
    "synod.store..",
    "synod.gateway..",
    "synod.waiting..",
    "synod.subscribers..",
    "synod.client.core",
    "synod.tools.diagram..",
    "synod.tools.svg.."
  };

  /**
   * What a package of a server may use of the others: arrows point down. All may use {@code base}.
   */
  private static final Map<String, List<String>> MAY_USE =
      Map.ofEntries(
          entry("tls"),
          entry("system"),
          entry("client", "tls"),
          entry("lease", "client"),
          entry("akka", "client", "lease"),
          entry("base"),
          entry("heap"),
          entry("paxos"),
          entry("memory", "paxos", "store"),
          entry("ring", "paxos"),
          entry("lua"),
          entry("commands", "lua"),
          entry("acl", "commands"),
          entry("store", "heap", "paxos", "commands", "acl"),
          entry("transport", "system", "paxos", "tls", "heap"),
          entry("gateway", "paxos", "commands", "store", "heap"),
          entry("waiting", "paxos", "commands", "store", "gateway"),
          entry("subscribers", "paxos", "commands", "store"),
          entry("config", "heap", "paxos", "store", "gateway"),
          entry("logging", "config"),
          entry("storage", "system", "heap", "paxos", "store"),
          entry("backup", "system", "paxos", "store", "storage", "diagnostics"),
          entry("diagnostics", "paxos", "store"),
          entry(
              "replica",
              "system",
              "heap",
              "paxos",
              "ring",
              "commands",
              "store",
              "gateway",
              "transport",
              "tls",
              "config",
              "storage",
              "backup",
              "diagnostics"),
          entry(
              "server",
              "system",
              "heap",
              "paxos",
              "commands",
              "acl",
              "store",
              "gateway",
              "waiting",
              "subscribers",
              "tls",
              "transport",
              "config",
              "diagnostics",
              "replica.api"));

  private static Map.Entry<String, List<String>> entry(String name, String... below) {
    return Map.entry(name, List.of(below));
  }

  @Test
  void arrowsPointDownOnly() {
    MAY_USE.forEach((name, below) -> {
      List<String> allowed = new ArrayList<>(List.of("synod." + name + "..", "synod.base.."));
      below.forEach(other -> allowed.add("synod." + other + ".."));
      classes()
          .that()
          .resideInAPackage("synod." + name + "..")
          .should()
          .onlyDependOnClassesThat(
              resideOutsideOfPackage("synod..")
                  .or(resideInAnyPackage(allowed.toArray(String[]::new))))
          .check(CLASSES);
    });
  }

  /** Each package is a slice of its own, also the root and every sub-package. */
  @Test
  void noPackagesFormACircle() {
    slices().matching("(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** A command has only its present behaviour. Its history is in {@code commands.legacy}. */
  @Test
  void noCommandAsksForARuleOrALevel() {
    List<String> found =
        CLASSES.that(resideInAPackage("synod.commands..")).stream()
            .filter(one -> !one.isEquivalentTo(ByLevel.class))
            .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
            .filter(access -> access.getTargetOwner().isEquivalentTo(Rules.class))
            .filter(access -> !access.getName().equals("prices"))
            .map(JavaAccess::getDescription)
            .toList();

    assertEquals(List.of(), found);
  }

  @Test
  void theOldCommandsAreChosenInOnePlace() {
    noClasses()
        .that()
        .resideOutsideOfPackage("synod.commands.legacy")
        .should()
        .dependOnClassesThat(
            resideInAPackage("synod.commands.legacy")
                .and(DescribedPredicate.not(belongToAnyOf(ByLevel.class))))
        .check(CLASSES);
  }

  /** The old encodings stay as they are, whatever changes in the rest of the store. */
  @Test
  void theOldEncodingsKnowOnlyTheTablesOfTheStore() {
    noClasses()
        .that()
        .resideInAPackage("synod.store.legacy")
        .should()
        .dependOnClassesThat(
            resideInAPackage("synod.store..")
                .and(
                    resideOutsideOfPackages(
                        "synod.store.legacy", "synod.store.tables", "synod.store.encoding")))
        .check(CLASSES);
  }

  @Test
  void thePackagesOfTheServerHaveAnOrder() {
    inOrder(
        "synod.server",
        ITSELF,
        "net",
        "general",
        "settings",
        "discovery",
        "monitoring",
        "admin",
        "pubsub",
        "data",
        "scripts",
        "tracking",
        "auth",
        "audit",
        "call");
  }

  @Test
  void thePackagesOfTheReplicaHaveAnOrder() {
    inOrder(
        "synod.replica",
        ITSELF,
        "actors",
        "peers",
        "resources",
        "figures",
        "platform",
        "hosting",
        "remote",
        "api");
  }

  /** Commands take the store, the diagnostics or the administration of a replica. */
  @Test
  void onlyTheAssemblyOfTheServerHasTheWholeReplica() {
    noClasses()
        .that()
        .resideInAPackage("synod.server.*..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Replica.class)
        .check(CLASSES);
  }

  @Test
  void thePackagesOfTheClientHaveAnOrder() {
    inOrder("synod.client", ITSELF, "host", "core", "resp");
  }

  @Test
  void thePackagesOfTheConsoleHaveAnOrder() {
    inOrder(
        "synod.tools.console",
        ITSELF,
        "top",
        "load",
        "trace",
        "explain",
        "cluster",
        "backup",
        "store",
        "keys",
        "remote",
        "shell");
  }

  @Test
  void thePackagesOfImportAndExportHaveAnOrder() {
    inOrder("synod.tools.transfer", ITSELF, "follow", "spool", "copy", "values");
  }

  @Test
  void thePackagesOfTheOfflineToolsHaveAnOrder() {
    inOrder(
        "synod.tools.offline",
        "backups",
        "migrate",
        "recover",
        "restore",
        ITSELF,
        "replay",
        "directories");
  }

  @Test
  void thePackagesOfTheCommandsHaveAnOrder() {
    inOrder(
        "synod.commands",
        "legacy",
        "table",
        "script",
        "dump",
        "stream",
        "combine",
        "bits",
        "hyperloglog",
        "geo",
        "hash",
        "types",
        "usage",
        ITSELF);
  }

  /** Stands for the parent among its sub-packages. */
  private static final String ITSELF = "";

  /** Each package uses only those after it. The list must name all packages of the parent. */
  private static void inOrder(String parent, String... names) {
    String[] packages =
        Arrays.stream(names)
            .map(name -> name.equals(ITSELF) ? parent : parent + "." + name)
            .toArray(String[]::new);
    JavaClasses members = CLASSES.that(resideInAPackage(parent + ".."));
    classes().should().resideInAnyPackage(packages).check(members);
    for (int i = 1; i < packages.length; i++) {
      noClasses()
          .that()
          .resideInAPackage(packages[i])
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(Arrays.copyOf(packages, i))
          .check(members);
    }
  }

  /** The roles read without admission, catch-up and leases, which extend them. */
  @Test
  void thePackagesOfTheProtocolHaveAnOrder() {
    inOrder(
        "synod.paxos",
        "lease",
        "acceptor.admission",
        "learner.catchup",
        "proposer",
        "acceptor",
        "learner",
        "flow",
        "time",
        ITSELF);
  }

  @Test
  void onlyTheDataDirectoryAndItsRecoveryUseTheFilesOfTheLog() {
    onlyIn(
        List.of("synod.storage", "synod.storage.log", "synod.tools.offline.directories"),
        "synod.storage.log");
  }

  /**
   * A server loads no class of the tools, and the live view none of a server but events. The store
   * for tests has its disks from the simulator.
   */
  @Test
  void toolsStandApart() {
    noClasses()
        .that()
        .resideOutsideOfPackages("synod.tools..", "synod.testing..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("synod.tools..")
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAnyPackage("synod.tools.check..", "synod.tools.load..", "synod.tools.top..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("synod..")
                .and(
                    resideOutsideOfPackages(
                        "synod.tools.check..",
                        "synod.tools.load..",
                        "synod.tools.top..",
                        "synod.tools.svg..",
                        "synod.base..",
                        "synod.diagnostics..",
                        "synod.client.."))
                .and(DescribedPredicate.not(belongToAnyOf(TextLines.class))))
        .check(CLASSES);
  }

  /** Nothing of a client's connection runs while a slot is applied. */
  @Test
  void theServerFollowsTheStateMachineOnlyThroughItsQueue() {
    classes()
        .that()
        .resideInAnyPackage("synod.server..", "synod.waiting..")
        .and()
        .implement(KvStateMachine.ApplyListener.class)
        .should()
        .haveSimpleName("StoreEvents")
        .check(CLASSES);
  }

  private static final Pattern OF_SEVERAL_THREADS =
      Pattern.compile(
          "\\b(synchronized|volatile|VarHandle|new Thread|Atomic\\w+|delayedExecutor)\\b"
              + "|\\w+Async\\((?<!answerAsync\\()|Collections\\.synchronized"
              + "|java\\.util\\.concurrent\\.(?!(TimeUnit|Executor|Future|CompletableFuture|ThreadLocal\\w+)\\b)");

  /** The event loop owns the server and the gateway. These classes are the exceptions. */
  private static final List<String> SHARED_WITH_OTHER_THREADS =
      List.of(
          // Whether it is closed, with each thread that may close it.
          "server/Server",
          // The passwords that have matched before, with the thread that hashes.
          "server/auth/Passwords",
          // A bounded queue of events, with the threads that report them.
          "server/monitoring/EventFeed",
          // The queue of TLS handshakes, with the thread that runs them.
          "server/net/HandshakeWorker",
          // The state of a connection, with the threads that work for its client.
          "server/net/Lifecycle",
          // Whether a trial is cancelled, with the thread that runs it.
          "server/scripts/Trials",
          // The queue of tasks for its thread.
          "server/monitoring/MetricsFile");

  @Test
  void onlyTheListedClassesOfTheServerKnowOfOtherThreads() throws IOException {
    Set<String> found = new TreeSet<>();
    for (Path root : SOURCES) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = root.relativize(file).toString().replaceAll("^synod/|[.]java$", "");
          if (name.matches("(server|gateway)/.*") && knowsOfOtherThreads(file)) {
            found.add(name);
          }
        }
      }
    }

    assertEquals(new TreeSet<>(SHARED_WITH_OTHER_THREADS), found);
  }

  private static boolean knowsOfOtherThreads(Path source) throws IOException {
    String code = Files.readString(source).replaceAll("(?s)/\\*\\*.*?\\*/", "");
    return OF_SEVERAL_THREADS.matcher(code).find();
  }

  /** Each pattern finds a use of something that differs between operating systems. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          "os[.]name"|separatorChar|[.](cmd|exe)"     ; OperatingSystem
          ExtendedOpenOption                         ; DirectIo
          FileChannel[.]open[(](dir|folder|parent)\\w*[,)] ;
          PosixFile|AclEntry|"unix:(mode|uid|gid)    ; FilePermissions
          "unix:dev|No space left                    ; Disks
          "kill -"|(?i:process\\w*)[.:]+destroy\\b          ; Signals
          sun[.]misc                                 ; HangupSignal
          "sh",                                      ; Background Signals
          allProcesses|"cmdline"|"ps",               ; ProcessTable
          System[.]console|"synod[.](input|width)"   ; Terminal
          """)
  void eachDifferenceBetweenSystemsHasItsOwner(String use, @Nullable String owners)
      throws IOException {
    Pattern pattern = Pattern.compile(use);
    Set<String> found = new TreeSet<>();
    for (Path file : Sources.all()) {
      if (pattern.matcher(Files.readString(file)).find()) {
        found.add(file.toString().replaceAll(".*/synod/system/|[.]java$", ""));
      }
    }

    assertEquals(Objects.toString(owners, ""), String.join(" ", found));
  }

  /** The classes that create a file without {@code PrivateFiles}, each with its reason. */
  private static final Map<String, String> NOT_PRIVATE_FILES =
      Map.of(
          "Authority",
          "fills a file that FilePermissions has created; certificates are public",
          "SharedNames",
          "host names, which the certificates show too",
          "MetricsFile",
          "the node exporter reads it as another user",
          "SyncedWrites",
          "a temporary file without data, which measures the disk",
          "SpoolFile",
          "opens a temporary file, which the JDK creates private");

  private static final Pattern CREATES_A_FILE =
      Pattern.compile(
          "java.nio.file.StandardOpenOption.CREATE.*"
              + "|java.nio.file.Files.(write|newOutputStream|newBufferedWriter|create[FD]).*"
              + "|java.nio.file.Files.copy.*, java.nio.file.Path, .*"
              + "|java.io.File.(mkdir|create).*"
              + "|java.io.(FileOutputStream|FileWriter|PrintStream|PrintWriter).<init>"
              + ".(java.io.File|java.lang.String)[,)].*"
              + "|java.io.RandomAccessFile.write.*");

  /** Otherwise the umask would decide who can read a new file. */
  @Test
  void newFilesArePrivate() {
    Set<String> found = new TreeSet<>();
    for (JavaClass type :
        CLASSES.that(resideOutsideOfPackages("synod.system", "synod.tools.sim.."))) {
      if (type.getAccessesFromSelf().stream()
          .anyMatch(access -> CREATES_A_FILE.matcher(access.getTarget().getFullName()).matches())) {
        found.add(type.getName().replaceAll(".*[.]|[$].*", ""));
      }
    }

    assertEquals(new TreeSet<>(NOT_PRIVATE_FILES.keySet()), found);
  }

  /** The simulator would prove little about a server whose roles were connected in another way. */
  @Test
  void oneFactoryBuildsTheRoles() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("synod.replica.RoleFactory")
        .and()
        .doNotBelongToAnyOf(ROLES)
        .should()
        .callConstructorWhere(target(owner(belongToAnyOf(ROLES).and(TOP_LEVEL_CLASSES))))
        .check(CLASSES);
  }

  private static final Class<?>[] ROLES = {
    Proposer.class, AdmittedAcceptor.class, CatchUpLearner.class, Elector.class, Gateway.class
  };

  @Test
  void aLibraryIsOnePackagesAffair() {
    onlyIn(
        List.of(
            "synod", "synod.replica", "synod.replica.actors", "synod.replica.remote", "synod.akka"),
        "akka..");
    onlyIn(
        List.of("synod", "synod.replica..", "synod.config", "synod.akka", "synod.lease"),
        "com.typesafe.config..");
    onlyIn(
        List.of("synod.replica.remote", "synod.tools.sim.world", "synod.tools.console.shell"),
        "com.fasterxml..");
    onlyIn(
        List.of("synod.server", "synod.server.net", "synod.transport", "synod.tools.sim.net"),
        "io.netty..");
    onlyIn(List.of("synod.tools.console", "synod.tools.console.top"), "org.jline..");
    onlyIn(List.of("synod.logging", "synod.tools.sim.world"), "ch.qos.logback..");
    onlyIn(List.of("synod.server.call", "synod.tools.load"), "org.HdrHistogram..");
  }

  private static void onlyIn(List<String> owners, String... libraries) {
    noClasses()
        .that()
        .resideOutsideOfPackages(owners.toArray(String[]::new))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(libraries)
        .check(CLASSES);
  }

  @Test
  void pureMeansNoThreadsSocketsFilesLoggersClocksOrChance() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "java.util.concurrent..",
                "java.io..",
                "java.net..",
                "java.nio.file..",
                "org.slf4j..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(
                Thread.class,
                java.util.Random.class,
                java.util.SplittableRandom.class,
                java.time.Clock.class,
                java.time.Instant.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Math.class, "random");
    rule.check(CLASSES);
  }

  private static final Pattern CLOCK_TIMER_OR_THREAD =
      Pattern.compile(
          String.join(
              "|",
              "java.lang.System.(nanoTime|currentTimeMillis)[(].*",
              "java.time.\\w+.(now|system\\w*)[(].*",
              "java.lang.Thread.(<init>|sleep)[(].*",
              "java.util.Timer[.].*",
              "java.util.concurrent.(Executors|\\w*ThreadPoolExecutor|ForkJoinPool)[.].*",
              "java.util.concurrent.locks.LockSupport[.].*",
              "java.util.concurrent.CompletableFuture.(orTimeout|completeOnTimeout)[(].*",
              "io.netty[.].*[.]schedule\\w*[(].*",
              "synod.transport.(Clock.MACHINE|EventLoopThread.*|WorkerThread.*)"));

  /** The classes that only a real process runs: a simulation has other ones in their place. */
  private static final List<String> OF_A_REAL_PROCESS =
      List.of(
          "synod.replica.RunningReplica",
          "synod.replica.actors.AcceptorThreads",
          "synod.replica.actors.EventLoopExecutor",
          "synod.replica.peers.MissedChange",
          "synod.replica.platform.DiskThread",
          "synod.server.Server",
          "synod.server.monitoring.MetricsFile",
          "synod.server.monitoring.ProcessUsage");

  @Test
  void theServerAndTheReplicaGetTimeTimersAndThreadsFromTheirEventLoop() {
    List<String> found =
        CLASSES.stream()
            .filter(type -> type.getName().matches("synod[.](server|replica)[.].*"))
            .filter(type ->
                type.getAccessesFromSelf().stream()
                    .map(access -> access.getTarget().getFullName())
                    .anyMatch(CLOCK_TIMER_OR_THREAD.asMatchPredicate()))
            .map(type -> type.getName().split("[$]", 2)[0])
            .distinct()
            .sorted()
            .toList();

    assertEquals(OF_A_REAL_PROCESS, found);
  }

  /**
   * The ways to the common pool, and to the timer that all futures share. {@code onExit} completes
   * in that pool, and so does each dependent of a future that Akka has converted from Scala.
   */
  private static final Pattern OF_THE_COMMON_POOL =
      Pattern.compile(
          String.join(
              "|",
              "java.util.concurrent.Complet\\w+[.]\\w+Async[(](?!.*Executor[)]).*",
              "java.util.concurrent.CompletableFuture[.]"
                  + "(delayedExecutor|defaultExecutor|orTimeout|completeOnTimeout)[(].*",
              "java.util.concurrent.(ForkJoin\\w+|Recursive\\w+|CountedCompleter)[.].*",
              "java.util.concurrent.SubmissionPublisher.<init>[(][)]",
              "java.util.concurrent.ConcurrentHashMap[.](forEach|search|reduce)\\w*[(]long,.*",
              ".*[.]parallel(Stream|Sort|Prefix|SetAll)?[(].*",
              "java.util.stream.StreamSupport[.].*",
              "java.lang.Process(Handle)?.onExit[(].*",
              "java.net.http.HttpClient.sendAsync[(].*",
              "scala.concurrent.ExecutionContext.*global[(].*",
              "akka[.].*[.](AskPattern|Patterns)[.].*"));

  /**
   * It tells the pool of a caller, if there is one, that this thread blocks. It submits nothing.
   */
  private static final String MANAGED_BLOCK = "java.util.concurrent.ForkJoinPool.managedBlock(";

  /** An application may fill that pool, which can have a single thread. */
  @Test
  void aReplicaAndTheClientUseOnlyThreadsThatTheyOwn() {
    List<String> found =
        CLASSES.that(resideOutsideOfPackage("synod.tools..")).stream()
            .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
            .filter(
                access -> OF_THE_COMMON_POOL.matcher(access.getTarget().getFullName()).matches())
            .filter(access -> !access.getTarget().getFullName().startsWith(MANAGED_BLOCK))
            .map(JavaAccess::getDescription)
            .toList();

    assertEquals(List.of(), found);
  }

  /** A loop over one of these goes another way in the next run, and the simulator with it. */
  @Test
  void pureMeansNoCollectionWhoseOrderDiffersBetweenRuns() {
    noClasses()
        .that()
        .resideInAnyPackage(PURE)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(java.util.HashMap.class, java.util.HashSet.class)
        .orShould()
        .callMethodWhere(isOfAnUnorderedFactory())
        .check(CLASSES);
  }

  /**
   * Methods whose results differ between locales, time zones, charsets, processors, heaps or JDKs.
   * {@link Math} may be off by one unit in the last place, and {@link Double#toString} changed with
   * Java 19.
   */
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile(
          String.join(
              "|",
              "java.lang.Math.(a?sin|a?cos|a?tan|atan2|[sc]..?h|tanh|exp|expm1|log|log10|log1p|pow"
                  + "|hypot|cbrt)[(].*",
              "java.lang.(Double|Float).(toString|doubleToRawLongBits|floatToRawIntBits)[(].*",
              "java.lang.(String.valueOf|StringBuilder.(append|insert))[(].*(double|float)[)]",
              "java.lang.String.(getBytes|toLowerCase|toUpperCase)[(][)]",
              "java.lang.String.(format|formatted)[(](java.lang.String, )?.Ljava.lang.Object;[)]",
              "java.lang.String.<init>[(].B(, int, int)?[)]",
              "java.lang.System.(getProperty|getenv|identityHashCode|lineSeparator)[(].*",
              "java.lang.Runtime[.].*",
              "java.nio.charset.Charset.defaultCharset[(].*",
              "java.nio.ByteOrder.nativeOrder[(].*",
              "java.util.Locale.getDefault[(].*",
              "java.util.(TimeZone|Calendar|GregorianCalendar|Date)[.].*",
              "java.(text|time)[.].*"));

  /** What a log of the first level did with a NaN must stay. */
  private static final String FIRST_LEVEL = "synod.lua.library.BitLibrary.ownBits(double)";

  /** A slot has one result on all machines. Method references count as well as calls. */
  @Test
  void pureMeansTheSameOnEachMachine() {
    List<String> found =
        CLASSES.that(resideInAnyPackage(PURE)).stream()
            .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
            .filter(access -> !access.getOwner().getFullName().equals(FIRST_LEVEL))
            .filter(access -> OF_THE_MACHINE.matcher(access.getTarget().getFullName()).matches())
            .map(JavaAccess::getDescription)
            .toList();

    assertEquals(List.of(), found);
  }

  private static final Pattern FORMATS_FOR_THE_MACHINE =
      Pattern.compile(
          "java.(lang.String.format|lang.String.formatted|io.Print.*.(printf|format))"
              + "[(](java.lang.String, )?.Ljava.lang.Object;[)]");

  /** In a Persian locale the digits would be others. */
  @Test
  void numbersHaveTheSameDigitsInEachLocale() {
    List<String> found =
        CLASSES.stream()
            .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
            .filter(access ->
                FORMATS_FOR_THE_MACHINE.matcher(access.getTarget().getFullName()).matches())
            .map(JavaAccess::getDescription)
            .toList();

    assertEquals(List.of(), found);
  }

  private static final List<Class<?>> ERRORS_OF_THE_JVM =
      List.of(
          Error.class, VirtualMachineError.class, StackOverflowError.class, OutOfMemoryError.class);

  /** How much memory or stack there is must not decide what a command does. */
  @Test
  void pureMeansThatNoErrorOfTheJvmIsCaught() {
    List<String> found =
        CLASSES.that(resideInAnyPackage(PURE)).stream()
            .flatMap(one -> one.getCodeUnits().stream())
            .flatMap(unit -> unit.getTryCatchBlocks().stream())
            .filter(block -> ERRORS_OF_THE_JVM.stream().anyMatch(error -> catches(block, error)))
            .map(Object::toString)
            .toList();

    assertEquals(List.of(), found);
  }

  private static boolean catches(TryCatchBlock block, Class<?> error) {
    return block.getCaughtThrowables().stream().anyMatch(caught -> caught.isEquivalentTo(error));
  }

  private static DescribedPredicate<JavaCall<?>> isOfAnUnorderedFactory() {
    return new DescribedPredicate<>("Map.of, Set.of and the like") {
      @Override
      public boolean test(JavaCall<?> call) {
        JavaClass owner = call.getTargetOwner();
        boolean unordered = owner.isEquivalentTo(Map.class) || owner.isEquivalentTo(Set.class);
        return unordered
            && (call.getName().equals("of")
                || call.getName().equals("copyOf")
                || call.getName().equals("ofEntries"));
      }
    };
  }
}
