package synod.process.platforms;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;
import synod.fixtures.Tools;

/** The README's test command, with all the settings in which a laptop may differ from CI. */
@Tag("full")
@Tag("alone")
@Tag("platforms")
class ForeignMachineIT {
  /** Maven's start script needs these. They come from BusyBox, and the path has no shell. */
  private static final List<String> PROGRAMS =
      List.of("cat", "dirname", "expr", "ls", "tr", "uname");

  private static final String OPTIONS =
      "-XX:ActiveProcessorCount=16 -Dio.netty.transport.noNative=true -Duser.language=tr -Duser.country=TR";

  @Test
  void theQuickTestsPass(@TempDir Path directory) throws Exception {
    Tools.need("busybox", "busybox");
    Tools.need("mvn", "maven");
    String jdk = System.getProperty("java.home");
    Path bin = Files.createDirectory(directory.resolve("bin"));
    for (String program : PROGRAMS) {
      Files.createSymbolicLink(bin.resolve(program), Path.of(find("busybox")));
    }
    Path clone = Workspace.cloneTo(directory.resolve("clone"));
    Workspace laptop =
        new Workspace(
            clone, Map.of("PATH", bin.toString(), "JAVA_HOME", jdk, "JAVA_TOOL_OPTIONS", OPTIONS));

    new Workspace(clone, Map.of()).succeed(List.of("./run-cluster.sh", "help"));
    String output = laptop.succeed(List.of(find("mvn"), "-B", "-V", "verify"));

    assertTrue(output.contains("locale: tr_TR"));
  }

  private static String find(String program) throws Exception {
    return Shell.run("command -v " + program).output().strip();
  }
}
