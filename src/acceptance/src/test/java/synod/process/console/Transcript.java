package synod.process.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.tools.console.Commands;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.TransferCommands;

/**
 * Replays a file with lines of the console. Each must succeed, and print the text below it.
 *
 * <p>The transcripts mask the parts that vary. {@code <*>} is any text within a line, and {@code
 * ...} any number of lines. {@code <n>} is a number; {@code <new>} is one that later lines repeat
 * as {@code <last>}. In a line with a mask, the width of a column does not count.
 */
public final class Transcript {
  private static final Path TRANSCRIPTS = Path.of("src/acceptance/src/test/resources/console");
  private static final Pattern TOKEN = Pattern.compile("<\\*>|<n>|<new>| +|.[^< ]*");

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Map<String, String> values = new HashMap<>();
  private final Path directory;

  /** The directory is {@code <dir>} in a transcript. Its file {@code launcher} is the launcher. */
  public Transcript(Path directory) {
    this.directory = directory;
    define("<dir>", directory.toString());
  }

  void define(String placeholder, String value) {
    values.put(placeholder, value);
  }

  /** Runs all lines at the replicas with these client ports, and reports each difference. */
  public void replay(String name, int... ports) throws IOException {
    String transcript = Files.readString(TRANSCRIPTS.resolve(name));
    List<String> steps = Stream.of(transcript.split("(?m)^synod> ", -1)).skip(1).toList();
    assertFalse(steps.isEmpty());
    List<String> changed = new ArrayList<>();
    Commands console = console(ports);
    for (String step : steps) {
      List<String> lines = withValues(step).lines().toList();
      output.reset();
      // The user ends a trace or a stream of events at once, and lets a load finish.
      console.waitWith(step.startsWith("load") ? CountDownLatch::await : done -> {});
      boolean succeeded = console.run(lines.get(0));
      if (!hasPrinted(lines.subList(1, lines.size())) || !succeeded) {
        String verb = succeeded ? "-- prints:\n" : "-- fails:\n";
        changed.add("synod> " + step + verb + output.toString(UTF_8));
      }
    }
    assertTrue(changed.isEmpty(), () -> name + "\n" + String.join("", changed));
  }

  private Commands console(int... ports) {
    List<Address> addresses =
        IntStream.rangeClosed(1, ports.length)
            .mapToObj(id -> new Address(id, "127.0.0.1", ports[id - 1]))
            .toList();
    return new Commands(
        new ClusterClient(addresses),
        new Screen(new PrintStream(output, true, UTF_8), 0, Screen.Style.PLAIN),
        new Commands.Locations(launcher(), directory),
        TransferCommands::new);
  }

  Path launcher() {
    return directory.resolve("launcher");
  }

  private String withValues(String step) {
    String text = step;
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace(value.getKey(), value.getValue());
    }
    return text;
  }

  private boolean hasPrinted(List<String> expected) {
    String pattern = expected.stream().map(Transcript::pattern).collect(joining());
    Matcher printed = Pattern.compile(pattern).matcher(output.toString(UTF_8));
    boolean matches = printed.matches();
    if (matches && printed.groupCount() > 0) {
      values.put("<last>", printed.group(1));
    }
    return matches;
  }

  private static String pattern(String line) {
    if (line.equals("...")) {
      return "(?s:.*\\R)?";
    }
    if (Stream.of("<*>", "<n>", "<new>").noneMatch(line::contains)) {
      return Pattern.quote(line) + "\\R";
    }
    return TOKEN.matcher(line).results().map(one -> token(one.group())).collect(joining()) + "\\R";
  }

  private static String token(String text) {
    return switch (text.strip()) {
      case "<*>" -> ".*";
      case "<n>" -> "[0-9][0-9.,]*";
      case "<new>" -> "([0-9]+)";
      case "" -> " +";
      default -> Pattern.quote(text);
    };
  }
}
