package synod.tools.console.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.system.PrivateFiles;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.Poll;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.diagram.Diagram;
import synod.tools.diagram.Ladder;
import synod.tools.diagram.ShiViz;
import synod.tools.diagram.TraceFilter;

/** {@code trace}: records the messages between replicas, and prints or draws them. */
public final class TraceCommand {
  private final ClusterClient client;
  private final Screen screen;
  private final ConsoleCommand.Waiter waiter;
  private Optional<TraceRecording> started = Optional.empty();

  public TraceCommand(ClusterClient client, Screen screen, ConsoleCommand.Waiter waiter) {
    this.client = client;
    this.screen = screen;
    this.waiter = waiter;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "trace",
        List.of("start | TIME|stop [FILE] [slot SLOT | election]"),
        "messages between replicas; FILE is .svg, .txt or .log",
        this::trace);
  }

  private void trace(List<String> arguments) throws ConsoleCommand.Failed {
    Arguments parsed = Arguments.parse(arguments);
    switch (parsed.action()) {
      case START -> start();
      case STOP -> stop(parsed);
      case RECORD -> recordFor(parsed);
    }
  }

  private void start() throws ConsoleCommand.Failed {
    if (started.isPresent()) {
      throw new ConsoleCommand.Failed("a trace is running already; 'trace stop FILE.svg' ends it");
    }
    started = Optional.of(startRecording());
    screen.print(
        "ok: traces until 'trace stop FILE.svg', at most "
            + TraceRecording.MAX_ENTRIES
            + " messages and events");
  }

  private void stop(Arguments parsed) throws ConsoleCommand.Failed {
    TraceRecording recording =
        started.orElseThrow(() ->
            new ConsoleCommand.Failed(
                "no trace is running; 'trace start' begins one, or 'trace 5s'"));
    parsed.checkFile();
    started = Optional.empty();
    output(parsed, recording);
  }

  private void recordFor(Arguments parsed) throws ConsoleCommand.Failed {
    parsed.checkFile();
    TraceRecording recording = startRecording();
    CountDownLatch done = new CountDownLatch(1);
    Daemon.start("trace-end", () -> recording.awaitEnd(parsed.time(), done));
    try {
      waiter.await(done);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    output(parsed, recording);
  }

  private TraceRecording startRecording() throws ConsoleCommand.Failed {
    TraceRecording recording = new TraceRecording(client.replicas());
    if (!recording.awaitStart()) {
      recording.close();
      Poll.requireAdmission(client.replicas());
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    recording.down().forEach(id -> screen.print("replica " + id + " is down: skipped"));
    return recording;
  }

  private void output(Arguments parsed, TraceRecording recording) throws ConsoleCommand.Failed {
    List<Entry> entries = recording.stop();
    recording.warnings().forEach(screen::print);
    List<Entry> selected = TraceFilter.filter(entries, parsed.slot(), parsed.election());
    if (parsed.file().isEmpty()) {
      Ladder.lines(selected).forEach(screen::print);
      return;
    }
    String text =
        switch (parsed.format()) {
          case SVG ->
              Diagram.svg(
                  entries,
                  new Diagram.Options(parsed.title(entries), parsed.slot(), parsed.election()));
          case LADDER -> String.join("\n", Ladder.lines(selected)) + "\n";
          case SHIVIZ -> ShiViz.log(selected);
        };
    screen.print("ok: " + entries.size() + " messages and events, in " + parsed.write(text));
  }

  /**
   * The arguments of {@code trace}.
   *
   * @param time how long to record; zero for {@code start} and {@code stop}
   * @param file an absolute path; empty to print a ladder
   * @param slot the only slot to show, if any
   * @param election whether to show only what belongs to elections
   */
  record Arguments(
      Action action, Duration time, Optional<Path> file, OptionalLong slot, boolean election) {
    private static final Pattern TIME = Pattern.compile("([0-9]{1,6})(ms|s|m)");
    private static final Duration MAX_TIME = Duration.ofMinutes(10);

    enum Action {
      START,
      STOP,
      RECORD
    }

    /** The output format, which the extension of the file selects. */
    enum Format {
      SVG,
      LADDER,
      SHIVIZ
    }

    static Arguments parse(List<String> arguments) throws ConsoleCommand.Failed {
      String first = arguments.get(0);
      List<String> rest = arguments.subList(1, arguments.size());
      if (first.equals("start")) {
        if (!rest.isEmpty()) {
          throw new ConsoleCommand.Failed(
              "'trace start' takes nothing more; FILE and slot go to 'stop'");
        }
        return new Arguments(
            Action.START, Duration.ZERO, Optional.empty(), OptionalLong.empty(), false);
      }
      return first.equals("stop")
          ? parse(Action.STOP, Duration.ZERO, rest)
          : parse(Action.RECORD, parseTime(first), rest);
    }

    private static Arguments parse(Action action, Duration time, List<String> rest)
        throws ConsoleCommand.Failed {
      boolean hasName = !rest.isEmpty() && !isOption(rest.get(0));
      boolean hasFile = hasName && !rest.get(0).equals(RawText.STANDARD_STREAM);
      List<String> options = hasName ? rest.subList(1, rest.size()) : rest;
      Optional<Path> file =
          hasFile ? Optional.of(RawText.absolutePath(rest.get(0))) : Optional.empty();
      boolean election = options.equals(List.of("election"));
      OptionalLong slot = OptionalLong.empty();
      if (options.size() == 2 && options.get(0).equals("slot")) {
        slot = OptionalLong.of(parseSlot(options.get(1)));
      } else if (!election && !options.isEmpty()) {
        throw new ConsoleCommand.Failed(
            String.format(
                Locale.ROOT,
                "'slot NUMBER' or 'election' may follow the file, not '%s'",
                RawText.decode(String.join(" ", options))));
      }
      Arguments parsed = new Arguments(action, time, file, slot, election);
      if (hasFile) {
        parsed.format();
      }
      return parsed;
    }

    private static boolean isOption(String argument) {
      return argument.equals("slot") || argument.equals("election");
    }

    private static Duration parseTime(String argument) throws ConsoleCommand.Failed {
      Matcher time = TIME.matcher(argument.toLowerCase(Locale.ROOT));
      Duration duration = time.matches() ? toDuration(time) : Duration.ZERO;
      if (duration.isZero() || duration.compareTo(MAX_TIME) > 0) {
        throw new ConsoleCommand.Failed(
            String.format(
                Locale.ROOT,
                "a trace takes 'start', 'stop' or a time up to 10m, such as 5s or 500ms, not '%s'",
                RawText.decode(argument)));
      }
      return duration;
    }

    private static Duration toDuration(Matcher time) {
      long number = Long.parseLong(time.group(1));
      return switch (time.group(2)) {
        case "ms" -> Duration.ofMillis(number);
        case "m" -> Duration.ofMinutes(number);
        default -> Duration.ofSeconds(number);
      };
    }

    private static long parseSlot(String argument) throws ConsoleCommand.Failed {
      if (!argument.matches("[0-9]{1,18}") || Long.parseLong(argument) == 0) {
        throw new ConsoleCommand.Failed(
            "a slot is a number from 1 on, not '" + RawText.decode(argument) + "'");
      }
      return Long.parseLong(argument);
    }

    Format format() throws ConsoleCommand.Failed {
      String name = file.map(Path::toString).orElse("").toLowerCase(Locale.ROOT);
      if (name.endsWith(".svg")) {
        return Format.SVG;
      }
      if (name.endsWith(".txt")) {
        return Format.LADDER;
      }
      if (name.endsWith(".log")) {
        return Format.SHIVIZ;
      }
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "a trace goes to FILE.svg (a diagram), FILE.txt (a ladder) or FILE.log (for ShiViz), not"
                  + " '%s'",
              file.map(Path::getFileName).map(Path::toString).orElse("")));
    }

    String title(List<Entry> entries) {
      if (slot.isPresent()) {
        return "These messages concern slot " + slot.getAsLong();
      } else if (!election) {
        return "The replicas exchange these messages";
      }
      return entries.stream()
          .filter(
              entry -> entry.fact() instanceof Fact.Happened event && event.kind().equals("Led"))
          .max(Comparator.comparingLong(Entry::micros))
          .map(led -> "Replica " + led.replica() + " becomes the leader")
          .orElse("No replica becomes the leader during this trace");
    }

    /** Fails before the recording if the file cannot be written after it. */
    void checkFile() throws ConsoleCommand.Failed {
      if (file.isPresent()) {
        Path path = file.get();
        Optional<Path> parent = Optional.ofNullable(path.getParent());
        boolean writable =
            Files.exists(path)
                ? Files.isRegularFile(path) && Files.isWritable(path)
                : parent.filter(Files::isDirectory).filter(Files::isWritable).isPresent();
        if (!writable) {
          throw new ConsoleCommand.Failed(
              path + " cannot be written: check that its directory exists and is writable");
        }
      }
    }

    Path write(String text) throws ConsoleCommand.Failed {
      Path path = file.orElseThrow();
      try {
        if (Files.isRegularFile(path)) {
          PrivateFiles.closeToOthers(path);
        }
        return PrivateFiles.write(path, text);
      } catch (IOException e) {
        throw new ConsoleCommand.Failed(path + " cannot be written: " + e.getMessage());
      }
    }
  }
}
