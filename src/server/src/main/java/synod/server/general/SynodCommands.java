package synod.server.general;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.LogLine;
import synod.diagnostics.RoleName;
import synod.paxos.DiskStatus;
import synod.replica.api.Diagnostics;
import synod.server.admin.MemberCommands;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Count;
import synod.server.call.Feed;
import synod.server.call.Outcomes;
import synod.server.call.Subcommands;
import synod.server.data.StoreAccess;
import synod.server.monitoring.Costs;
import synod.server.monitoring.EventFeed;
import synod.store.Audit;
import synod.store.StoreReader;
import synod.store.log.Outcome;
import synod.store.tables.StateSummary;

/**
 * The command {@code SYNOD}, and those of its subcommands that read the state of this replica:
 *
 * <pre>
 *   SYNOD READY [VOTER|WHY]      OK once the store serves through this replica (and it votes)
 *   SYNOD LOG [from] [count]     lines: slot time (ms since 1970) commands text
 *   SYNOD HASH [from] [count]    lines: slot chain keys digest, with hexadecimal hashes. Replicas
 *                                with the same state have the same hashes
 *   SYNOD COSTS [count]          lines: client|command|key, microseconds, calls, failed calls, name
 *   SYNOD STALE GET key          value, slots behind, ms behind
 *   SYNOD EVENTS [FIELDS]        each event as a sentence, or as in {@link synod.diagnostics.EventLine}
 *   SYNOD TRACE [FIELDS]         lines, see {@link synod.diagnostics.TraceFormat}
 * </pre>
 */
public final class SynodCommands {
  private static final int DEFAULT_LOG_LINES = 20;
  private static final int MAX_LOG_LINES = 1000;
  private static final int MAX_HASHES = 10_000;
  private static final int DEFAULT_COSTS = 10;
  private static final int MAX_COSTS = 1000;
  private static final String VOTING = DiskStatus.of(DiskStatus.Kind.VOTING).toString();

  private static final String FULL =
      "refuses new ones: close some, or raise clients.max-connections with 'config set'";

  private final Diagnostics replica;
  private final StoreAccess store;
  private final Count dropped;
  private final Costs costs;
  private final Pause pause;

  /** {@code dropped} counts the events that slow readers have missed. */
  public SynodCommands(
      Diagnostics replica, StoreAccess store, Count dropped, Costs costs, Pause pause) {
    this.replica = replica;
    this.store = store;
    this.dropped = dropped;
    this.costs = costs;
    this.pause = pause;
  }

  public List<CommandSpec> specs() {
    return List.of(
        new Subcommands("synod", Category.CONNECTION, readers())
            .spec("About this replica")
            .with(Trait.FOR_SUBSCRIBERS, Trait.NOT_IN_TRANSACTION));
  }

  private List<CommandSpec> readers() {
    return List.of(
        CommandSpec.basic(
            "ready",
            -2,
            "[VOTER|WHY]: answers OK once the store serves here, and this replica votes",
            this::ready),
        CommandSpec.basic("leader", 2, "The id of the leader, or nil", this::leader),
        CommandSpec.basic("status", 2, "The status of this replica", this::status),
        CommandSpec.admin("log", -2, "[from] [count]: applied slots, the last 20", this::log),
        CommandSpec.admin("hash", -2, "[from] [count]: hashes of applied slots", this::hash),
        CommandSpec.admin("audit", 2, "Compares the whole store with its hash", this::audit),
        CommandSpec.admin(
            "costs",
            -2,
            "[count]: the clients, commands and keys that cost the most in the last minute",
            this::costs),
        CommandSpec.admin("events", -2, "[FIELDS]: streams every event", this::events)
            .with(Trait.OF_CONNECTION),
        CommandSpec.admin("trace", -2, "[FIELDS]: streams every message", this::trace)
            .with(Trait.OF_CONNECTION),
        new CommandSpec(
            new Usage(
                    "stale",
                    4,
                    Kind.READ,
                    Keys.THIRD,
                    "GET key: reads this replica's state; value, slots behind, ms behind")
                .with(Trait.PASSES_CATCH_UP)
                .in(Category.STRING),
            this::stale));
  }

  /** A read that a quorum confirms, which waits until this replica has caught up. */
  private void ready(Call call) {
    if (call.size() == 2) {
      store.confirm(Outcomes.to(call, confirmed -> Reply.OK));
    } else if (call.size() == 3 && call.is(2, "VOTER")) {
      store.confirm(Outcomes.to(call, confirmed -> voter()));
    } else if (call.size() == 3 && call.is(2, "WHY")) {
      store.confirm(outcome -> call.run(() -> call.answer(Outcomes.ofReadiness(outcome))));
    } else {
      throw CommandError.syntax();
    }
  }

  private Reply voter() {
    String state = replica.status().stateOf(RoleName.ACCEPTOR);
    return state.equals(VOTING) || MemberCommands.isNonVoting(replica)
        ? Reply.OK
        : new Reply.Failure("NOTVOTING its acceptor is " + state);
  }

  private void leader(Call call) {
    call.answer(replica.leader().<Reply>map(id -> new Reply.Int(id.number())).orElse(Reply.NIL));
  }

  private void status(Call call) {
    Map<String, String> fields =
        MemberCommands.statusFields(
            replica, replica.status(), call.connection().loop().timeOfDay());
    String paused = pause.describe();
    fields.put("busy", paused.isEmpty() ? costs.loudest() : paused);
    if (!paused.isEmpty()) {
      fields.put("client_pause", pause.isOfWrites() ? "write" : "all");
    }
    if (call.client().isInReserve()) {
      fields.put("clients", FULL);
    }
    call.answer(Reply.fields(fields));
  }

  private void costs(Call call) {
    long count = call.size() > 2 ? call.integer(2) : DEFAULT_COSTS;
    if (count < 1 || count > MAX_COSTS || call.size() > 3) {
      throw CommandError.of("SYNOD COSTS [count] takes a number from 1 to " + MAX_COSTS);
    }
    call.answer(Reply.texts(costs.lines((int) count)));
  }

  private void events(Call call) {
    follow(call, fields -> EventFeed.ofEvents(replica, fields, dropped, call.connection()));
  }

  private void trace(Call call) {
    follow(call, fields -> EventFeed.ofTrace(replica, fields, dropped, call.connection()));
  }

  /** Without {@code FIELDS}, a client gets each event as a sentence. */
  private static void follow(Call call, Function<Boolean, Feed> source) {
    boolean fields = call.size() == 3 && call.is(2, "fields");
    if (call.size() > 2 && !fields) {
      throw CommandError.of("SYNOD " + call.text(1) + " takes FIELDS or nothing");
    }
    call.followAfterAnswer(() -> source.apply(fields));
    call.answer(Reply.OK);
  }

  // ---------------------------------------------------------------- LOG, HASH and AUDIT

  private void log(Call call) {
    answerSlots(
        call,
        DEFAULT_LOG_LINES,
        (from, count) ->
            replica.log(from, Math.min(count, MAX_LOG_LINES)).stream().map(SynodCommands::line));
  }

  private static String line(LogLine line) {
    return line.slot() + " " + line.time() + " " + line.commands() + " " + line.text();
  }

  private void hash(Call call) {
    answerSlots(
        call,
        1,
        (from, count) ->
            replica.summaries(from, Math.min(count, MAX_HASHES)).stream().map(SynodCommands::line));
  }

  private static String line(StateSummary state) {
    return String.format(
        Locale.ROOT,
        "%d %016x %d %016x",
        state.applied(),
        state.chain(),
        state.keys(),
        state.wholeDigest());
  }

  /** Reads a line for each applied slot, beginning with {@code from}. */
  private interface SlotReader {
    Stream<String> lines(long from, int count);
  }

  /** Parses {@code [from] [count]}. Without {@code from} it answers the newest slots. */
  private void answerSlots(Call call, int byDefault, SlotReader slots) {
    long from = call.size() > 2 ? Decimal.parseUnsigned(call.argument(2)).orElse(-1) : 0;
    long asked = call.size() > 3 ? Decimal.parseUnsigned(call.argument(3)).orElse(-1) : byDefault;
    if (call.size() > 4 || from < 0 || asked < 0) {
      throw CommandError.of("SYNOD " + call.text(1) + " [from] [count] takes a slot and a number");
    }
    int count = (int) Math.min(asked, Integer.MAX_VALUE);
    long first = call.size() > 2 ? from : replica.status().applied() - count + 1;
    call.answerAsync(() -> Reply.texts(slots.lines(Math.max(1, first), count).toList()));
  }

  private void audit(Call call) {
    replica.audit(audit -> call.postAnswer(Reply.fields(fields(audit))));
  }

  private static Map<String, String> fields(Audit audit) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("sound", audit.isConsistent() ? "yes" : "no");
    fields.put("told", line(audit.recorded()));
    fields.put("counted", line(audit.counted()));
    return fields;
  }

  // ---------------------------------------------------------------- STALE

  /**
   * Reads this replica's state, without messages and also without a leader. The age is the time
   * since the leader wrote the last applied slot. It compares the clocks of leader and replica, and
   * is as exact as these agree.
   */
  private void stale(Call call) {
    if (!call.is(2, "get")) {
      throw CommandError.of("SYNOD STALE GET key is all that may be stale");
    }
    if (!replica.status().comparison().diverged().isEmpty()) {
      call.answer(Outcomes.notDone(Outcome.NotDone.of(Outcome.Cause.DIVERGED)));
      return;
    }
    if (replica.level() > 0 && replica.level() < Level.OLDEST_SPOKEN) {
      call.answer(Outcomes.notDone(Outcome.NotDone.of(Outcome.Cause.OLD_LEVEL)));
      return;
    }
    call.answer(new Reply.Deferred(() -> readStale(call)));
  }

  /** Reads the value last: it is then at least as new as the reply says. */
  private Reply readStale(Call call) {
    long applied = replica.status().applied();
    long slots = Math.max(0, replica.status().chosen() - applied);
    long age =
        replica.summaries(applied, 1).stream().mapToLong(replica::age).findFirst().orElse(-1);
    Reply value =
        replica.state().read(List.of(Bytes.utf8("get"), call.argument(3)), store.limits(call));
    return value.equals(StoreReader.LOADING)
        ? value
        : Reply.array(value, new Reply.Int(slots), new Reply.Int(age));
  }
}
