package synod.server.recorder;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.Run;
import synod.paxos.learner.Snapshots;
import synod.store.KvStateMachine;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.caches.CacheEntry;
import synod.store.caches.Caches;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.Numbered;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.recorded.RecordedLog.Slot;
import synod.store.tables.Tables;

/** A log that is being recorded. It plays the leader and the gateways, and applies each slot. */
final class GrowingLog {
  /** The time of day at the time 0 of the log. */
  private static final long BEGINNING = 1_800_000_000_000L;

  private static final ReplicaId LEADER = new ReplicaId(1);

  private final Tables tables;
  private final KvStateMachine machine;
  private final List<Slot> slots = new ArrayList<>();

  /** The id of the next command, by the number of a replica. */
  private final Map<Integer, CommandId> gateways = new TreeMap<>();

  private int level;
  private long time = 1000;

  /** The time of day minus the time of the log. */
  private long dayOffset = BEGINNING;

  private Run run = new Run(new Ballot(1, LEADER), true);
  private boolean knowsTimeOfDay = true;
  private boolean acknowledges = true;
  private List<Answer> answers = List.of();

  /** The recorder also runs on the jars of released versions, so it brings its own storage. */
  private record WithoutSnapshots(Tables tables) implements KvStateMachine.Storage {
    @Override
    public Snapshots snapshots() {
      throw new AssertionError("a recording makes no snapshots");
    }

    @Override
    public void install() {
      throw new AssertionError("a recording installs no snapshots");
    }
  }

  GrowingLog(int level) {
    this(level, new Tables());
  }

  private GrowingLog(int level, Tables tables) {
    this.level = level;
    this.tables = tables;
    this.machine = KvStateMachine.open(new WithoutSnapshots(tables));
  }

  /** A log with the same state, for a trial. */
  GrowingLog copy() {
    Tables same = new Tables();
    SnapshotReader reader = SnapshotReader.into(same);
    try (SnapshotWriter writer = new SnapshotWriter(tables)) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        reader.accept(piece.get());
      }
    }
    GrowingLog copy = new GrowingLog(level, same);
    copy.gateways.putAll(gateways);
    copy.time = time;
    copy.dayOffset = dayOffset;
    copy.run = run;
    copy.knowsTimeOfDay = knowsTimeOfDay;
    copy.acknowledges = acknowledges;
    return copy;
  }

  List<Slot> slots() {
    return slots;
  }

  int level() {
    return level;
  }

  /** The answers to the commands of the last {@link #send}. */
  List<Answer> answers() {
    return answers;
  }

  long versionOf(int database, Bytes key) {
    return machine.versions(database, List.of(key)).get(0);
  }

  /** The place of a key in the index of its cache, if it belongs to one. */
  Optional<Long> placeOf(int database, Bytes key) {
    return Optional.ofNullable(Caches.read(tables).of(database, key))
        .map(cache -> CacheEntry.placeOf(cache, key));
  }

  // ---------------------------------------------------------------- the leader

  /** The next slot is so much later than the last one. */
  void pass(long ms) {
    time += ms;
  }

  void knowTimeOfDay(boolean isKnown) {
    knowsTimeOfDay = isKnown;
  }

  /** Sets the level of a new log, or raises it as {@code upgrade finish} does. */
  void enter(int next) {
    if (!slots.isEmpty() && level >= Level.MEMBERS) {
      List<ReplicaId> ids = IntStream.rangeClosed(1, 3).mapToObj(ReplicaId::new).toList();
      Epoch now = machine.epoch().orElseGet(() -> Epoch.of(Members.of(ids)));
      append(now.next(next, now.members(), now.quorums()).encode());
    }
    level = next;
  }

  /** The next slot opens the run of a higher ballot. */
  void elect() {
    run = new Run(new Ballot(run.stamper().round() + 1, LEADER), true);
  }

  /** The next slot opens a run after an outage, of which the leader counts only a part. */
  void electAfterOutage(long countedMs, long uncountedMs) {
    time += countedMs;
    dayOffset += uncountedMs;
    elect();
  }

  /** Appends a batch of another ballot, whose clock is so many ms ahead. It breaks the run. */
  void appendStray(long aheadMs, List<Numbered> commands) {
    Run other = new Run(new Ballot(run.stamper().round(), new ReplicaId(2)), false);
    apply(batch(time + aheadMs, other, encode(commands)));
  }

  /** Appends the no-op with which a leader fills a gap. It breaks the run. */
  void appendGap() {
    apply(new Batch(level, 0, 0, Run.NONE, Bytes.EMPTY));
  }

  List<CommandResult> append(Bytes commands) {
    Batch batch = batch(time, run, commands);
    if (level >= Level.RUNS) {
      run = new Run(run.stamper(), false);
    }
    return apply(batch);
  }

  private Batch batch(long at, Run of, Bytes commands) {
    long timeOfDay = knowsTimeOfDay ? dayOffset + at : 0;
    return new Batch(level, at, timeOfDay, level < Level.RUNS ? Run.NONE : of, commands);
  }

  private List<CommandResult> apply(Batch batch) {
    List<CommandResult> results = machine.apply(machine.applied() + 1, batch);
    slots.add(Slot.of(batch, results, machine.summary()));
    return results;
  }

  // ---------------------------------------------------------------- the gateways

  /** While the gateways acknowledge no answers, their sessions keep all of them. */
  void acknowledge(boolean does) {
    acknowledges = does;
  }

  /** The id that the next command of a replica gets. */
  CommandId nextId(int replica) {
    long first = new SessionId(new ReplicaId(replica), 1).value();
    return gateways.getOrDefault(replica, new CommandId(first, 1, 1));
  }

  void restart(int replica) {
    gateways.put(replica, new CommandId(nextId(replica).session() + 1, 1, 1));
  }

  Numbered number(int replica, Command command) {
    CommandId id = nextId(replica);
    gateways.put(replica, new CommandId(id.session(), id.number() + 1, id.answeredBelow()));
    return new Numbered(id, command);
  }

  /** Appends one slot with these commands, and further ones with those that it has deferred. */
  void send(List<Numbered> commands) {
    answers = new ArrayList<>();
    List<Numbered> open = new ArrayList<>(commands);
    boolean hasDeferred = true;
    while (hasDeferred) {
      hasDeferred = false;
      for (CommandResult result : append(encode(open))) {
        hasDeferred |= result.wasDeferred();
        if (!result.wasDeferred()) {
          answers.add(AnswerCodec.decode(result.answer()));
          open.removeIf(each -> isAnsweredBy(each.id(), result));
        }
      }
    }
    if (acknowledges) {
      gateways.replaceAll((replica, id) -> new CommandId(id.session(), id.number(), id.number()));
    }
  }

  private static boolean isAnsweredBy(CommandId id, CommandResult result) {
    return id.session() == result.session() && id.number() == result.number();
  }

  private static Bytes encode(List<Numbered> commands) {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (Numbered each : commands) {
      payload.writeBytes(CommandCodec.encode(each.id(), each.command()).array());
    }
    return Bytes.of(payload.toByteArray());
  }
}
