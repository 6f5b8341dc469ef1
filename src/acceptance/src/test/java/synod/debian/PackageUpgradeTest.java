package synod.debian;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;

/**
 * What the package's scripts do to three running units. A directory stands for the root, and small
 * scripts for the programs that they call.
 */
@Tag("full")
class PackageUpgradeTest {
  private static final List<String> RESTARTS =
      List.of("restart synod@1.service", "restart synod@2.service", "restart synod@3.service");

  @TempDir Path root = Path.of("");

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }

  private void program(String name, String body) throws IOException {
    write(name, "#!/bin/sh\n" + body + "\n");
    assertTrue(root.resolve(name).toFile().setExecutable(true));
  }

  private void java(String home, int version) throws IOException {
    program(home + "/bin/java", "echo 'openjdk version \"" + version + ".0.1\" 2025-10-21' >&2");
  }

  @BeforeEach
  void install() throws IOException {
    for (String name :
        List.of(
            "run/systemd/system/any",
            "etc/default/synod",
            "etc/synod/synod.conf",
            "usr/share/synod/defaults/synod.conf",
            "calls")) {
      write(name, "");
    }
    write("units", "synod@1.service\nsynod@2.service\nsynod@3.service\n");
    write("properties/User", "synod\n");
    java(".", 25);
    java("17", 17);
    java("25", 25);
    program("bin/adduser", "");
    program("bin/install", "");
    program("bin/policy-rc.d", "");
    program("bin/runuser", "export AS=$2; shift 3; exec \"$@\"");
    program("bin/synod", "");
    program("bin/deb-systemd-invoke", "echo \"$*\" >>\"$ROOT/calls\"; [ $2 != \"$BROKEN\" ]");
    program(
        "bin/systemctl",
        """
        case $1 in
          list-units) cat "$ROOT/units" ;;
          show-environment) echo "PATH=$ROOT/bin:/usr/bin:/bin" ;;
          show) cat "$ROOT/properties/${3#--property=}" 2>/dev/null || true ;;
        esac\
        """);
  }

  private static String text(String script) throws IOException {
    return Files.readString(Path.of("src/dist/debian", script));
  }

  private Shell run(String script, String action, String variables) throws Exception {
    return Shell.run(
        String.join(
            "\n",
            "unset JAVA_HOME; export ROOT='" + root + "'; export PATH=$ROOT/bin:$PATH " + variables,
            "set -- " + action + " 0.8.0",
            text(script).replaceAll("(?<=\\s)/(?=(etc|run|usr/share|var)/)", "\\$ROOT/")));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(root.resolve("calls"));
  }

  private static void assertFails(Shell ended, String cause) {
    assertEquals(1, ended.exitCode(), ended.output());
    assertTrue(ended.output().contains(cause), ended.output());
  }

  @Test
  void theOldVersionStaysInstalledUntilTheUnitsHaveANewJava() throws Exception {
    java(".", 17);
    assertFails(run("preinst", "upgrade", ""), "java is Java 17");
    assertFails(run("preinst", "upgrade", "JAVA_HOME=$ROOT/25"), "/etc/default/synod");

    write("etc/default/synod", "JAVA_HOME=" + root.resolve("gone"));
    assertFails(run("preinst", "upgrade", ""), "there is no " + root.resolve("gone"));

    write("etc/default/synod", "JAVA_HOME=\"" + root.resolve("25") + "\"");
    assertEquals(new Shell(0, ""), run("preinst", "upgrade", "JAVA_HOME=$ROOT/17"));
  }

  @Test
  void aQuoteInOneVariableHidesNoOther() throws Exception {
    write("units", "synod@1.service\n");
    write("properties/Environment", "\"SYNOD_REQUIREPASS=a\\\" \\$b'\" SYNOD_RUN=/data\n");
    write("etc/default/synod", "JAVA_HOME=" + root.resolve("17"));
    assertFails(run("preinst", "upgrade", ""), "java is Java 17");

    program("bin/synod", "echo \"$SYNOD_REQUIREPASS $SYNOD_RUN\" >\"$ROOT/seen\"");
    run("postinst", "configure", "");
    assertEquals("a\" $b' /data\n", Files.readString(root.resolve("seen")));
  }

  @Test
  void anyJavaWillDoWhileNoReplicaRuns() throws Exception {
    java(".", 17);
    write("units", "");

    assertEquals(new Shell(0, ""), run("preinst", "upgrade", ""));
  }

  @Test
  void noUnitRestartsUntilAllPassTheCheck() throws Exception {
    program("bin/synod", "[ \"$*\" != 'preflight 3' ]");
    assertFails(run("postinst", "configure", ""), "synod@3.service would not start");
    assertEquals(List.of(), calls());

    program("bin/synod", "");
    assertEquals(0, run("postinst", "configure", "").exitCode());
    assertEquals(RESTARTS, calls());
  }

  @Test
  void aUnitThatDoesNotStartEndsTheUpgrade() throws Exception {
    assertFails(run("postinst", "configure", "BROKEN=synod@1.service"), "does not start");

    assertEquals(RESTARTS.subList(0, 1), calls());
  }

  @Test
  void theCheckHasTheUserTheVariablesAndTheMemoryOfTheUnit() throws Exception {
    write("units", "synod@1.service\n");
    write("properties/Environment", "SYNOD_RUN=/data \"SYNOD_DATA=/my disk\" SYNOD_JOIN=false\n");
    write("properties/EnvironmentFiles", root.resolve("more") + " (ignore_errors=yes)\n");
    write("properties/MemoryMax", "1073741824\n");
    write("more", "SYNOD_JOIN = true\r\n");
    write(
        "etc/default/synod",
        """
        #SYNOD_CONF=none
        SYNOD_JAVA_OPTS=-Xmx1g \\
        -Xms1g
        SYNOD_REQUIREPASS='a $(b) "c'
        """);
    program("bin/synod", "env | grep -E '^(AS|JAVA_HOME|SYNOD_.*)=' | sort >\"$ROOT/seen\"");

    run("postinst", "configure", "JAVA_HOME=$ROOT/17 SYNOD_CONF=other");

    assertEquals(
        """
        AS=synod
        SYNOD_DATA=/my disk
        SYNOD_JAVA_OPTS=-XX:MaxRAM=1073741824 -Xmx1g -Xms1g
        SYNOD_JOIN=true
        SYNOD_REQUIREPASS=a $(b) "c
        SYNOD_RUN=/data
        """,
        Files.readString(root.resolve("seen")));
  }

  /** No file of the new package exists while preinst runs. */
  @Test
  void theScriptsAgreeWithEachOtherAndWithTheLauncher() throws IOException {
    assertEquals(
        text("postinst").split("# -{20,}", -1)[1], text("preinst").split("# -{20,}", -1)[1]);
    String launcher = Files.readString(Path.of("run-cluster.sh"));
    String needed = launcher.replaceFirst("(?s).*\"\\$version\" -ge (\\d+).*", "$1");
    assertTrue(text("preinst").contains("-lt " + needed + " ]"), needed);
  }
}
