package synod.server.recorder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.server.differential.RandomRequests;
import synod.store.recorded.RecordedLog;

/**
 * Records what the code on the class path does at a level. It is a step of a release: see {@code
 * docs/CONTRIBUTING.md}.
 */
final class Recorder {
  private static final Path SCRIPTS = Path.of("src/server/src/test/resources/recorder");
  private static final Pattern HEADER = Pattern.compile("(.+), levels (\\d+)\\.\\.(\\d*)");

  private Recorder() {}

  /** The script of one log. */
  record Script(String name, int lowestLevel, int highestLevel, List<String> lines) {
    private static Script parse(String text) {
      List<String> lines = text.lines().filter(line -> !line.matches("(#.*)?")).toList();
      Matcher header = HEADER.matcher(lines.get(0));
      if (!header.matches()) {
        throw new IllegalArgumentException("not 'log NAME, levels N..[M]': " + lines.get(0));
      }
      int highest = header.group(3).isEmpty() ? Byte.MAX_VALUE : Integer.parseInt(header.group(3));
      return new Script(
          header.group(1),
          Integer.parseInt(header.group(2)),
          highest,
          lines.subList(1, lines.size()));
    }

    RecordedLog record(int level) throws IOException {
      GrowingLog log = new GrowingLog(level);
      LogScript script = new LogScript(log, new RandomRequests(), name.hashCode() + level);
      for (String line : lines) {
        try {
          script.run(line);
        } catch (RuntimeException e) {
          throw new IllegalStateException("log '" + name + "': " + line, e);
        }
      }
      return new RecordedLog(name, log.slots());
    }
  }

  static List<Script> scriptsOf(int level) throws IOException {
    List<Script> scripts = new ArrayList<>();
    try (Stream<Path> files = Files.list(SCRIPTS)) {
      for (Path file : files.filter(each -> !each.endsWith("README.txt")).sorted().toList()) {
        String[] logs = Files.readString(file).replaceAll("\n +", " ").split("(?m)^log ", -1);
        Stream.of(logs).skip(1).map(Script::parse).forEach(scripts::add);
      }
    }
    scripts.removeIf(script -> level < script.lowestLevel || level > script.highestLevel);
    return scripts;
  }

  /** Takes a level. Adds the logs that its file lacks, and never changes the others. */
  public static void main(String[] arguments) throws IOException {
    int level = Integer.parseInt(arguments[0]);
    Path file = RecordedLog.fileOf(level);
    List<RecordedLog> logs = Files.exists(file) ? RecordedLog.read(file) : new ArrayList<>();
    for (Script script : scriptsOf(level)) {
      if (logs.stream().noneMatch(log -> log.name().equals(script.name))) {
        logs.add(script.record(level));
        System.out.println(script.name + ": " + logs.getLast().slots().size() + " slots");
      }
    }
    RecordedLog.write(logs, file);
  }
}
