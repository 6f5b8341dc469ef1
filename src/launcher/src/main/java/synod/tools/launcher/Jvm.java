package synod.tools.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import synod.system.Background;
import synod.system.OperatingSystem;
import synod.system.PrivateFiles;
import synod.system.Signals;

/** The command lines of the JVMs that the launcher starts. */
final class Jvm {
  /** JLine and Netty have native code. The JVM's warning about it helps no user. */
  static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

  private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

  private Jvm() {}

  static String program() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  static HeapOptions heap(Installation installation) {
    return HeapOptions.onThisMachine(given(installation));
  }

  /** The options of a replica: its heap, small stacks, no files in /tmp. */
  static List<String> replica(Installation installation, HeapOptions.Share share) {
    List<String> options = new ArrayList<>(heap(installation).options(share));
    options.addAll(
        List.of(
            "-Xss512k",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:-UsePerfData",
            // Else a start stops twice to collect garbage, only because it has loaded many classes.
            "-XX:MetaspaceSize=128m",
            "-XX:ErrorFile=" + installation.run().resolve("logs/hs_err_%p.log"),
            "-Xlog:disable",
            "-Xlog:all=error:stderr",
            NATIVE_ACCESS,
            // Akka and Netty use Unsafe. The JVM's warning about it helps no user.
            "--sun-misc-unsafe-memory-access=allow",
            // New objects miss the processor's cache. Fetching their memory earlier, and for
            // writing, saves about a thirtieth of a replica's time.
            "-XX:AllocatePrefetchDistance=512",
            "-XX:AllocatePrefetchInstr=3",
            "-XX:AllocateInstancePrefetchLines=2",
            // Flight recorder events of libraries cost each start a third of a second.
            "-Dakka.java-flight-recorder.enabled=false",
            "-Dio.netty.jfr.enabled=false",
            // A search for leaks in Netty, by samples. It takes a thirtieth of a replica's time.
            "-Dio.netty.leakDetection.level=disabled",
            // A checkout keeps the jars of earlier builds in lib, behind those that synod.jar
            // names. Netty would do without epoll if it found two versions of its native code.
            "-Dio.netty.native.detectNativeLibraryDuplicates=false",
            // Netty would unpack its native library into a directory that may forbid execution.
            "-Djava.library.path=" + installation.jar().resolveSibling("lib").resolve("native"),
            // The file exists only if the operator wants to replace the DefaultLog.
            "-Dlogback.configurationFile=" + installation.home().resolve("conf/logback.xml"),
            "-Dsynod.logs=" + installation.run().resolve("logs"),
            "-Dsynod.called=" + installation.command()));
    options.addAll(CompilerOptions.all());
    if (hasHugePages()) {
      options.add("-XX:+UseTransparentHugePages");
    }
    // Java on Linux ignores this variable.
    if (!installation.variable("TMPDIR").isEmpty()) {
      options.add("-Djava.io.tmpdir=" + installation.variable("TMPDIR"));
    }
    return options;
  }

  /** The whole command line of a replica, after the name of the JVM. */
  static List<String> replicaLine(
      Installation installation, HeapOptions.Share share, String id, List<String> properties)
      throws IOException {
    List<String> line = new ArrayList<>(replica(installation, share));
    if (OperatingSystem.hasShell()) {
      line.add(heap(installation).adviceWhenFull(share));
    }
    line.addAll(new ClassArchives(installation, share).option());
    line.addAll(userOptions(installation));
    line.addAll(properties);
    line.addAll(List.of("-cp", installation.classPath(), "synod.Main"));
    line.addAll(List.of(installation.configurationName().toString(), id));
    return line;
  }

  /**
   * Whether Linux gives huge pages to a process that asks. A replica runs through its young
   * generation several times a second, and misses the TLB at each small page.
   */
  private static boolean hasHugePages() {
    try {
      return !Files.readString(HUGE_PAGES).contains("[never]");
    } catch (IOException otherSystem) {
      return false;
    }
  }

  /** They stand last, so they win. */
  static List<String> userOptions(Installation installation) {
    return Installation.arguments(installation.variable("SYNOD_JAVA_OPTS"));
  }

  /** All options of the user, with those that each JVM takes from its environment. */
  static String given(Installation installation) {
    return String.join(
        " ",
        installation.variable("JAVA_TOOL_OPTIONS"),
        installation.variable("JDK_JAVA_OPTIONS"),
        String.join(" ", userOptions(installation)));
  }

  /** Starts a command in the background; the process id is that of its program. */
  static Process detach(Installation installation, List<String> command, Path output)
      throws IOException {
    List<String> line = Background.detached(command);
    PrivateFiles.open(output).close();
    Process process =
        start(
            installation,
            new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile()));
    process.getOutputStream().close();
    return process;
  }

  /** Runs a JVM until it ends, and returns its exit code. It ends with the launcher. */
  static int run(Installation installation, List<String> options) throws IOException {
    List<String> line = new ArrayList<>(List.of(program()));
    line.addAll(options);
    return run(installation, new ProcessBuilder(line).inheritIO());
  }

  /** While this process sends its output to the standard error, so does the program. */
  static int run(Installation installation, ProcessBuilder program) throws IOException {
    boolean isDiverted = System.out.equals(System.err);
    Process process =
        start(
            installation,
            isDiverted ? program.redirectOutput(ProcessBuilder.Redirect.PIPE) : program);
    Thread end = new Thread(() -> terminate(process, installation), "end-with-the-launcher");
    // It stays: removing it throws if a signal has ended the process.
    Runtime.getRuntime().addShutdownHook(end);
    if (isDiverted) {
      process.getInputStream().transferTo(System.err);
    }
    return process.onExit().join().exitValue();
  }

  private static void terminate(Process process, Installation installation) {
    try {
      if (process.isAlive()) {
        Signals.terminate(process.toHandle(), installation.run());
      }
    } catch (IOException e) {
      process.destroyForcibly();
    }
    process.onExit().join();
  }

  private static Process start(Installation installation, ProcessBuilder program)
      throws IOException {
    program.environment().putAll(installation.environment());
    return program.start();
  }
}
