package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/** A gateway and its state machine. The test is the leader, and confirms no read unless it says. */
class PipelineTest {
  private static final int TIMEOUT = 10_000;
  private static final int MIB = 1 << 20;

  private final List<Message> sent = new ArrayList<>();
  private final Outbox out =
      Outbox.speaking(
          new Outbox.Owner(
              GatewayFixture.SELF, new MemoryJournal(), to -> sent.add(to.message()), event -> {}));
  private final TestHost host = new TestHost();
  private final Gateway gateway =
      new Gateway(
          new Gateway.Settings(
              GatewayFixture.SESSION,
              MIB,
              MIB,
              new Gateway.Settings.Timing(500, TIMEOUT),
              GatewayFixture.LIMITS),
          new GatewayFixture.Members(),
          TestHost.unlimited(),
          host);
  private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
  private final Accounts accounts = new Accounts(() -> 4 * MIB * 8 / 7);
  private final Pipeline pipeline = new Pipeline(accounts.newClient());
  private final List<Outcome> ofWrites = new ArrayList<>();
  private long time = 1000;

  private record Started(Pipeline.Read read, List<Outcome> outcomes) {}

  @BeforeEach
  void openTheSession() {
    machine.observeWith(gateway.observer());
    gateway.start(0, out);
    receive(new Message.Leader(GatewayFixture.LEADER));
    write("set k 0");
    choose(submitted());
    choose(submitted());
    ofWrites.clear();
  }

  @Test
  void oneSlotAnswersAllReadsBetweenItsWrites() {
    List<Started> reads = new ArrayList<>();
    for (int i = 0; i < 32; i++) {
      reads.add(read("get k"));
      write("incr k");
    }

    choose(submitted());

    for (int i = 0; i < 32; i++) {
      assertEquals(Reply.text("" + i), reply(reads.get(i)));
    }
  }

  @Test
  void aReadGetsOneOutcomeIfItsConfirmationArrivesToo() {
    Started read = read("get k");
    write("incr k");
    Bytes commands = submitted();
    choose(commands);
    confirmReads();

    assertEquals(Reply.text("0"), reply(read));
  }

  @Test
  void aReadIsAnsweredAlthoughTheWriteAfterItHangs() {
    Started read = read("get k");
    write("incr k");
    submitted();
    confirmReads();

    assertEquals(Reply.text("0"), reply(read));
  }

  @Test
  void aReadRidesOnTheNextWriteIfTheFirstIsRefused() {
    Started read = read("get k");
    assertTrue(pipeline.admitsWrite(machine));
    write("incr k");

    choose(submitted());

    assertEquals(Reply.text("0"), reply(read));
  }

  @Test
  void aWriteThatTakesEffectAfterItsTimeoutStaysHiddenFromTheReadBeforeIt() {
    Started read = read("get k");
    write("incr k");
    Bytes commands = submitted();
    confirmReads();
    gateway.tick(TIMEOUT, out);
    assertTrue(ofWrites.get(0) instanceof Outcome.Unknown);

    choose(commands);

    assertEquals(Reply.text("0"), reply(read));
  }

  @Test
  void aReadKeepsItsReplyIfTheLearnerCrashesAndTheWriteIsRepeated() {
    Started read = read("get k");
    write("incr k");
    Bytes commands = submitted();
    apply(commands);
    assertEquals(List.of(), read.outcomes());

    choose(commands);

    assertEquals(Reply.text("0"), reply(read));
  }

  @Test
  void aWriteThatArrivesOutOfOrderAnswersNoRead() {
    write("incr k");
    Bytes first = submitted();
    Started read = read("get k");
    write("incr k");
    Bytes second = submitted();

    choose(second);
    assertEquals(List.of(), read.outcomes());
    choose(first);
    choose(second);

    assertEquals(Reply.text("1"), reply(read));
  }

  @Test
  void aReadIsRefusedIfASnapshotMayContainTheWriteAfterIt() {
    Started before = read("get k");
    write("incr k");
    Started after = read("get k");
    Bytes commands = submitted();

    gateway.observer().beforeSnapshot();
    choose(commands);
    confirmReads();

    assertEquals(refusal(Cause.READ_SKIPPED), reply(before));
    assertEquals(Reply.text("1"), reply(after));
  }

  @Test
  void aWriteWaitsForAReadWithALargeReply() {
    write("setrange k " + 2 * MIB + " x");
    choose(submitted());
    Started large = read("get k");

    assertFalse(pipeline.admitsWrite(machine));
    large.read().end();
    assertTrue(pipeline.admitsWrite(machine));
  }

  @Test
  void aRidingReadRunsOnce() {
    StoreReader neverRead =
        (StoreReader)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StoreReader.class},
                (self, method, arguments) -> {
                  assertEquals("bytesOfKeys", method.getName());
                  return method.invoke(machine, arguments);
                });
    Started read = read("get k");

    assertTrue(pipeline.admitsWrite(neverRead));
    write("incr k");
    choose(submitted());

    assertEquals(Reply.text("0"), read.read().reply(neverRead));
  }

  @Test
  void aWriteWaitsWhileTheReadsOfOthersTakeHalfOfTheAccount() {
    write("setrange k " + MIB / 4 + " x");
    choose(submitted());
    List<Pipeline> others = new ArrayList<>();
    do {
      others.add(0, new Pipeline(accounts.newClient()));
      read(others.get(0), "get k");
    } while (others.get(0).admitsWrite(machine));
    read("get k");

    assertEquals(8, others.size());
    assertFalse(pipeline.admitsWrite(machine));
    others.forEach(Pipeline::close);
    assertEquals(0, accounts.used(Account.RIDING));
    assertTrue(pipeline.admitsWrite(machine));
  }

  /** Each state has all earlier values of the slot. Counted for each, they would take 60 MB. */
  @Test
  void frozenStatesOfOneSlotPayOnceForTheValuesThatTheyShare() {
    fillList();
    List<Started> reads = new ArrayList<>();
    for (int i = 0; i < 80; i++) {
      write("setrange v" + i + " 10000 x");
      reads.add(read("lrange l 0 -1"));
      write("rpop l");
    }

    choose(submitted());

    for (int i = 0; i < 80; i++) {
      Reply items = ((Reply.Slow) reply(reads.get(i))).read().get();
      assertEquals(30_000 - i, ((Reply.Array) items).items().size());
    }
  }

  @Test
  void aWriteWaitsUntilTheFrozenStatesOfItsConnectionHaveEnded() {
    fillList();
    Started large = read("lrange l 0 -1");
    write("del l");
    choose(submitted());
    read("get k");

    assertFalse(pipeline.admitsWrite(machine));
    large.read().end();
    assertTrue(pipeline.admitsWrite(machine));
  }

  @Test
  void readsWithoutRoomForTheirRepliesRunLaterOnTheStateOfTheirPlace() {
    write("setrange large " + (2 * MIB - 1) + " x");
    List<Started> large = Stream.generate(() -> read("get large")).limit(100).toList();
    Started script = read("eval_ro return(redis.call('strlen','large')) 0");
    write("del large");

    choose(submitted());

    for (Started read : large) {
      assertEquals(2 * MIB, ((Reply.Bulk) ((Reply.Slow) reply(read)).read().get()).bytes().size());
    }
    assertEquals(new Reply.Int(2 * MIB), reply(script));
  }

  @Test
  void aLongStringThatIsChangedAndReadInTurnNeedsNoCopyForEachRead() {
    write("setrange large " + MIB + " x");
    List<Started> reads = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      reads.add(read("get large"));
      write("append large x");
    }

    choose(submitted());

    for (int i = 1; i < reads.size(); i++) {
      Reply value = ((Reply.Slow) reply(reads.get(i))).read().get();
      assertEquals(MIB + 1 + i, ((Reply.Bulk) value).bytes().size());
    }
  }

  @Test
  void readsAreRefusedOnceFrozenStatesFillTheMemoryButThoseOfOthersAreNot() {
    write("setrange large " + MIB + " x");
    List<Started> large = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      large.add(read("get large"));
      write("bitop not large large");
    }
    Pipeline other = new Pipeline(accounts.newClient());
    Started small = read(other, "get k");
    write(other, "incr k");

    choose(submitted());

    assertTrue(reply(large.get(1)) instanceof Reply.Slow);
    assertEquals(refusal(Cause.READ_OUTGROWN), reply(large.get(9)));
    assertEquals(Reply.text("0"), reply(small));
  }

  @Test
  void aClosedConnectionReturnsItsPartOfTheBudget() {
    write("setrange k " + MIB / 4 + " x");
    choose(submitted());
    for (int i = 0; i < 50; i++) {
      Pipeline closing = new Pipeline(accounts.newClient());
      read(closing, "get k");
      write(closing, "set other 1");
      if (i % 2 == 0) {
        closing.close();
      }
      choose(submitted());
      closing.close();
    }
  }

  @Test
  void aSlotCountsAsBegunWhenARidingReadCanShowIt() {
    write("set k 1");
    Started read = read("get k");
    write("set k 2");
    long slot = machine.applied() + 1;
    List<List<Object>> seen = new ArrayList<>();
    machine.measureWith(
        new KvStateMachine.Meter() {
          @Override
          public void applied(Command.Numbered command) {
            seen.add(List.of(read.read().reply(machine), machine.begun()));
          }
        });

    choose(submitted());

    assertEquals(List.of(new Reply.Bulk(Bytes.utf8("1")), slot), seen.get(1));
  }

  // ---------------------------------------------------------------- due keys

  @Test
  void readsThatMeetADueKeyShareOneCommandAndThenGoByItsSlotAlone() {
    List<Started> reads = readsOfADueKey(3);

    Bytes commands = submitted();
    choose(commands); // by a leader whose time lags

    assertEquals(1, CommandCodec.decode(commands).size());
    reads.forEach(read -> assertEquals(Reply.text("old"), reply(read)));
  }

  @Test
  void aReadThatWaitsForASlotSeesNoLaterWriteOfItsConnection() {
    Started read = readsOfADueKey(1).get(0);
    write("set k new");
    time += 30;

    choose(submitted());

    assertEquals(Reply.NIL, reply(read));
  }

  @Test
  void aReadThatWaitsForASlotEndsAfterItsTimeout() {
    Started read = readsOfADueKey(1).get(0);

    gateway.tick(TIMEOUT, out);

    assertEquals(List.of(NotDone.of(Cause.NO_QUORUM)), read.outcomes());
  }

  @Test
  void aReadUnderALeaseHasTheTimeOfThisReplica() {
    write("set k old px 10");
    choose(submitted());
    host.timeUnderLease = OptionalLong.of(time + 4);

    assertEquals(new Reply.Int(6), read("pttl k").read().reply(machine));
  }

  /** Gives the key l so many items that no read of all is brief. */
  private void fillList() {
    for (int i = 0; i < 3; i++) {
      write("rpush l" + " x".repeat(10_000));
      choose(submitted());
    }
  }

  /** The leader has confirmed them, and they wait for a slot. */
  private List<Started> readsOfADueKey(int count) {
    write("set k old px 10");
    choose(submitted());
    List<Started> reads = Stream.generate(() -> read("get k")).limit(count).toList();
    gateway.flush(out);
    out.release();
    confirmReads(time + 30);
    for (Started read : reads) {
      assertEquals(Reply.NEEDS_SLOT, read.read().reply(machine));
      read.outcomes().clear();
      gateway.readAfterSlot(read.read().again());
    }
    return reads;
  }

  // ---------------------------------------------------------------- the connection

  private static List<Bytes> arguments(String command) {
    return Stream.of(command.split(" ")).map(Bytes::utf8).toList();
  }

  private Started read(String command) {
    return read(pipeline, command);
  }

  private Started read(Pipeline of, String command) {
    List<Outcome> outcomes = new ArrayList<>();
    Pipeline.Read read = of.read(Query.of(arguments(command)), CallLimits.NONE, outcomes::add);
    gateway.read(read);
    return new Started(read, outcomes);
  }

  private void write(String command) {
    write(pipeline, command);
  }

  private void write(Pipeline of, String command) {
    assertTrue(of.admitsWrite(machine));
    var call = new Command.Call(arguments(command), CallLimits.NONE);
    gateway.write(call, of.piggybacked(), ofWrites::add);
  }

  private Reply reply(Started read) {
    assertEquals(List.of(Confirmation.BY_SLOT), read.outcomes());
    return read.read().reply(machine);
  }

  private static Reply refusal(Cause cause) {
    return new Reply.Failure(NotDone.of(cause).error());
  }

  // ---------------------------------------------------------------- the leader

  private Bytes submitted() {
    gateway.flush(out);
    out.release();
    Message submit = sent.stream().filter(Message.Submit.class::isInstance).findFirst().get();
    sent.remove(submit);
    return ((Message.Submit) submit).commands();
  }

  private List<CommandResult> apply(Bytes commands) {
    return machine.apply(machine.applied() + 1, new Batch(time, commands));
  }

  private void choose(Bytes commands) {
    List<CommandResult> results = apply(commands);
    receive(new Message.Applied(machine.applied(), results));
  }

  private void confirmReads() {
    confirmReads(0);
  }

  private void confirmReads(long at) {
    for (Message message : List.copyOf(sent)) {
      if (message instanceof Message.Read read) {
        receive(new Message.ReadIndex(read.id(), machine.applied(), at));
      }
    }
  }

  private void receive(Message.ToGateway message) {
    gateway.receive(new Envelope<>(GatewayFixture.SELF, GatewayFixture.SELF, message), out);
    out.release();
  }
}
