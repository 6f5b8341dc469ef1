package synod.process.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** The live view in a real terminal, which tmux is: keys go in, and what stands there is read. */
@Tag("full")
class TopIT {
  private static final Pattern SERVING =
      Pattern.compile("serving: leader (\\d), quorum (\\d) of 5");

  @TempDir Path directory = Path.of("");

  @Test
  void aPersonCrashesTheLeadersProposerAndKillsItAndSeesTheElection() throws Exception {
    Tools.need("tmux", "tmux");
    String socket = directory.resolve("tmux").toString();
    try (Processes processes = new Processes()) {
      processes.startIn(directory);
      tmux(
          socket,
          "-f",
          "/dev/null",
          "new-session",
          "-d",
          "-x",
          "120",
          "-y",
          "40",
          console(processes));
      await(socket, "the prompt", "synod>$");
      keys(socket, "top", "Enter");
      await(socket, "five that serve", "serving: leader \\d, quorum 5 of 5");
      int leader = leader(screen(socket));

      keys(socket, String.valueOf(leader), "c", "p");
      await(socket, "the crash", leader + "  proposer crashed: ");
      await(socket, "the restart", leader + "  proposer restarted");
      await(socket, "five that serve again", "serving: leader \\d, quorum 5 of 5");

      keys(socket, "k", "y");
      await(socket, "the dead process", leader + ". +down");
      await(socket, "an election", "starts an election with a token");
      await(socket, "four that serve", "serving: leader \\d, quorum 4 of 5");
      assertTrue(leader(screen(socket)) != leader, () -> screen(socket));

      tmux(socket, "resize-window", "-x", "80", "-y", "24");
      await(socket, "the frame at 80x24", "(?s)Synod  serving.*\\? help  q quit\\s*$");
      assertEquals(24, screen(socket).stripTrailing().lines().count(), () -> screen(socket));

      keys(socket, "q");
      await(socket, "the prompt again", "synod>$");
      keys(socket, "leader", "Enter");
      await(socket, "an answer at the prompt", "(?m)^replica \\d");

      for (int i = 0; i < 5; i++) {
        keys(socket, "top", "Enter");
        await(socket, "the view again", "q quit$");
        keys(socket, "C-c");
        await(socket, "the prompt after Ctrl-C", "synod>$");
        assertFalse(screen(socket).contains("error"), () -> screen(socket));
      }
    } finally {
      end(socket);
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
        Processes.ALL.stream()
            .map(id -> id + ") kill -9 " + processes.process(id).pid() + " ;;")
            .collect(Collectors.joining(" "));
    Path launcher = directory.resolve("launcher.sh");
    Files.writeString(
        launcher, "#!/bin/sh\n[ $1 = kill ] || exit 1\ncase $2 in " + pids + " esac\n");
    assertTrue(launcher.toFile().setExecutable(true));
    return ConsoleRun.command(processes, launcher, "console").stream()
        .collect(Collectors.joining("' '", "env TERM=screen LC_ALL=C.UTF-8 '", "'"));
  }

  private static void await(String socket, String what, String pattern) {
    Pattern wanted = Pattern.compile(pattern);
    Await.until(
        what, () -> wanted.matcher(screen(socket).stripTrailing()).find(), () -> screen(socket));
  }

  private static String screen(String socket) {
    return tmux(socket, "capture-pane", "-p");
  }

  /** Each is a key or a word of several. */
  private static void keys(String socket, String... keys) {
    List<String> arguments = new ArrayList<>(List.of("send-keys"));
    arguments.addAll(List.of(keys));
    tmux(socket, arguments.toArray(String[]::new));
  }

  private static void end(String socket) {
    if (Files.exists(Path.of(socket))) {
      tmux(socket, "kill-server");
    }
  }

  private static String tmux(String socket, String... arguments) {
    List<String> command = new ArrayList<>(List.of("tmux", "-S", socket));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, process.waitFor(), () -> command + ": " + output);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
