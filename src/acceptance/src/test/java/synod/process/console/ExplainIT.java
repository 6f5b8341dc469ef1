package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.UserText;
import synod.fixtures.Awkward;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** The console explains what five processes did and what was done to them. */
@Tag("full")
@Tag("tools")
class ExplainIT {
  private final Processes processes = new Processes();

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  private String exec(String command) {
    return ConsoleRun.of(processes, command).output();
  }

  @Test
  void aSlotAKeyAFailoverAndTheLossOfTheQuorumAreExplained(@TempDir Path directory)
      throws IOException {
    processes.startIn(directory);
    showsAwkwardNames(processes.awaitLeader(Processes.ALL), directory);
    int leader = processes.awaitLeader(Processes.ALL);
    int other = leader == 3 ? 2 : 3;
    processes.set(other, "colour", "blue");
    processes.set(other, "2", "two");

    String key = exec("explain colour");
    assertTrue(key.contains("by a client through replica " + other), key);
    String slot = key.replaceAll("(?s).*last in slot (\\d+).*", "$1");
    String story = exec("explain " + slot);
    assertTrue(story.contains("set colour blue"), story);
    assertTrue(story.contains("counted by replica " + leader), story);
    System.out.println(key + story);
    String number = exec("explain key 2");
    assertTrue(number.startsWith("key 2, version "), number);
    assertTrue(number.contains("set 2 two: by a client through replica " + other), number);

    processes.process(leader).kill();
    List<Integer> rest = Processes.ALL.stream().filter(id -> id != leader).toList();
    int next = processes.awaitLeader(rest);
    String led = exec("explain leader");
    assertTrue(led.contains("replica " + next + " leads at ballot"), led);
    assertTrue(led.contains("no leader was heard by"), led);
    assertTrue(
        led.matches("(?s).*  token     replica \\d started it.* passed it to replica .*"), led);
    String survivor = "[1-5&&[^" + leader + "]]";
    assertTrue(
        led.matches("(?s).*  phase 1 +\\S+ replicas( " + survivor + "){3,4} promised .*"), led);
    String used = exec("use leader");
    assertTrue(used.contains("commands go to replica " + next), used);
    assertTrue(led.contains("  do        start " + leader), led);
    String history = exec("history 30");
    assertTrue(history.contains("hears nothing any more from " + leader), history);
    assertTrue(history.contains("names replica " + next), history);
    System.out.println(led + history);

    processes.process(rest.get(0)).kill();
    processes.process(rest.get(1)).pause();
    String lost = exec("explain leader");
    assertTrue(lost.contains("nobody leads"), lost);
    assertTrue(lost.contains("silent    replicas"), lost);
    assertTrue(lost.contains("start " + rest.get(0)), lost);
    processes.process(rest.get(1)).resume();
    System.out.println(lost);
  }

  /** The outputs that need real replicas. {@code AwkwardNamesTest} has the others. */
  private void showsAwkwardNames(int leader, Path directory) throws IOException {
    List<String> commands = new ArrayList<>();
    for (String file : List.of("names.svg", "names.txt", "names.log")) {
      commands.add("trace start");
      Awkward.names().forEach(name -> commands.add("put " + UserText.quote(name) + " 1"));
      commands.add("trace stop " + UserText.quote(directory.resolve(file).toString()));
    }
    Awkward.names().forEach(name -> commands.add("explain " + UserText.quote(name)));
    commands.addAll(List.of("log", "log --json", "top once", "costs 99", "history", "status"));
    Path script = Files.write(directory.resolve("script"), commands);

    ConsoleRun run = ConsoleRun.reading(processes, script);

    assertEquals(0, run.exitCode(), run::output);
    Awkward.assertHarmless(run.output());
    assertTrue(run.output().contains("set two\\nlines\\n 1"), run::output);
    for (String file : List.of("names.svg", "names.txt", "names.log")) {
      Awkward.assertHarmless(Files.readString(directory.resolve(file)));
    }

    String line = String.join("", Awkward.TEXTS);
    processes.call(leader, "EVAL", "redis.log(redis.LOG_WARNING, ARGV[1]) return 1", "0", line);
    Await.until(
        "the line of the script is in the log",
        () -> !processes.told(leader, "a script says").isEmpty(),
        processes::lastLines);
    Awkward.assertHarmless(processes.told(leader, "a script says").get(0));
  }
}
