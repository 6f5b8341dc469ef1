package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.storage.files.DurableFiles;

/** Reads the ends of the replicas' logs. */
final class Logs {
  private static final int MAX_BYTES = 256 * 1024;
  private static final int LOG_LINES = 40;
  private static final int MERGED_LINES = 60;

  /** An entry begins with its time. The lines below it, such as a stack trace, have none. */
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} ");

  /** With {@code logging.format = json}, an entry is one line. */
  private static final Pattern JSON_TIME = Pattern.compile("\\{\"timestamp\":(\\d{1,18}),");

  private static final DateTimeFormatter LOCAL_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  private static final int TIME_LENGTH = "2026-01-01 00:00:00.000".length();
  private static final String INFO = " INFO ";

  /** The progress of a start, which a replica logs every five seconds. */
  private static final Pattern START = Pattern.compile("starts, and [a-z ]+: \\d+ % of \\d+ MiB");

  /** A replica logs each of these once, and then many lines about the missing leader. */
  private static final Pattern REFUSAL =
      Pattern.compile("replica \\d+ is (refused: |accepted again)");

  private static final Pattern REPLICA = Pattern.compile("replica-(\\d+)\\.log");
  private static final long START_IS_OLD_MS = 15_000;

  private Logs() {}

  /** Prints the end of one log, or of all if {@code id} is empty. */
  static void print(Installation installation, Replicas replicas, String id)
      throws Refused, IOException {
    if (id.isEmpty()) {
      List<List<String>> logs = new ArrayList<>();
      for (String each : replicas.ids()) {
        logs.add(tail(installation.log(each), 0, Integer.MAX_VALUE));
      }
      if (logs.stream().allMatch(List::isEmpty)) {
        System.err.println(
            "no replica has a log that you can read in " + installation.run().resolve("logs"));
      }
      merge(logs, MERGED_LINES).forEach(System.out::println);
      return;
    }
    replicas.member(id);
    if (!Files.isReadable(installation.log(id))) {
      throw new Refused(
          Refused.FAILED,
          "replica " + id + " has no log in " + installation.run().resolve("logs") + " yet");
    }
    tail(installation.log(id), 0, LOG_LINES).forEach(System.out::println);
  }

  /** How far the replicas here have come that still load their data, and so answer nobody. */
  static List<String> starts(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    if (!Files.isReadable(directory)) {
      return lines;
    }
    for (Path file : DurableFiles.list(directory)) {
      Matcher name = REPLICA.matcher(String.valueOf(file.getFileName()));
      long age = System.currentTimeMillis() - file.toFile().lastModified();
      if (name.matches() && age < START_IS_OLD_MS) {
        Matcher start = START.matcher(String.join("", tail(file, 0, 1)));
        if (start.find()) {
          lines.add("replica " + name.group(1) + " " + start.group());
        }
      }
    }
    return lines;
  }

  /** The last lines of a file after an offset; none if there is no such file. */
  static List<String> tail(Path file, long from, int most) throws IOException {
    if (!Files.isReadable(file)) {
      return List.of();
    }
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
      long length = content.length();
      // A file that has become shorter is a new one.
      long begin = Math.max(from > length ? 0 : from, length - MAX_BYTES);
      byte[] end = new byte[(int) (length - begin)];
      content.seek(begin);
      content.readFully(end);
      return last(new String(end, UTF_8).lines().toList(), most);
    }
  }

  /** The {@link #tail} of a log, after the last earlier lines about refused peers. */
  static List<String> tailWithRefusals(Path file, long from, int most) throws IOException {
    List<String> all = tail(file, from, Integer.MAX_VALUE);
    List<String> earlier = all.subList(0, Math.max(0, all.size() - most));
    List<String> lines =
        new ArrayList<>(last(earlier.stream().filter(REFUSAL.asPredicate()).toList(), most));
    lines.addAll(last(all, most));
    return lines;
  }

  private static List<String> last(List<String> lines, int most) {
    return lines.subList(Math.max(0, lines.size() - most), lines.size());
  }

  /**
   * The last events of several logs, in the order of their times. The lines below an event of level
   * INFO are left out: they are the settings of a start.
   */
  static List<String> merge(List<List<String>> logs, int most) {
    List<List<String>> events = new ArrayList<>();
    for (List<String> log : logs) {
      List<String> event = new ArrayList<>();
      for (String line : log) {
        if (time(line).isPresent()) {
          event = new ArrayList<>(List.of(line));
          events.add(event);
        } else if (!event.isEmpty() && !event.get(0).startsWith(INFO, TIME_LENGTH)) {
          event.add(line);
        }
      }
    }
    events.sort(Comparator.comparing(event -> time(event.get(0)).orElseThrow()));
    return last(events.stream().flatMap(List::stream).toList(), most);
  }

  /** The time of an entry as the text format has it; empty for a line below an entry. */
  private static Optional<String> time(String line) {
    Matcher json = JSON_TIME.matcher(line);
    if (json.lookingAt()) {
      return Optional.of(LOCAL_TIME.format(Instant.ofEpochMilli(Long.parseLong(json.group(1)))));
    }
    return TIME.matcher(line).lookingAt()
        ? Optional.of(line.substring(0, TIME_LENGTH))
        : Optional.empty();
  }
}
