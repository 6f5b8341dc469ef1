package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;

/** {@code SYNOD LOCK ... WAIT}. At first ann has the lock {@code k} for a minute. */
class LockQueuesTest {
  private final StateMachineFixture state = new StateMachineFixture();
  private long firstToken;

  @BeforeEach
  void annHasTheLock() {
    firstToken = Long.parseLong(call("synod lock k ann px 60000 wait"));
  }

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  private String call(String request) {
    return shown(state.call(request));
  }

  /** Returns its place. */
  private int join(String owner, long ms) {
    String reply = call("synod lock k " + owner + " px " + ms + " wait");
    return Integer.parseInt(reply.split(" ", -1)[2]);
  }

  private long token() {
    return Long.parseLong(call("synod token k").substring(1).split(" ", -1)[0]);
  }

  private long waiters() {
    return state.machine().lockWaiters();
  }

  private void transaction(String... requests) {
    var calls = Stream.of(requests).map(StateMachineFixture::argumentsOf).toList();
    state.applyOne(new Command.Transaction(List.of(), calls, StateMachineFixture.LIMITS));
  }

  private static Command limitOfOneByte() {
    return new Command.Announce(new ReplicaId(1), new Command.Capacity(1, 1 << 30, 1 << 20));
  }

  @Test
  void aFullStoreKeepsAWaiterAndTellsItItsToken() {
    String joinInScript = "eval return~redis.call('synod','lock','k','bob','px',9000,'wait')[3] 0";
    call(joinInScript);
    state.apply(limitOfOneByte());

    assertEquals(1, join("bob", 90_000));
    assertEquals("1", call(joinInScript));
    call("synod unlock k ann");

    assertEquals("" + token(), call("synod lock k bob px 9000 wait"));
    assertTrue(token() > firstToken);
  }

  @Test
  void aFullStoreRefusesNewWaitersAndNewLocks() {
    call("rpush list ann");
    state.apply(limitOfOneByte());

    for (String request : List.of("k bob", "other ann", "list ann")) {
      assertTrue(call("synod lock " + request + " px 9000 wait").contains("OOM"), request);
    }
    assertEquals(0, waiters());
  }

  @Test
  void aFullStoreOfLevel10RefusesARepeat() {
    StateMachineFixture old = new StateMachineFixture();
    int level = Level.LOCK_REPEATS - 1;
    Command lock =
        new Command.Call(
            StateMachineFixture.argumentsOf("synod lock k ann px 9000"),
            StateMachineFixture.LIMITS);
    old.applyAt(level, 0, lock);
    old.applyAt(level, 0, limitOfOneByte());

    assertTrue(shown(old.applyAt(level, 0, lock)).contains("OOM"));
  }

  @Test
  void ownersGetTheLockInTheOrderOfTheirFirstRequestsWithRisingTokens() {
    assertEquals(List.of(1, 2, 3), List.of(join("zoe", 9000), join("bob", 9000), join("cy", 9000)));
    assertEquals(List.of(2, 1), List.of(join("bob", 9000), join("zoe", 9000)));
    state.reopen();

    String holder = "ann";
    long last = firstToken;
    for (String next : List.of("zoe", "bob", "cy")) {
      assertEquals("1", call("synod unlock k " + holder));
      assertEquals(next + " 9000", state.describe("k"));
      assertTrue(token() > last);
      last = token();
      assertEquals("" + last, call("synod lock k " + next + " px 9000 wait"));
      holder = next;
    }
    assertEquals(0, waiters());
  }

  @Test
  void theNextCommandOfTheSlotFindsTheLockHandedOver() {
    join("bob", 9000);

    state.apply(command("synod unlock k ann"), command("set k cy nx"));

    assertEquals("bob 9000", state.describe("k"));
  }

  @Test
  void aLockInheritsTheExpiryOfTheLastRequest() {
    join("bob", 9000);
    state.advance(5000);
    join("bob", 9000);

    state.advance(2000).call("synod unlock k ann");
    assertEquals("bob 7000", state.describe("k"));

    state.advance(7000).noOp();
    assertEquals("bob 0", state.describe("k"));
    state.advance(1).noOp();
    assertEquals("none", state.describe("k"));
  }

  @Test
  void theSlotThatEndsALockHandsItToTheFirstLivingWaiter() {
    join("dead", 60000);
    join("bob", 90000);

    state.advance(60001).noOp();

    assertEquals("bob 29999", state.describe("k"));
    assertEquals(0, waiters());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "del k",
        "delifeq k ann",
        "getdel k",
        "pexpire k -1",
        "rename k other",
        "move k 1",
        "eval return~redis.call('del',KEYS[1]) 1 k"
      })
  void anyCommandThatRemovesTheKeyHandsTheLockOver(String request) {
    join("bob", 9000);

    call(request);

    assertEquals("bob 9000", state.describe("k"));
  }

  @Test
  void aWaiterThatLeavesIsPassedOver() {
    join("bob", 9000);
    join("cy", 9000);

    assertEquals("0", call("synod unlock k bob"));
    assertEquals("-", call("synod renew k cy px 9000"));
    call("synod unlock k ann");

    assertEquals("cy 9000", state.describe("k"));
  }

  @Test
  void aWaiterThatLeavesInTheSlotOfItsHandOverPassesTheLockOn() {
    join("bob", 9000);
    join("cy", 9000);

    state.apply(command("synod unlock k ann"), command("synod unlock k bob"));

    assertEquals("cy 9000", state.describe("k"));
  }

  @Test
  void aWaiterCanLeaveWhileTheKeyHasAnotherType() {
    join("bob", 9000);
    transaction("del k", "rpush k item");

    assertEquals("0", call("synod unlock k bob"));

    assertEquals(0, waiters());
  }

  @Test
  void anOwnerThatHasExpiredJoinsAtTheEnd() {
    join("bob", 1000);
    join("cy", 9000);

    state.advance(1001);

    assertEquals(2, join("bob", 1000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " wait"})
  void anOwnerCannotTakeItsLockBackWithinATransaction(String option) {
    join("bob", 9000);

    transaction("synod unlock k ann", "synod lock k ann px 60000" + option);

    assertEquals("bob 9000", state.describe("k"));
    assertEquals(option.isEmpty() ? 0 : 1, waiters());
  }

  @Test
  void aRequestWithoutTheOptionGetsItsFormerReplyAndNoPlace() {
    assertEquals("[ann 60000]", call("synod lock k bob px 9000"));

    assertEquals(0, waiters());
  }

  @Test
  void aFlushDeletesTheQueuesOfItsDatabase() {
    join("bob", 9000);
    transaction("select 1", "synod lock k cy px 9000", "synod lock k dee px 9000 wait");
    assertEquals(2, waiters());

    call("flushdb");
    assertEquals(1, waiters());
    assertEquals("none", state.describe("k"));

    call("flushall");
    assertEquals(0, waiters());
  }

  @Test
  void aSwapMovesTheQueuesOfBothDatabasesWithTheirLocks() {
    join("bob", 9000);
    join("cy", 8000);
    transaction("select 1", "synod lock k dee px 9000", "synod lock k eve px 7000 wait");

    call("swapdb 0 1");
    call("synod unlock k dee");
    assertEquals("eve 7000", state.describe("k"));

    call("swapdb 1 0");
    assertEquals(2, join("cy", 8000));
    call("synod unlock k ann");
    assertEquals("bob 9000", state.describe("k"));
  }

  @Test
  void aLockThatIsReleasedAndSwappedAtOnceIsHandedOverInItsNewDatabase() {
    transaction("select 1", "synod lock k dee px 9000", "synod lock k eve px 7000 wait");

    transaction("select 1", "synod unlock k dee", "swapdb 0 1");

    assertEquals("eve 7000", state.describe("k"));
  }

  @Test
  void aSwapThatIsUndoneLeavesTheQueue() {
    join("bob", 9000);

    call("eval redis.call('swapdb',0,1)~return~string.rep('x',2^29) 0");

    assertEquals(2, join("cy", 9000));
  }

  @Test
  void afterASwapOfLevel10TheNextRequestHandsTheLockOver() {
    StateMachineFixture old = new StateMachineFixture();

    Stream.of(
            "synod lock k ann px 9000",
            "synod lock k bob px 9000 wait",
            "swapdb 0 1",
            "synod lock k cy px 9000")
        .forEach(request -> old.applyAt(Level.ALL_HAND_OVERS - 1, command(request)));

    assertEquals("bob 9000", old.describe("k"));
  }

  /** More of them have expired than one slot removes. Bob waits behind them. */
  private void letManyWaitersDie() {
    long memory = state.machine().footprint();
    state.apply(
        IntStream.range(0, 5000)
            .mapToObj(i -> command("synod lock k dead" + i + " px 1000 wait"))
            .toArray(Command[]::new));
    join("bob", 9000);
    assertEquals(StateMachineFixture.NOW + 1000, state.machine().nextExpiry());
    assertTrue(state.machine().footprint() > memory + 5000 * 100);

    state.advance(1001).noOp();
    assertTrue(waiters() > 1 && state.machine().hasBacklog());
  }

  @Test
  void slotsRemoveTheWaitersOfDeadClientsWhileTheLockIsHeld() {
    letManyWaitersDie();

    for (int slots = 0; slots < 100 && state.machine().hasBacklog(); slots++) {
      state.noOp();
    }

    assertEquals(1, waiters());
  }

  @Test
  void aHandOverRemovesTheDeadWaitersThatItPasses() {
    letManyWaitersDie();

    call("synod unlock k ann");

    assertEquals("bob 7999", state.describe("k"));
    assertEquals(0, waiters());
  }

  @ParameterizedTest
  @ValueSource(strings = {"px 9000 soon", "px 9000 wait 5", "px 0 wait", "pxat 9000 wait"})
  void refusesOtherOptions(String options) {
    assertTrue(call("synod lock k bob " + options).startsWith("ERR"));

    assertEquals(0, waiters());
  }

  @Test
  void level9HasTheErrorOfItsVersion() {
    Command join = command("synod lock k bob px 9000 wait");

    assertEquals(
        "ERR wrong number of arguments for 'synod|lock' command",
        shown(new StateMachineFixture().applyAt(Level.LOCK_QUEUES - 1, 0, join)));
  }
}
