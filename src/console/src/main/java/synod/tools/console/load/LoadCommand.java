package synod.tools.console.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.system.PrivateFiles;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.load.Chart;
import synod.tools.load.LoadPlan;
import synod.tools.load.LoadRun;
import synod.tools.load.Result;

/**
 * {@code load}: runs the load generator, prints the result, and draws a chart. Removes its keys at
 * the end. If the console is killed before that, the next load removes them.
 */
public final class LoadCommand {
  public static final List<String> KINDS =
      Stream.of(LoadPlan.Kind.values()).map(LoadPlan.Kind::toString).toList();

  private static final List<String> PARAMETERS =
      List.of("put|get|mix", "[CLIENTS]", "[SECONDS]", "[SIZE]");
  private static final List<String> DEFAULTS = List.of("", "16", "10", "100");
  private static final Pattern SIZE =
      Pattern.compile("([0-9]{1,9})(B|KIB|MIB|)", Pattern.CASE_INSENSITIVE);
  private static final int KIB = 1024;

  private static final DateTimeFormatter FILE_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneId.systemDefault());

  private final ClusterClient client;
  private final Screen screen;
  private final Path directory;
  private final ConsoleCommand.Waiter waiter;

  /** {@code directory}: where the charts are written. */
  public LoadCommand(
      ClusterClient client, Screen screen, Path directory, ConsoleCommand.Waiter waiter) {
    this.client = client;
    this.screen = screen;
    this.directory = directory;
    this.waiter = waiter;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "load", PARAMETERS, "run many clients and draw a chart; Enter ends", this::load);
  }

  // ---------------------------------------------------------------- arguments

  /** Parses the arguments, and fills in defaults. */
  static LoadPlan parsePlan(List<String> arguments) throws ConsoleCommand.Failed {
    return new LoadPlan(
        parseKind(arguments.get(0)),
        parseNumber("clients", argument(arguments, 1), LoadPlan.MAX_CLIENTS),
        parseSeconds(argument(arguments, 2)),
        parseSize(argument(arguments, 3)));
  }

  private static String argument(List<String> arguments, int at) {
    return at < arguments.size() ? arguments.get(at) : DEFAULTS.get(at);
  }

  private static LoadPlan.Kind parseKind(String argument) throws ConsoleCommand.Failed {
    if (!KINDS.contains(argument.toLowerCase(Locale.ROOT))) {
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "a load is put, get or mix, not '%s'; such as: load put 64 10 1KiB",
              RawText.decode(argument)));
    }
    return LoadPlan.Kind.valueOf(argument.toUpperCase(Locale.ROOT));
  }

  public static int parseSeconds(String argument) throws ConsoleCommand.Failed {
    return parseNumber("seconds", argument, LoadPlan.MAX_SECONDS);
  }

  private static int parseNumber(String name, String argument, int max)
      throws ConsoleCommand.Failed {
    int number = argument.matches("[0-9]{1,9}") ? Integer.parseInt(argument) : 0;
    if (number < 1 || number > max) {
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "%s: a whole number from 1 to %d is allowed, not '%s'",
              name,
              max,
              RawText.decode(argument)));
    }
    return number;
  }

  private static int parseSize(String argument) throws ConsoleCommand.Failed {
    Matcher size = SIZE.matcher(argument);
    long bytes = size.matches() ? Long.parseLong(size.group(1)) * unit(size.group(2)) : 0;
    if (bytes < 1 || bytes > LoadPlan.MAX_VALUE_BYTES) {
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "size: from 1 to %d bytes are allowed, such as 100, 4KiB or 1MiB, not '%s'",
              LoadPlan.MAX_VALUE_BYTES,
              RawText.decode(argument)));
    }
    return (int) bytes;
  }

  private static int unit(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "KIB" -> KIB;
      case "MIB" -> KIB * KIB;
      default -> 1;
    };
  }

  // ---------------------------------------------------------------- the run

  private void load(List<String> arguments) throws ConsoleCommand.Failed {
    LoadPlan plan = parsePlan(arguments);
    Keys keys = new Keys(client, plan);
    client.firstReachable();
    if (plan.kind().reads()) {
      screen.print("puts the " + plan.keys() + " keys " + LoadPlan.KEY_PREFIX + "* that are read");
      keys.put();
    }
    screen.print(plan + " on " + plan.keys() + " keys");
    LoadOutput output = new LoadOutput(screen, plan);
    Result result;
    List<Chart.Mark> marks;
    try (LoadEvents events = new LoadEvents(client.replicas(), leader())) {
      events.awaitConnections();
      LoadRun run = LoadRun.start(plan, targets(), client.access(), output);
      waiter.await(run.done());
      result = run.stop();
      marks = events.marks();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConsoleCommand.Failed("interrupted; the keys " + LoadPlan.KEY_PREFIX + "* remain");
    }
    output.clearProgress();
    output.printResult(result, marks);
    screen.print("picture: " + writeChart(result, marks));
    if (result.total().isOutage()) {
      throw new ConsoleCommand.Failed("no request succeeded; 'status' shows the replicas");
    }
    try {
      keys.remove();
    } catch (ConsoleCommand.Failed e) {
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "the keys %s* remain, the next load removes them: %s",
              LoadPlan.KEY_PREFIX,
              e.getMessage()));
    }
  }

  /** The selected replica, or all. */
  private List<InetSocketAddress> targets() {
    return Address.sockets(client.selected().map(List::of).orElse(client.replicas()));
  }

  private int leader() {
    try {
      return (int) client.callRepeatable("SYNOD", "LEADER").number();
    } catch (ConsoleCommand.Failed e) {
      return 0;
    }
  }

  private Path writeChart(Result result, List<Chart.Mark> marks) throws ConsoleCommand.Failed {
    String name =
        "load-" + result.plan().kind() + "-" + FILE_TIME.format(result.startedAt()) + ".svg";
    Path file = directory.resolve(name).toAbsolutePath();
    try {
      PrivateFiles.createDirectories(directory);
      return PrivateFiles.write(file, Chart.svg(result, marks));
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(file + " cannot be written: " + e.getMessage());
    }
  }

  /** The keys of the load generator in the store. Each request has many of them. */
  public static final class Keys {
    private static final int MAX_PER_REQUEST = 200;
    private static final int MAX_REQUEST_BYTES = 256 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ClusterClient client;
    private final LoadPlan plan;

    public Keys(ClusterClient client, LoadPlan plan) {
      this.client = client;
      this.plan = plan;
    }

    void put() throws ConsoleCommand.Failed {
      String value = "x".repeat(plan.valueBytes());
      int step = Math.max(1, Math.min(MAX_PER_REQUEST, MAX_REQUEST_BYTES / plan.valueBytes()));
      try (StoreWriter store = new StoreWriter(client, TIMEOUT)) {
        for (int from = 0; from < plan.keys(); from += step) {
          List<String> arguments = new ArrayList<>(List.of("MSET"));
          for (String name : names(from, Math.min(plan.keys(), from + step))) {
            arguments.addAll(List.of(name, value));
          }
          store.callSure(arguments.toArray(String[]::new));
        }
      }
    }

    /** Removes all possible keys, also those of an earlier load that was killed. */
    public void remove() throws ConsoleCommand.Failed {
      try (StoreWriter store = new StoreWriter(client, TIMEOUT)) {
        for (int from = 0; from < LoadPlan.MAX_KEYS; from += MAX_PER_REQUEST) {
          store.delete(names(from, Math.min(LoadPlan.MAX_KEYS, from + MAX_PER_REQUEST)));
        }
      }
    }

    private static List<String> names(int from, int to) {
      return IntStream.range(from, to).mapToObj(LoadPlan::keyName).toList();
    }
  }
}
