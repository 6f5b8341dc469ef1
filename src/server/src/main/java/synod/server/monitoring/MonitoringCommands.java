package synod.server.monitoring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.config.LiveSettings;
import synod.diagnostics.LatencySpikes;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.CommandStats;
import synod.server.call.CommandTable;
import synod.server.call.Subcommands;

/** {@code LATENCY} and {@code MONITOR}. */
public final class MonitoringCommands {
  /** The last bucket of LATENCY HISTOGRAM ends at 2^27 microseconds, about two minutes. */
  private static final int MAX_EXPONENT = 27;

  private static final int MAX_BAR_LENGTH = 40;

  private static final String ADVICE =
      "SYNOD COSTS tells whether one client holds up the others. SLOWLOG GET lists the slow commands,"
          + " also those\nthat only had to wait. A write waits for the disks of a quorum. If only writes"
          + " are slow, disks\nare slow. If reads are slow as well, there was an election (see the"
          + " log) or the network is slow. The event\n'fsync' covers this replica's disk only: ask"
          + " the other replicas too. 'INFO latencystats' has percentiles.\n";

  private final CommandMonitor monitor;
  private final LatencySpikes syncs;
  private final CommandTable commands;

  /** Latency events: a slow command, and a slow sync of the log on this replica's disk. */
  private final Map<String, LatencySpikes> events = new LinkedHashMap<>();

  /** {@code syncs}: the slow syncs of this replica's disk. */
  public MonitoringCommands(CommandMonitor monitor, LatencySpikes syncs, CommandTable commands) {
    this.monitor = monitor;
    this.syncs = syncs;
    this.commands = commands;
    events.put("command", monitor.spikes());
    events.put("fsync", syncs);
  }

  public List<CommandSpec> specs() {
    return List.of(
        latency().spec("The latency of commands and syncs"),
        CommandSpec.admin("monitor", 1, "Streams every command, if allowed", this::monitor)
            .with(Trait.OF_CONNECTION, Trait.AUDITED, Trait.NOT_IN_TRANSACTION));
  }

  private Subcommands latency() {
    return new Subcommands(
        "latency",
        Category.SLOW,
        List.of(
            CommandSpec.admin(
                "latest", 2, "The last and the worst spike of each event", this::latest),
            CommandSpec.admin("history", 3, "event: its spikes, one a second", this::history),
            CommandSpec.admin("reset", -2, "[event...]: removes the spikes", this::resetSpikes)
                .with(Trait.AUDITED),
            CommandSpec.admin(
                "histogram", -2, "[command...]: latencies of commands", this::histograms),
            CommandSpec.admin("graph", 3, "event: its spikes as bars", this::graph),
            CommandSpec.admin("doctor", 2, "Explains the spikes", this::doctor)));
  }

  private void monitor(Call call) {
    if (!monitor.settings().monitor()) {
      throw CommandError.of(
          "MONITOR is off, because it shows all keys and values to any client. To turn it on, set"
              + " 'clients.monitor = true' in conf/synod.conf and reload it, or use CONFIG SET");
    }
    call.followAfterAnswer(() -> monitor.feed(call.connection()));
    call.afterAnswer(() -> call.client().setMonitoring(true));
    call.answer(Reply.OK);
  }

  // ---------------------------------------------------------------- LATENCY: spikes

  private void latest(Call call) {
    List<Reply> latest = new ArrayList<>();
    for (var event : events.entrySet()) {
      List<LatencySpikes.Spike> all = event.getValue().all();
      if (!all.isEmpty()) {
        LatencySpikes.Spike last = all.getLast();
        latest.add(
            Reply.array(
                Reply.text(event.getKey()),
                new Reply.Int(last.unixSeconds()),
                new Reply.Int(last.ms()),
                new Reply.Int(event.getValue().worst())));
      }
    }
    call.answer(new Reply.Array(latest));
  }

  private List<LatencySpikes.Spike> spikes(Call call) {
    LatencySpikes named = events.get(call.text(2).toLowerCase(Locale.ROOT));
    return named == null ? List.of() : named.all();
  }

  private void history(Call call) {
    call.answer(new Reply.Array(spikes(call).stream().map(MonitoringCommands::reply).toList()));
  }

  private void graph(Call call) {
    List<LatencySpikes.Spike> spikes = spikes(call);
    if (spikes.isEmpty()) {
      throw CommandError.of("No samples available for event '" + call.quoted(2) + "'");
    }
    long worst = spikes.stream().mapToLong(LatencySpikes.Spike::ms).reduce(1, Math::max);
    StringBuilder text = new StringBuilder();
    for (LatencySpikes.Spike spike : spikes) {
      Instant at = Instant.ofEpochSecond(spike.unixSeconds());
      String bar = "#".repeat((int) (MAX_BAR_LENGTH * spike.ms() / worst));
      text.append(String.format(Locale.ROOT, "%s %6d ms %s\n", at, spike.ms(), bar));
    }
    call.answer(new Reply.Verbatim(text.toString()));
  }

  private static Reply reply(LatencySpikes.Spike spike) {
    return Reply.array(new Reply.Int(spike.unixSeconds()), new Reply.Int(spike.ms()));
  }

  /** Answers the number of events that had spikes. */
  private void resetSpikes(Call call) {
    List<String> names = call.textsFrom(2);
    long reset =
        events.entrySet().stream()
            .filter(event ->
                names.isEmpty() || names.stream().anyMatch(event.getKey()::equalsIgnoreCase))
            .filter(event -> event.getValue().forget())
            .count();
    call.answer(new Reply.Int(reset));
  }

  private void doctor(Call call) {
    String found =
        summary("command", monitor.spikes()) + summary("sync of this replica's disk", syncs);
    call.answer(new Reply.Verbatim(found + ADVICE));
  }

  private String summary(String event, LatencySpikes spikes) {
    Duration slow = monitor.settings().latencyThreshold();
    if (slow.equals(LiveSettings.NEVER)) {
      return "No "
          + event
          + " is measured: "
          + (monitor.settings().ownLatencyThreshold().isPresent()
              ? LiveSettings.LATENCY
              : LiveSettings.SLOWER_THAN)
          + " is off.\n";
    }
    long threshold = slow.toMillis();
    int seconds = spikes.all().size();
    return seconds == 0
        ? String.format(Locale.ROOT, "No %s took longer than %d ms.\n", event, threshold)
        : String.format(
            Locale.ROOT,
            "In %s a %s took longer than %d ms, the worst %d ms.\n",
            seconds == 1 ? "1 second" : seconds + " seconds",
            event,
            threshold,
            spikes.worst());
  }

  // ---------------------------------------------------------------- LATENCY HISTOGRAM

  private void histograms(Call call) {
    List<String> names = call.textsFrom(2);
    Map<String, CommandStats> found = commands.stats();
    found
        .entrySet()
        .removeIf(each -> each.getValue().calls() == 0 || !isSelected(each.getKey(), names));
    call.answer(Reply.pairs(found, MonitoringCommands::histogram));
  }

  private static boolean isSelected(String command, List<String> names) {
    return names.isEmpty()
        || names.contains(command.replace('|', ' '))
        || names.stream().anyMatch(command::equalsIgnoreCase);
  }

  /** The cumulative number of calls below each power of two, without buckets that add nothing. */
  private static Reply histogram(CommandStats stats) {
    List<Reply> buckets = new ArrayList<>();
    long previous = 0;
    for (int exponent = 0; exponent <= MAX_EXPONENT; exponent++) {
      long calls = stats.callsBelow(exponent);
      if (calls > previous) {
        buckets.add(new Reply.Int(1L << exponent));
        buckets.add(new Reply.Int(calls));
      }
      previous = calls;
    }
    return new Reply.Pairs(
        List.of(
            Reply.text("calls"),
            new Reply.Int(stats.calls()),
            Reply.text("histogram_usec"),
            new Reply.Pairs(buckets)));
  }
}
