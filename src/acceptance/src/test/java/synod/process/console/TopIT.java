package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** The live view in a real terminal, which tmux is: keys go in, and what stands there is read. */
@Tag("full")
@Tag("tools")
class TopIT {
  private static final Pattern SERVING =
      Pattern.compile("serving: leader (\\d), quorum (\\d) of 3");

  @TempDir Path directory = Path.of("");

  @Test
  void aPersonCrashesTheLeadersProposerAndKillsItAndSeesTheElection() throws Exception {
    Tools.need("tmux", "tmux");
    try (Processes processes = new Processes()) {
      processes.startThree(directory);
      try (Tmux terminal = Tmux.open(directory.resolve("tmux"), console(processes))) {
        terminal.await("the prompt", "synod>$");
        terminal.keys("top", "Enter");
        terminal.await("three that serve", "serving: leader \\d, quorum 3 of 3");
        int leader = leader(terminal.screen());

        terminal.keys(String.valueOf(leader), "c", "p");
        terminal.await("the crash", leader + "  proposer crashed: ");
        terminal.await("the restart", leader + "  proposer restarted");
        terminal.await("three that serve again", "serving: leader \\d, quorum 3 of 3");

        terminal.keys("k", "y");
        terminal.await("the dead process", leader + ". +down");
        terminal.await("an election", "starts an election with a token");
        terminal.await("two that serve", "serving: leader \\d, quorum 2 of 3");
        assertTrue(leader(terminal.screen()) != leader, terminal::screen);

        terminal.run("resize-window", "-x", "80", "-y", "24");
        terminal.await("the frame at 80x24", "(?s)Synod  serving.*\\? help  q quit\\s*$");
        assertEquals(24, terminal.screen().stripTrailing().lines().count(), terminal::screen);

        terminal.keys("q");
        terminal.await("the prompt again", "synod>$");
        terminal.keys("leader", "Enter");
        terminal.await("an answer at the prompt", "(?m)^replica \\d");

        for (int i = 0; i < 5; i++) {
          terminal.keys("top", "Enter");
          terminal.await("the view again", "q quit$");
          terminal.keys("C-c");
          terminal.await("the prompt after Ctrl-C", "synod>$");
          assertFalse(terminal.screen().contains("error"), terminal::screen);
        }
      }
    }
  }

  private static int leader(String screen) {
    Matcher serving = SERVING.matcher(screen);
    assertTrue(serving.find(), screen);
    return Integer.parseInt(serving.group(1));
  }

  /** The console, with a launcher that kills the processes of this test. */
  private String console(Processes processes) throws IOException {
    String pids =
        Processes.THREE.stream()
            .map(id -> id + ") kill -9 " + processes.process(id).pid() + " ;;")
            .collect(Collectors.joining(" "));
    Path launcher = directory.resolve("launcher.sh");
    Files.writeString(
        launcher, "#!/bin/sh\n[ $1 = kill ] || exit 1\ncase $2 in " + pids + " esac\n");
    assertTrue(launcher.toFile().setExecutable(true));
    return ConsoleRun.command(processes, launcher, "console").stream()
        .collect(Collectors.joining("' '", "env TERM=screen LC_ALL=C.UTF-8 '", "'"));
  }
}
