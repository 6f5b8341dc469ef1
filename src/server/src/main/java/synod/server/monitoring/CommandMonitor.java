package synod.server.monitoring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.CalledCommands;
import synod.commands.Reply;
import synod.config.LiveSettings;
import synod.diagnostics.LatencySpikes;
import synod.diagnostics.Subscription;
import synod.paxos.ReplicaId;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandSpec;
import synod.server.call.CommandStats;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Feed;
import synod.server.call.ServerStats;
import synod.server.call.StoreEvents;
import synod.store.log.SessionId;
import synod.transport.Clock;

/**
 * Observes the commands of a server's clients and of their scripts: their statistics, the slow log
 * and the clients that {@code MONITOR}.
 */
public final class CommandMonitor implements StoreEvents.Listener {
  /**
   * A command in the slow log, with truncated arguments and the time of its arrival. {@code
   * isCostly}: its own execution was slow, rather than its wait.
   */
  record SlowCommand(
      long id,
      long unixSeconds,
      long micros,
      List<Bytes> arguments,
      Client client,
      boolean isCostly) {}

  /** The order of magnitude for a warm JVM. */
  private static final long NANOS_PER_STEP = 20;

  private final ReplicaId self;
  private final Clock clock;
  private final ServerStats totals;
  private final CommandTable commands;
  private final Map<String, Optional<CommandSpec>> scripted = new HashMap<>();
  private final List<Consumer<String>> listeners = new ArrayList<>();
  private final ArrayDeque<SlowCommand> slow = new ArrayDeque<>();
  private final LatencySpikes spikes = new LatencySpikes();
  private long nextId;
  private LiveSettings settings = LiveSettings.DEFAULTS;
  private long slowNanos = settings.slowerThan().toNanos();
  private long spikeNanos = settings.latencyThreshold().toNanos();

  public CommandMonitor(ReplicaId self, ServerStats totals, CommandTable commands, Clock clock) {
    this.clock = clock;
    this.self = self;
    this.commands = commands;
    this.totals = totals;
  }

  /** Takes another threshold and length of the slow log. */
  public void apply(LiveSettings other) {
    settings = other;
    slowNanos = other.slowerThan().toNanos();
    spikeNanos = other.latencyThreshold().toNanos();
    trim();
  }

  LiveSettings settings() {
    return settings;
  }

  /** A costly command makes many others slow. They must not push it out of the log. */
  private void trim() {
    while (slow.size() > settings.slowlogLength()) {
      Iterator<SlowCommand> oldestFirst = slow.descendingIterator();
      int spared = 0;
      while (oldestFirst.next().isCostly() && spared <= slow.size() / 2 && oldestFirst.hasNext()) {
        spared++;
      }
      if (spared < slow.size() / 2) {
        oldestFirst.remove();
      } else {
        slow.removeLast();
      }
    }
  }

  /** The commands of all clients, for {@code MONITOR}. */
  Feed feed(Connection connection) {
    return EventFeed.ofCommands(this::follow, totals.monitorDropped, connection);
  }

  private Subscription follow(Consumer<String> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  public void started(Call call) {
    if (isWatched()) {
      show(line(call.database(), call.client().address(), shown(call)));
    }
  }

  private boolean isWatched() {
    return !listeners.isEmpty() && settings.monitor();
  }

  private void show(String line) {
    listeners.forEach(listener -> listener.accept(line));
  }

  /**
   * Formats a command as Redis does: {@code 1339518083.107412 [0 127.0.0.1:60866] "keys" "*"}. The
   * arguments are truncated because lines wait in memory for slow readers.
   */
  private String line(int database, String source, List<Bytes> shown) {
    long ms = clock.timeOfDayMs();
    String arguments = shown.stream().map(CommandMonitor::quoted).collect(Collectors.joining(" "));
    String time = String.format(Locale.ROOT, "%d.%03d000", ms / 1000, ms % 1000);
    return time + " [" + database + " " + source + "] " + arguments;
  }

  /** The beginning of a command, without passwords. */
  private List<Bytes> shown(Call call) {
    List<Bytes> arguments = call.arguments();
    int open = Secrets.openArguments(arguments, commands);
    List<Bytes> shown =
        CommandTable.truncate(arguments.subList(0, Math.min(open, arguments.size())));
    if (open < arguments.size()) {
      shown.add(Bytes.utf8("(redacted)"));
    }
    return shown;
  }

  private static String quoted(Bytes argument) {
    StringBuilder text = new StringBuilder("\"");
    for (byte each : argument.array()) {
      int b = each & 0xff;
      text.append(
          b == '"' || b == '\\'
              ? "\\" + (char) b
              : b >= ' ' && b < 0x7f
                  ? String.valueOf((char) b)
                  : String.format(Locale.ROOT, "\\x%02x", b));
    }
    return text.append('"').toString();
  }

  /** Counts a command whose reply has just been written, and records its latency. */
  public void answered(Call call) {
    Optional<Reply.Failure> failure = call.failure();
    if (failure.isPresent()) {
      totals.recordError(failure.get().text());
    }
    if (call.spec().isEmpty()) {
      return;
    }
    CommandStats stats = call.command().stats();
    if (call.rejected()) {
      stats.recordRejection();
      return;
    }
    long nanos = clock.now() - call.profile().beganAt();
    long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
    stats.recordCall(micros, failure.isEmpty());
    if (!call.carried().isEmpty()) {
      call.carried().forEach(part -> countCarried(call, part, micros));
    }
    if (nanos >= slowNanos) {
      addSlow(call, micros);
    }
    if (nanos >= spikeNanos) {
      spikes.add(
          new LatencySpikes.Spike(
              TimeUnit.MILLISECONDS.toSeconds(clock.timeOfDayMs()), micros / 1000));
    }
  }

  /** Each command of a {@code SYNOD CALL} has the latency of the whole request. */
  private void countCarried(Call whole, Call part, long micros) {
    CommandStats stats = part.command().stats();
    part.failure().ifPresent(failure -> totals.recordError(failure.text()));
    if (whole.failure().isPresent()) {
      stats.recordRejection();
    } else {
      stats.recordCall(micros, part.failure().isEmpty());
    }
  }

  private void addSlow(Call call, long micros) {
    long now = clock.timeOfDayMs();
    long arrived = TimeUnit.MILLISECONDS.toSeconds(now - TimeUnit.MICROSECONDS.toMillis(micros));
    List<Bytes> arguments = shown(call);
    long worked = call.profile().readNanos() + call.profile().steps() * NANOS_PER_STEP;
    boolean isCostly = slowNanos > 0 && worked > slowNanos / 10;
    slow.addFirst(new SlowCommand(nextId++, arrived, micros, arguments, call.client(), isCostly));
    trim();
  }

  List<SlowCommand> latestSlow(long count) {
    return slow.stream().limit(count).toList();
  }

  int slowCount() {
    return slow.size();
  }

  void clearSlow() {
    slow.clear();
  }

  LatencySpikes spikes() {
    return spikes;
  }

  @Override
  public boolean wantsScripts(OptionalLong session) {
    return session.isEmpty() || SessionId.of(session.getAsLong()).replica().equals(self);
  }

  @Override
  public void scriptsCalled(CalledCommands called) {
    called.counts().forEach(this::count);
    if (isWatched()) {
      for (CalledCommands.Call call : called.first()) {
        List<Bytes> shown = CommandTable.truncate(call.arguments());
        show(line(call.database(), "lua", shown));
      }
      totals.monitorDropped.add(called.unlisted());
    }
  }

  private void count(String name, CalledCommands.Count count) {
    Optional<CommandSpec> spec = scripted.computeIfAbsent(name, this::find);
    spec.ifPresent(known -> known.stats().recordScripted(count.calls(), count.failed()));
  }

  private Optional<CommandSpec> find(String name) {
    List<Bytes> words = Stream.of(name.split(" ")).map(Bytes::utf8).toList();
    return commands.find(words.get(0)).map(spec -> spec.resolve(words));
  }

  @Override
  public void skipped() {}
}
