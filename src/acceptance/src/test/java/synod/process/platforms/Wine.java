package synod.process.platforms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import synod.fixtures.Tools;

/** A real JDK for Windows under Wine. It sees only the drive C:, which has a built checkout. */
final class Wine {
  static final String JAVA = "C:/jdk/bin/java.exe";

  private final Path drive;
  private final Workspace checkout;

  Wine(Path prefix) throws IOException, InterruptedException {
    Tools.need("wine", "wine");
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
    new Workspace(prefix, variables).succeed(List.of("wine", "winecfg", "-v", "win10"));
    // Through this drive, Java would find the /proc and /sys of Linux.
    Files.delete(prefix.resolve("dosdevices/z:"));
    drive = prefix.resolve("drive_c");
    Files.createSymbolicLink(drive.resolve("jdk"), jdk);
    checkout = new Workspace(Workspace.cloneTo(drive.resolve("my synod")), variables);
    Files.createDirectory(file("target"));
    for (String built : List.of("synod.jar", "synod-client.jar", "synod-testing.jar", "lib")) {
      checkout.succeed(List.of("cp", "-r", Workspace.HOME + "/target/" + built, "target"));
    }
  }

  Workspace checkout() {
    return checkout;
  }

  /** A file of the checkout. */
  Path file(String name) {
    return checkout.directory().resolve(name);
  }

  static List<String> java(String... arguments) {
    return Stream.concat(Stream.of("wine", JAVA, "-XX:TieredStopAtLevel=1"), Stream.of(arguments))
        .toList();
  }

  /** Links the class path of this test into the drive. */
  String linkClassPath() throws IOException {
    Path links = Files.createDirectory(drive.resolve("cp"));
    List<String> names = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(":")) {
      Files.createSymbolicLink(links.resolve("" + names.size()), Path.of(entry).toAbsolutePath());
      names.add("C:/cp/" + names.size());
    }
    return String.join(";", names);
  }

  /** Kills the processes of this prefix, and no others. */
  void end() throws IOException, InterruptedException {
    checkout.run(List.of("wineserver", "-k"));
    checkout.run(List.of("wineserver", "-w"));
  }
}
