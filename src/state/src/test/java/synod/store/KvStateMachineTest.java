package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.sessions.SavedAnswer;
import synod.store.tables.Changes;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

class KvStateMachineTest {
  private static final Answer DONE = Answers.OK;

  private final MemoryState store = new MemoryState();
  private KvStateMachine machine = KvStateMachine.open(store);
  private long number;

  @Test
  void queriesSeeAPut() {
    apply(put("a", "1"));

    assertEquals(values("1"), get("a"));
    assertEquals(new Reply.Int(1), read("exists", "a"));
    assertEquals(new Reply.Int(1), read("dbsize"));
  }

  @Test
  void queriesDoNotFindMissingKeys() {
    assertEquals(values("-"), get("a"));
    assertEquals(new Reply.Int(0), read("exists", "a", "a"));
    assertEquals(new Reply.Int(0), read("dbsize"));
  }

  @Test
  void existsCountsARepeatedKeyTwiceAndDeleteOnce() {
    apply(put("a", "1"));

    assertEquals(new Reply.Int(2), read("exists", "a", "b", "a"));
    assertEquals(List.of(Answers.integer(1)), apply(delete("a", "b", "a")));
    assertEquals(new Reply.Int(0), read("dbsize"));
  }

  @Test
  void theLastValueForAKeyInOnePutWins() {
    apply(put("a", "1", "b", "2", "a", "3"));

    assertEquals(values("3", "2"), get("a", "b"));
    assertEquals(2, machine.summary().keys());
  }

  @Test
  void aCommandSeesEarlierChangesOfItsBatch() {
    List<Answer> answers = apply(put("a", "1"), delete("a"), delete("a"), put("a", "2"));

    assertEquals(List.of(DONE, Answers.integer(1), Answers.integer(0), DONE), answers);
    assertEquals(values("2"), get("a"));
    assertEquals(machine.audit().counted(), machine.summary());
  }

  @Test
  void storesEmptyValues() {
    apply(put("a", ""));

    assertEquals(values(""), get("a"));
  }

  @Test
  void appliesANoOpWithoutReplies() {
    assertEquals(List.of(), machine.apply(1, Batch.noOp(5)));

    assertEquals(1, KvStateMachine.open(store).applied());
    assertNotEquals(0, machine.summary().chain());
  }

  @Test
  void rejectsRepeatedAndSkippedSlots() {
    machine.apply(1, Batch.noOp(5));

    for (long slot : new long[] {0, 1, 3}) {
      assertThrows(Invariant.Violation.class, () -> machine.apply(slot, Batch.noOp(5)), "" + slot);
    }
  }

  @Test
  void theTimeInTheLogNeverFalls() {
    machine.apply(1, Batch.noOp(5));
    machine.apply(2, Batch.noOp(3));

    assertEquals(5, machine.summary().time());
  }

  @Test
  void theIncrementalDigestEqualsTheRecomputedOne() {
    Random random = new Random(2);
    for (int slot = 1; slot <= 300; slot++) {
      String key = "k" + random.nextInt(20);
      apply(random.nextInt(3) == 0 ? delete(key, "k1") : put(key, "v" + random.nextInt(5)));

      assertEquals(machine.audit().counted(), machine.summary());
    }
  }

  @Test
  void theDigestDependsOnKeysValuesAndVersions() {
    List<StateSummary> summaries = new ArrayList<>();
    for (Command command : List.of(put("ab", "c"), put("a", "bc"), put("ab", "d"))) {
      summaries.add(after(batch(command)));
    }
    summaries.add(after(batch(put("ab", "d"), put("ab", "c"))));

    assertEquals(4, summaries.stream().map(StateSummary::digest).distinct().count());
  }

  @Test
  void anEmptiedStateHasTheDigestOfAnEmptyOne() {
    apply(put("a", "1", "b", "2"));
    apply(delete("b", "a"));

    assertEquals(StateSummary.EMPTY.digest(), machine.summary().digest());
  }

  @Test
  void equalLogsLeadToEqualStates() {
    Batch[] batches = {batch(put("a", "1")), Batch.noOp(9), batch(delete("a"), put("b", "2"))};

    assertEquals(after(batches), after(batches));
  }

  @Test
  void theChainDependsOnEveryBatch() {
    number = 1;
    Batch batch = batch(put("a", "1"));
    Batch later = new Batch(batch.time() + 1, batch.commands());
    Batch renumbered = batch(put("a", "1"));

    List<Long> chains =
        List.of(
            after(batch, Batch.noOp(3)).chain(),
            after(later, Batch.noOp(3)).chain(),
            after(renumbered, Batch.noOp(3)).chain(),
            after(Batch.noOp(3), batch).chain());

    assertEquals(4, chains.stream().distinct().count());
  }

  @Test
  void continuesAfterARestart() {
    MemoryState other = new MemoryState();
    KvStateMachine uninterrupted = KvStateMachine.open(other);
    Random random = new Random(3);

    for (long slot = 1; slot <= 200; slot++) {
      Batch batch = batch(put("k" + random.nextInt(9), "v"), delete("k" + random.nextInt(9)));
      assertEquals(uninterrupted.apply(slot, batch), machine.apply(slot, batch));
      machine = KvStateMachine.open(store);
      assertEquals(uninterrupted.summary(), machine.summary());
    }
    assertEquals(other.tables().size(Table.SESSIONS), store.tables().size(Table.SESSIONS));
  }

  @Test
  void aMalformedBatchHasNoEffect() {
    byte[] whole = batch(put("a", "1")).commands().array();
    Batch malformed = new Batch(1, Bytes.of(Arrays.copyOf(whole, whole.length + 1)));

    assertThrows(MalformedException.class, () -> machine.apply(1, malformed));

    assertEquals(StateSummary.EMPTY, KvStateMachine.open(store).audit().counted());
  }

  private static StateSummary after(Batch... batches) {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    for (Batch batch : batches) {
      machine.apply(machine.applied() + 1, batch);
    }
    return machine.summary();
  }

  private List<Answer> apply(Command... commands) {
    return machine.apply(machine.applied() + 1, batch(commands)).stream()
        .map(synod.paxos.CommandResult::answer)
        .map(AnswerCodec::decode)
        .toList();
  }

  private Batch batch(Command... commands) {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (Command command : commands) {
      number++;
      CommandId id = new CommandId(new SessionId(new ReplicaId(1), 1).value(), number, number);
      payload.writeBytes(CommandCodec.encode(id, command).array());
    }
    return new Batch(1_000, Bytes.of(payload.toByteArray()));
  }

  private Reply read(String... arguments) {
    return machine.read(Stream.of(arguments).map(Bytes::utf8).toList(), CallLimits.NONE);
  }

  private Reply get(String... names) {
    return read(Stream.concat(Stream.of("mget"), Stream.of(names)).toArray(String[]::new));
  }

  private static Reply values(String... values) {
    return Answers.texts(values);
  }

  private static Command delete(String... names) {
    return Command.Call.of(
        Stream.concat(Stream.of("del"), Stream.of(names)).toArray(String[]::new));
  }

  private static Command put(String... keysAndValues) {
    return Command.Call.of(
        Stream.concat(Stream.of("mset"), Stream.of(keysAndValues)).toArray(String[]::new));
  }

  @Test
  void usesTheSnapshotsOfItsStorage() {
    assertSame(store.snapshots(), machine.snapshots());
  }

  @Test
  void theWholeDigestDependsOnKeysAndSessions() {
    StateSummary one = new StateSummary(1, 2, 3, 4, 5, 5, 6, 1);

    assertNotEquals(new StateSummary(1, 2, 3, 7, 5, 5, 6, 1).wholeDigest(), one.wholeDigest());
    assertNotEquals(new StateSummary(1, 2, 3, 4, 5, 5, 7, 1).wholeDigest(), one.wholeDigest());
  }

  /** The summary has an extra byte, or an answer belongs to a missing session. */
  @Test
  void refusesToOpenADamagedState() {
    apply(put("a", "1"));
    Bytes key = Bytes.utf8("summary");
    byte[] summary = store.tables().get(Table.STATE, key).orElseThrow().array();
    Changes longer = new Changes();
    longer.put(Table.STATE, key, Bytes.of(Arrays.copyOf(summary, summary.length + 1)));
    Bytes number = new ByteWriter(2 * Long.BYTES).putLong(7).putLong(1).done();
    Changes orphan = new Changes();
    orphan.put(Table.ANSWERS, number, SavedAnswer.sealed().encode());

    for (Changes damage : List.of(longer, orphan)) {
      Tables damaged = store.tables().copy();
      damaged.commit(damage);
      assertThrows(MalformedException.class, () -> KvStateMachine.open(new MemoryState(damaged)));
    }
  }

  /** The limit is 8 MiB. It does not apply to a single key. */
  @Test
  void limitsTheTotalSizeOfSeveralValues() {
    String half = "x".repeat(4 << 20);
    apply(put("a", half, "b", half, "c", "x"));

    assertEquals(values(half, half), get("a", "b"));
    assertEquals(Reply.Failure.class, get("a", "b", "c").getClass());
  }
}
