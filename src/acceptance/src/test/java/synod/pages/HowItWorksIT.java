package synod.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/**
 * Types the console commands of {@code docs/how-it-works.md} on five processes. Each must print the
 * lines below it, in their order. Numbers may differ, and "..." stands for omitted text.
 */
@Tag("full")
@Tag("tools")
class HowItWorksIT {
  private static final Path PAGE = OperatorPages.HOME.resolve("docs/how-it-works.md");
  private static final Pattern STEP = Pattern.compile("(?m)^synod> (.*)\n((?:(?!synod>|`).*\n)*)");
  private static final Pattern EXEC = Pattern.compile("(?m)^ +./run-cluster.sh exec '(.*)'$");

  private final Processes processes = new Processes();
  private String output = "";

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  @Test
  void theConsolePrintsWhatThePageShows(@TempDir Path directory) {
    List<MatchResult> steps = STEP.matcher(OperatorPages.read(PAGE)).results().toList();
    assertTrue(steps.size() > 5, "finds " + steps.size() + " commands");
    processes.startIn(directory);

    for (MatchResult step : steps) {
      String command = withActualSlot(step.group(1));
      String shown = step.group(2);
      if (command.matches("history|explain .*")) {
        // These report on a restart or an election that may still be under way.
        Await.until(command + " prints\n" + shown, () -> prints(command, shown), () -> output);
      } else {
        assertTrue(prints(command, shown), () -> command + " prints\n" + output);
      }
    }
  }

  /** The exercise of {@code learn.md}. A slot that no command had reached gets a no-op. */
  @Test
  void theSlotThatWasOpenWhenTheLeaderDiedIsExplained(@TempDir Path directory) {
    String page = OperatorPages.read(OperatorPages.HOME.resolve("docs/internals/learn.md"));
    List<String[]> lines =
        EXEC.matcher(page).results().map(line -> ("exec' '" + line.group(1)).split("' '")).toList();
    processes.startIn(directory);
    var load = CompletableFuture.supplyAsync(() -> ConsoleRun.script(processes, lines.get(0)));
    Await.until(
        "the load runs", () -> (Long) processes.call(1, "DBSIZE") > 100, processes::lastLines);

    processes.process(5).kill();

    processes.awaitLeader(processes.others(5));
    String leader = ConsoleRun.script(processes, lines.get(1)).output();
    Matcher elected = Pattern.compile("(?m)^ +elected .* (\\d+)$").matcher(leader);
    assertTrue(elected.find(), leader);
    String next = "explain " + (Long.parseLong(elected.group(1)) + 1);
    String slot = ConsoleRun.script(processes, "exec", next).output();
    assertTrue(slot.contains("  adopted ") || slot.contains("no-op"), slot);
    assertEquals(0, load.join().exitCode(), load.join().output());
  }

  /** The reader explains the slot that the previous answer has named. */
  private String withActualSlot(String command) {
    boolean namesASlot = command.matches("explain \\d+");
    return namesASlot ? output.replaceAll("(?s).*'(explain \\d+)'.*", "$1") : command;
  }

  private boolean prints(String command, String shown) {
    ConsoleRun run = ConsoleRun.script(processes, "exec", command);
    output = run.output();
    String rest = withoutNumbers(output);
    for (String line : shown.lines().toList()) {
      String wanted = withoutNumbers(line.replace("...", "")).strip();
      int at = rest.indexOf(wanted);
      if (at < 0) {
        return false;
      }
      rest = rest.substring(at + wanted.length());
    }
    return run.exitCode() == 0;
  }

  /** A time, a ballot or a list of replicas counts as one number. */
  private static String withoutNumbers(String text) {
    return text.replaceAll("\\d+([.: ]+\\d+)*", "N").replaceAll(" +", " ");
  }
}
