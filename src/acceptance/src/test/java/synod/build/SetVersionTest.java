package synod.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.diagnostics.Version;
import synod.fixtures.Shell;

/** {@code src/dist/set-version.sh} on a copy of the files that are no Java. */
@Tag("full")
class SetVersionTest {
  private static final String VERSION = Version.read();

  @TempDir Path copy = Path.of("");

  @BeforeEach
  void copyTheCheckout() throws IOException, InterruptedException {
    String pack = "tar --exclude=target --exclude=node_modules --exclude=java -cf -";
    String files = " pom.xml README.md run-cluster.sh conf docs src";
    assertEquals(new Shell(0, ""), Shell.run(pack + files + " | tar -C '" + copy + "' -xf -"));
  }

  private Shell inCopy(String script) throws IOException, InterruptedException {
    return Shell.run("cd '" + copy + "' && " + script);
  }

  @Test
  void noFileNamesAnArtifactOfTheOldVersion() throws IOException, InterruptedException {
    assertEquals(0, inCopy("src/dist/set-version.sh 98.7.6").exitCode());

    String artifact =
        "(synod[-_: ]|<version>|[vV]ersion: |This is version )" + VERSION.replace(".", "[.]");
    assertEquals("", inCopy("grep -rIE --exclude=changelog.md '" + artifact + "' .").output());
    assertTrue(Files.readString(copy.resolve("src/dist/chart/Chart.yaml")).contains(": 98.7.6\n"));
  }

  @Test
  void aLibraryOfTheSameVersionAndTheChangelogStay() throws IOException, InterruptedException {
    String library = "<artifactId>other</artifactId>\n<version>" + VERSION + "</version>\n";
    Path pom = Files.writeString(copy.resolve("src/base/pom.xml"), library);
    Path changelog =
        Files.writeString(copy.resolve("docs/reference/changelog.md"), "synod-" + VERSION);

    inCopy("src/dist/set-version.sh 98.7.6");

    assertEquals(library, Files.readString(pom));
    assertEquals("synod-" + VERSION, Files.readString(changelog));
  }

  @Test
  void aWordThatIsNoVersionChangesNothing() throws IOException, InterruptedException {
    Shell refused = inCopy("src/dist/set-version.sh --help");

    assertEquals(new Shell(2, "usage: set-version.sh MAJOR.MINOR.PATCH\n"), refused);
    assertFalse(Files.readString(copy.resolve("pom.xml")).contains("--help"));
  }
}
