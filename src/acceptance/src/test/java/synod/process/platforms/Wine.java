package synod.process.platforms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.fixtures.Shell;

/**
 * A real JDK for Windows under Wine. It sees only the drive C:, which has a built checkout. Java
 * resolves symbolic links and could not reach their targets, so the drive has copies.
 */
final class Wine {
  static final String JAVA = "C:/jdk/bin/java.exe";

  /** Each JVM prints this, since Wine lacks {@code GetProcessGroupAffinity}. */
  private static final Pattern AFFINITY_WARNING =
      Pattern.compile(".* VM warning: Attempt to get process group affinity failed: .*\n?");

  private final Path drive;
  private final Workspace checkout;

  Wine(Path prefix) throws IOException, InterruptedException {
    Path jdk = Workspace.jvm("windows").resolve("Library/lib/jvm");
    Map<String, String> variables =
        Map.of(
            "WINEPREFIX",
            prefix.toString(),
            "HOME",
            prefix.toString(),
            "WINEDEBUG",
            "-all",
            "WINEDLLOVERRIDES",
            "mscoree,mshtml=",
            "LC_ALL",
            "C.UTF-8",
            "SYNOD_START_TIMEOUT",
            "300",
            "SYNOD_JAVA_OPTS",
            "-XX:TieredStopAtLevel=1");
    new Workspace(prefix, variables).succeed(List.of(program("wine64"), "winecfg", "-v", "win10"));
    // Through this drive, Java would find the /proc and /sys of Linux.
    Files.delete(prefix.resolve("dosdevices/z:"));
    drive = prefix.resolve("drive_c");
    checkout = new Workspace(Workspace.cloneTo(drive.resolve("my synod")), variables);
    copy(jdk, drive.resolve("jdk"));
    Files.createDirectory(file("target"));
    for (String built : List.of("synod.jar", "synod-client.jar", "synod-testing.jar", "lib")) {
      copy(Workspace.HOME.resolve("target").resolve(built), file("target"));
    }
  }

  private void copy(Path from, Path to) throws IOException, InterruptedException {
    checkout.succeed(List.of("cp", "-rL", from.toString(), to.toString()));
  }

  Shell run(List<String> command) throws IOException, InterruptedException {
    Shell result = checkout.run(command);
    return new Shell(result.exitCode(), withoutWarning(result.output()));
  }

  String succeed(List<String> command) throws IOException, InterruptedException {
    return withoutWarning(checkout.succeed(command));
  }

  private static String withoutWarning(String output) {
    return AFFINITY_WARNING.matcher(output).replaceAll("").strip();
  }

  Map<String, String> variables() {
    return checkout.variables();
  }

  /** A file of the checkout. */
  Path file(String name) {
    return checkout.directory().resolve(name);
  }

  static List<String> java(String... arguments) {
    return Stream.concat(
            Stream.of(program("wine64"), JAVA, "-XX:TieredStopAtLevel=1"), Stream.of(arguments))
        .toList();
  }

  private static String program(String name) {
    return Workspace.jvm("wine").resolve("usr/lib/wine").resolve(name).toString();
  }

  /** Copies the class path of this test to the drive. */
  String copyClassPath() throws IOException, InterruptedException {
    Path copies = Files.createDirectory(drive.resolve("cp"));
    List<String> names = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(":")) {
      Path source = Path.of(entry).toAbsolutePath();
      if (Files.exists(source)) {
        copy(source, copies.resolve("" + names.size()));
        names.add("C:/cp/" + names.size());
      }
    }
    return String.join(";", names);
  }

  /** Kills the processes of this prefix, and no others. */
  void end() throws IOException, InterruptedException {
    checkout.run(List.of(program("wineserver"), "-k"));
    checkout.run(List.of(program("wineserver"), "-w"));
  }
}
