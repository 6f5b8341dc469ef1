package synod.server.admin;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.replica.api.Administration;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.transport.Clock;

/**
 * The commands of Redis about durability. An acknowledged write is on the disks of a quorum, so
 * {@code WAIT} and {@code WAITAOF} have nothing to wait for. {@code SAVE}, {@code BGSAVE} and
 * {@code BGREWRITEAOF} make a snapshot at this replica, which also lets it shorten its log.
 */
public final class SaveCommands {
  private static final Logger LOG = LoggerFactory.getLogger(SaveCommands.class);

  private final ReplicatedStore store;
  private final Clock clock;
  private final Administration replica;
  private final LongSupplier changes;
  private final Job save = new Job();
  private final Job rewrite = new Job();
  private Instant savedAt;
  private long savedChanges;

  /** Redis treats saves and rewrites as separate jobs, and reports each in {@code INFO}. */
  private static final class Job {
    private boolean isRunning;
    private boolean hasFailed;
    private long lastSeconds = -1;
    private long runs;
  }

  /** {@code changes} counts the changes of keys. */
  public SaveCommands(
      ReplicatedStore store, Administration replica, LongSupplier changes, Clock clock) {
    this.clock = clock;
    this.savedAt = clock.timeOfDay();
    this.changes = changes;
    this.store = store;
    this.replica = replica;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.exclusive("save", 1, "Makes a snapshot at this replica", this::save)
            .with(Trait.AUDITED, Trait.NOT_IN_TRANSACTION)
            .in(Category.ADMIN),
        CommandSpec.exclusive("bgsave", -1, "[SCHEDULE]: begins a snapshot", this::beginSave)
            .with(Trait.AUDITED)
            .in(Category.ADMIN),
        CommandSpec.exclusive("bgrewriteaof", 1, "Begins a snapshot", this::beginRewrite)
            .with(Trait.AUDITED)
            .in(Category.ADMIN),
        CommandSpec.local(
                "lastsave",
                1,
                "When the last snapshot was made, in seconds since 1970",
                call -> call.answer(new Reply.Int(lastSave())))
            .in(Category.ADMIN, Category.FAST),
        CommandSpec.local("wait", 3, "The replicas that surely have all writes", this::await)
            .with(Trait.OF_CONNECTION)
            .in(Category.CONNECTION, Category.BLOCKING),
        CommandSpec.local("waitaof", 4, "The disks that surely have them", this::awaitDisks)
            .with(Trait.OF_CONNECTION)
            .in(Category.CONNECTION, Category.BLOCKING));
  }

  // ---------------------------------------------------------------- waits

  private void await(Call call) {
    long wanted = call.integer(1);
    checkTimeout(call, 2);
    call.answer(others(wanted));
  }

  /** One disk of the quorum counts as the local one, although it may not be this replica's. */
  private void awaitDisks(Call call) {
    long local = call.integer(1);
    if (local != 0 && local != 1) {
      throw CommandError.of("value is out of range, value must between 0 and 1");
    }
    long wanted = Decimal.parse(call.argument(2)).orElse(-1);
    if (wanted < 0) {
      throw CommandError.of("value is out of range, must be positive");
    }
    checkTimeout(call, 3);
    call.answer(Reply.array(new Reply.Int(1), others(wanted)));
  }

  private static void checkTimeout(Call call, int index) {
    Arguments arguments = new Arguments(call.arguments());
    if (arguments.integer(index, "timeout is not an integer or out of range") < 0) {
      throw CommandError.of("timeout is negative");
    }
  }

  private Reply others(long wanted) {
    return new Reply.Int(Math.max(0, Math.min(wanted, replica.status().quorums().phase2() - 1)));
  }

  // ---------------------------------------------------------------- snapshots

  private void save(Call call) {
    begin(call, save, refusal -> call.answer(refusal.map(Reply::error).orElse(Reply.OK)));
  }

  /** A save never has to wait for a rewrite here, so {@code SCHEDULE} changes nothing. */
  private void beginSave(Call call) {
    if (call.size() == 2 && call.is(1, "CANCEL")) {
      throw CommandError.of(
          save.isRunning
              ? "a snapshot that has begun cannot be cancelled"
              : "Background saving is currently not in progress or scheduled");
    }
    if (call.size() > 2 || (call.size() == 2 && !call.is(1, "SCHEDULE"))) {
      throw CommandError.syntax();
    }
    begin(call, save, SaveCommands::log);
    call.answer(new Reply.Simple("Background saving started"));
  }

  private void beginRewrite(Call call) {
    begin(call, rewrite, SaveCommands::log);
    call.answer(new Reply.Simple("Background append only file rewriting started"));
  }

  private static void log(Optional<String> refusal) {
    refusal.ifPresent(why -> LOG.warn("makes no snapshot, although a client has asked: {}", why));
  }

  /**
   * A linearizable read first brings this replica up to date. Without a quorum the snapshot is made
   * anyway, as a backup is. {@code then} gets the reason if there is no snapshot.
   */
  private void begin(Call call, Job job, Consumer<Optional<String>> then) {
    if (job.isRunning) {
      throw CommandError.of(
          job == save
              ? "Background save already in progress"
              : "Background append only file rewriting already in progress");
    }
    job.isRunning = true;
    long began = clock.now();
    store.read(outcome -> {
      long included = changes.getAsLong();
      replica.snapshot(result -> call.post(() -> then.accept(end(job, began, included, result))));
    });
  }

  private Optional<String> end(Job job, long began, long includedChanges, CopyResult result) {
    job.isRunning = false;
    job.hasFailed = result instanceof CopyResult.Refused;
    job.lastSeconds = TimeUnit.NANOSECONDS.toSeconds(clock.now() - began);
    job.runs++;
    if (result instanceof CopyResult.Refused refused) {
      return Optional.of(refused.why());
    }
    savedAt = clock.timeOfDay();
    savedChanges = Math.max(savedChanges, includedChanges);
    return Optional.empty();
  }

  /** As in Redis, the start of the process counts as a save. So does every automatic snapshot. */
  private long lastSave() {
    long automatic = replica.upkeep().snapshotAt().map(Instant::getEpochSecond).orElse(0L);
    return Math.max(automatic, savedAt.getEpochSecond());
  }

  /**
   * The section Persistence of {@code INFO}. The server opens once its data is loaded, and a failed
   * write of the log ends the process.
   */
  public Map<String, Object> info() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("loading", 0);
    lines.put("rdb_changes_since_last_save", changes.getAsLong() - savedChanges);
    lines.put("rdb_last_save_time", lastSave());
    lines.put("rdb_bgsave_in_progress", save.isRunning ? 1 : 0);
    lines.put("rdb_last_bgsave_status", save.hasFailed ? "err" : "ok");
    lines.put("rdb_last_bgsave_time_sec", save.lastSeconds);
    lines.put("rdb_saves", save.runs);
    lines.put("aof_enabled", 1);
    lines.put("aof_rewrite_in_progress", rewrite.isRunning ? 1 : 0);
    lines.put("aof_rewrite_scheduled", 0);
    lines.put("aof_last_rewrite_time_sec", rewrite.lastSeconds);
    lines.put("aof_last_bgrewrite_status", rewrite.hasFailed ? "err" : "ok");
    lines.put("aof_rewrites", rewrite.runs);
    lines.put("aof_last_write_status", "ok");
    return lines;
  }
}
