package synod.tools.offline.directories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.backup.WrittenHistory;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.StoreException;
import synod.commands.Versions;
import synod.fixtures.QuickSyncs;
import synod.memory.state.MemoryState;
import synod.storage.DataDirectory;
import synod.storage.Directories;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotFile;
import synod.store.KvStateMachine;
import synod.store.SnapshotWriter;
import synod.store.StateRepair;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.sessions.ExactlyOnce;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;
import synod.tools.console.shell.Times;
import synod.tools.offline.directories.BackupRestore.Known;
import synod.tools.offline.replay.Catalog;
import synod.tools.offline.replay.PastRestore;
import synod.tools.offline.replay.RestoreTarget;

/**
 * Random histories of backups, imports, restores and recoveries, with real files and a simulated
 * clock. Fencing tokens and session ids only rise. An old store is upgraded by its first restore.
 * The operator follows the manual: {@code --above} with a wrong clock, while the slots are ahead of
 * the clock, and for a backup from before a jump of the tokens.
 */
@Tag("full")
class RisingTokensTest {
  private static final DataDirectory.Owner SELF = Directories.owner("synod", 1);
  private static final long DAY = 24L * 3600 * 1000;

  @TempDir(factory = QuickSyncs.class)
  Path root = Path.of("");

  private final List<Saved> backups = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private Random random = new Random(0);
  private long now = RestoreOffset.START_OF_2026 + 300 * DAY;
  private boolean isAhead;
  private boolean mayImport;

  /**
   * A restore did not skip to the true time. A counted token does not tell where it has skipped.
   */
  private boolean hasLeftClock;

  private int level = Level.COUNTED_VERSIONS - 1;

  /** The backups up to this slot do not know the last jump of the tokens. */
  private long jumpedAt;

  private long highestToken;
  private long highestSession;
  private long clusterId = 1;
  private Tables store = new Tables();
  private int files;

  /** A backup file, and the slot after it in a backup directory. */
  private record Saved(Path file, Path history, long slot) {}

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("restore.seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void tokensAndSessionIdsOnlyRise(long seed) throws Exception {
    random = new Random(seed * 0x9e3779b97f4a7c15L);
    level = random.nextBoolean() ? level : Level.NEWEST;
    serve(4);
    for (int old = level == Level.NEWEST ? 0 : random.nextInt(3) * random.nextInt(4);
        old > 0;
        old--) {
      restoreAsTheOldVersionsDid();
      serve(4);
    }
    mayImport = true;
    serve(4);
    for (int step = 0; step < 6; step++) {
      now += 2_000;
      Path data = fresh("data");
      switch (random.nextInt(3)) {
        case 0 -> restoreFile(data);
        case 1 -> restoreMoment(data);
        default -> recover(data);
      }
      store = stateOf(data);
      StateSummary begun = StateSummary.read(store);
      assertTrue(VersionCounter.highest(store) >= highestToken, story::toString);
      boolean hasPassedLimit =
          highestToken < Versions.FIRST_INEXACT && begun.versions().next() > Versions.FIRST_INEXACT;
      if (isAhead || hasPassedLimit) {
        jumpedAt = begun.applied();
      }
      level = Level.NEWEST;
      long session = ExactlyOnce.load(store).lastSession();
      assertTrue(session >= highestSession || hasLeftClock, story::toString);
      serve(RestoreOffset.SLOTS_PER_MS);
    }
  }

  // ---------------------------------------------------------------- a store that serves

  /** The store idles or runs at the highest pace, for seconds or days, before and after backups. */
  private void serve(int slotsPerMs) throws IOException {
    for (int part = 1 + random.nextInt(2); part > 0; part--) {
      WrittenHistory history = pass(slotsPerMs, root.resolve("backups"));
      if (mayImport && random.nextInt(4) == 0) {
        importFromAnotherStore(history);
      }
      lock(history);
      Path file = history.snapshot();
      backups.add(new Saved(file, history.folder(), lock(history)));
    }
    lock(pass(slotsPerMs, fresh("lost")));
  }

  private WrittenHistory pass(int slotsPerMs, Path directory) throws IOException {
    long ms = random.nextInt(4) == 0 ? random.nextLong(10 * DAY) : random.nextLong(20_000);
    long slots = random.nextBoolean() ? ms * slotsPerMs : 0;
    long session = ExactlyOnce.load(store).lastSession() + slots / RestoreOffset.SLOTS_PER_SESSION;
    StateRepair.skipTo(StateSummary.read(store).applied() + slots, session, store);
    now += ms;
    story.add(slots + " slots in " + ms + " ms");
    var history = new WrittenHistory(directory, clusterId, Instant.ofEpochMilli(now), store);
    if (slots > 0 && StateSummary.read(store).versions().isCounting()) {
      long counted = VersionCounter.highest(store) + ms * VersionCounter.PER_MS;
      history.slotOf(Command.Call.of("synod", "fence", Long.toString(counted)));
      now += 1_000;
    }
    return history.atLevel(level);
  }

  /** The other store was restored just now, or is ahead of the clock. */
  private void importFromAnotherStore(WrittenHistory history) throws IOException {
    long ahead = random.nextBoolean() ? -1 : random.nextLong(30 * DAY);
    long slot = new RestoreOffset(now + ahead - RestoreOffset.START_OF_2026).lastSkippedSlot();
    boolean isOld = level < Level.NEWEST || random.nextInt(4) == 0;
    long token = isOld ? StoredValue.version(slot, 0) : VersionCounter.ofClock(now + ahead);
    long fenced = history.slotOf(Command.Call.of("synod", "fence", Long.toString(token)));
    jumpedAt = ahead >= 0 || (isOld && level == Level.NEWEST) ? fenced : jumpedAt;
    isAhead |= ahead >= 0 && level < Level.NEWEST;
    story.add("import from a store that is " + ahead + " ms ahead");
  }

  private long lock(WrittenHistory history) throws IOException {
    var open = new SessionRequest.Open(new SessionRequest.Limits(1_000, Integer.MAX_VALUE));
    long slot = history.slotOf(Command.Call.of("set", "lock", "me"), open);
    now += 1_000;
    KvStateMachine machine = KvStateMachine.open(new MemoryState(store.copy()));
    long token = machine.inspect(0, keys -> keys.key(Bytes.utf8("lock")).token());
    assertTrue(token > highestToken, story::toString);
    highestToken = token;
    highestSession = Math.max(highestSession, ExactlyOnce.load(store).lastSession());
    assertTrue(token <= VersionCounter.highest(store));
    return slot;
  }

  // ---------------------------------------------------------------- the operator

  /** Each adds to the newest backup, as in a row of restores. Its tokens are the highest then. */
  private void restoreAsTheOldVersionsDid() throws Exception {
    store =
        SnapshotFile.ofBackup(backups.getLast().file()).load(DurableFiles.From.CACHE, () -> false);
    StateSummary saved = StateSummary.read(store);
    long ms = now - RestoreOffset.START_OF_2026;
    long since = now - Math.max(saved.timeOfDay(), RestoreOffset.START_OF_2026);
    long inARow = 1 + random.nextInt(12);
    long session = ExactlyOnce.load(store).lastSession();
    StateRepair.skipTo(
        Math.max(4 * ms, saved.applied() + (inARow << 34) + 4 * since),
        Math.max(ms / 2, session + (inARow << 30) + since / 2),
        store);
    clusterId = ms << 24;
    story.add(inARow + " restores by 0.2.0");
  }

  /** A second machine follows with the id alone, and must begin with the same state. */
  private void restoreFile(Path data) throws Exception {
    Saved saved = backups.get(random.nextInt(backups.size()));
    story.add("restore the file of slot " + saved.slot());
    BackupRestore first = BackupRestore.read(saved.file());
    choose(first.state().applied(), saved, first::newClusterId);
    StateSummary begun = first.write(data, SELF, clusterId);

    BackupRestore second = BackupRestore.read(saved.file());
    second.useLead(first.unusualLead());
    second.requireAbove(new Known(0, OptionalLong.empty(), 0), clusterId);
    assertEquals(begun, second.write(fresh("second"), SELF, clusterId));
  }

  private void restoreMoment(Path data) {
    Saved saved = backups.get(random.nextInt(backups.size()));
    story.add("restore until slot " + saved.slot());
    Catalog catalog = Catalog.of(saved.history(), new Times(ZoneOffset.UTC));
    PastRestore past = new PastRestore(catalog, new RestoreTarget.Slot(saved.slot()), story::add);
    long newest = backups.getLast().slot();
    choose(
        newest,
        saved,
        known -> past.restoration().newClusterId(past.addTo(known, OptionalLong.empty())));
    past.restoration().write(data, SELF, clusterId);
  }

  /** The survivor may be far behind the others, or a member of an earlier cluster. */
  private void recover(Path data) throws Exception {
    Saved saved = backups.get(Math.max(0, backups.size() - 1 - random.nextInt(3)));
    story.add("recover a replica at slot " + saved.slot());
    Path survivor = fresh("survivor");
    DataDirectory.open(survivor, SELF).close();
    Tables state = SnapshotFile.ofBackup(saved.file()).load(DurableFiles.From.CACHE, () -> false);
    try (SnapshotWriter writer = new SnapshotWriter(state)) {
      SnapshotFile.write(writer, SnapshotFile.directory(survivor), () -> false);
    }
    var sources = new Recovery.Sources(List.of(survivor), Recovery.Archive.NONE);
    Path result = fresh("recovered");
    choose(
        StateSummary.read(state).applied(),
        saved,
        known -> {
          Recovery.run(sources, SELF, Optional.of(result), known);
          return RecoveredState.readDraft(result).clusterId();
        });
    RecoveredState.readDraft(result).backup().write(data, SELF, clusterId);
  }

  /** Runs a tool that sees slots up to {@code seen}, and takes the id of its new cluster. */
  private void choose(long seen, Saved saved, ToLongFunction<Known> tool) {
    boolean isWrong = random.nextInt(10) == 0;
    long clock = isWrong ? now + random.nextLong(-30 * DAY, 30 * DAY) : now;
    Known plain = new Known(clock, OptionalLong.empty(), 0);
    if (seen > new RestoreOffset(clock - RestoreOffset.START_OF_2026).lastSkippedSlot()) {
      assertThrows(StoreException.class, () -> tool.applyAsLong(plain), story::toString);
    }
    boolean needsToken = isWrong || isAhead || saved.slot() <= jumpedAt;
    story.add("clock " + (clock - now) + " ms ahead" + (needsToken ? ", --above" : ""));
    clusterId =
        tool.applyAsLong(needsToken ? new Known(clock, OptionalLong.of(highestToken), 0) : plain);
    isAhead = needsToken;
    hasLeftClock |= BackupRestore.madeAt(clusterId).toEpochMilli() != now;
  }

  private static Tables stateOf(Path data) throws Exception {
    Path snapshot = DurableFiles.list(SnapshotFile.directory(data)).get(0);
    return SnapshotFile.ofBackup(snapshot).load(DurableFiles.From.CACHE, () -> false);
  }

  private Path fresh(String name) {
    return root.resolve(name + ++files);
  }
}
