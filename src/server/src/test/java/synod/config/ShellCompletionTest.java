package synod.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/** The shells complete the ids of a configuration in any layout, and run none of its text. */
@Tag("full")
final class ShellCompletionTest {
  private static final Path DIST =
      Path.of(System.getProperty("synod.home", "."), "src/dist").toAbsolutePath();

  private static final String CONFIGURATION =
      """
      replicas = [
        { id = 1, host = "$(touch ran)" }, {id:2, host = "`touch ran`"}
        {
          id = 13
          other-id = 7
        }
        # { id = 8 }
        // { id = 9 }
        { id = $(touch ran) }
      ]
      """;

  @Test
  void bashOffersTheIds(@TempDir Path directory) throws Exception {
    Tools.need("bash", "bash");
    String script =
        ". \"$0\"; COMP_WORDS=(synod stop ''); COMP_CWORD=2; _synod; echo \"${COMPREPLY[*]}\"";

    assertEquals("1 2 13\n", run(directory, "bash", "-c", script, completion(directory, "bash")));
  }

  @Test
  void zshOffersTheIds(@TempDir Path directory) throws Exception {
    Tools.need("zsh", "zsh");
    String script = "compadd() { echo ${(P)2}; }; words=(synod stop ''); CURRENT=3; . \"$0\"";

    assertEquals("1 2 13\n", run(directory, "zsh", "-fc", script, completion(directory, "zsh")));
  }

  @Test
  void bothOfferTheKeywordsOfConfig(@TempDir Path directory) throws Exception {
    Tools.need("zsh", "zsh");
    String bash =
        ". \"$0\"; COMP_WORDS=(synod config ''); COMP_CWORD=2; _synod; echo \"${COMPREPLY[*]}\"";
    String zsh = "compadd() { echo ${(P)2}; }; words=(synod config ''); CURRENT=3; . \"$0\"";

    assertEquals("get set\n", run(directory, "bash", "-c", bash, completion(directory, "bash")));
    assertEquals("get set\n", run(directory, "zsh", "-fc", zsh, completion(directory, "zsh")));
  }

  @Test
  void bashOffersTheOptionsOfRecover(@TempDir Path directory) throws Exception {
    Tools.need("bash", "bash");
    String script =
        ". \"$0\"; COMP_WORDS=(synod recover --a); COMP_CWORD=2; _synod; echo \"${COMPREPLY[*]}\"";

    assertEquals("--above\n", run(directory, "bash", "-c", script, completion(directory, "bash")));
  }

  @Test
  void zshOffersTheOptionsOfRestore(@TempDir Path directory) throws Exception {
    Tools.need("zsh", "zsh");
    String script = "compadd() { echo ${(P)2}; }; words=(synod restore -); CURRENT=3; . \"$0\"";

    assertEquals(
        "--until --until-slot --above --cluster-id\n",
        run(directory, "zsh", "-fc", script, completion(directory, "zsh")));
  }

  /** Fills the table of commands into a template, as {@code build.sh} does. */
  private static String completion(Path directory, String shell) throws Exception {
    String table = DIST + "/../console/src/main/resources/synod/tools/console/shell/help.txt";
    String words = run(directory, "awk", "-v", "as=words", "-f", DIST + "/commands.awk", table);
    String commands =
        shell.equals("bash")
            ? words.replaceAll("\t.*\n", " ")
            : words.replace("'", "'\\''").replaceAll(".+", "'$0'");
    String template = Files.readString(DIST.resolve("completion." + shell));
    return Files.writeString(
            directory.resolve("completion"), template.replace("@COMMANDS@", commands))
        .toString();
  }

  private static String run(Path directory, String... command) throws Exception {
    Path file = Files.writeString(directory.resolve("synod.conf"), CONFIGURATION);
    ProcessBuilder shell = new ProcessBuilder(command).directory(directory.toFile());
    shell.redirectErrorStream(true).environment().put("SYNOD_CONF", file.toString());
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertFalse(Files.exists(directory.resolve("ran")));
    return output;
  }
}
