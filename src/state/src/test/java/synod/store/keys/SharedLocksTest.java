package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.LockMode;
import synod.commands.Sha1;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.tables.Table;

/** {@code SYNOD ACQUIRE} and {@code SYNOD RELEASE} on the lock {@code k}. */
class SharedLocksTest {
  private static final String TWO = "permits 2";

  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  private String call(String request) {
    return shown(state.call(request));
  }

  private static String request(String owner, long ms, String options) {
    return ("synod acquire k " + owner + " px " + ms + " " + options).strip();
  }

  private static List<String> fields(String reply) {
    return List.of(reply.substring(1, reply.length() - 1).split(" ", -1));
  }

  /** Returns the granted key, or else the position in the queue. */
  private String ask(String owner, long ms, String options) {
    List<String> reply = fields(call(request(owner, ms, options)));
    return reply.get(reply.size() == 2 ? 0 : 1);
  }

  private String await(String owner, String mode) {
    return ask(owner, 9000, (mode + " wait").strip());
  }

  private void awaitAll(String mode, String... owners) {
    Stream.of(owners).forEach(owner -> await(owner, mode));
  }

  private String release(String owner, String mode) {
    return call(("synod release k " + owner + " " + mode).strip());
  }

  /** The owners of all keys of the lock, in the order of their tokens, which must differ. */
  private List<String> holders() {
    String keys = call("keys k/*");
    List<List<String>> grants =
        keys.equals("[]")
            ? List.of()
            : fields(keys).stream().map(key -> fields(call("synod token " + key))).toList();
    assertEquals(grants.size(), grants.stream().map(List::getFirst).distinct().count());
    return grants.stream()
        .sorted((one, other) -> Long.compare(tokenIn(one), tokenIn(other)))
        .map(grant -> grant.get(1))
        .toList();
  }

  private static long tokenIn(List<String> grant) {
    return Long.parseLong(grant.getFirst());
  }

  private static String keyOfReader(String owner) {
    return "k/read-" + Sha1.hex(Bytes.utf8(owner)).utf8();
  }

  private void transaction(String... requests) {
    var calls = Stream.of(requests).map(StateMachineFixture::argumentsOf).toList();
    state.applyOne(new Command.Transaction(List.of(), calls, StateMachineFixture.LIMITS));
  }

  private long waiters() {
    return state.machine().lockWaiters();
  }

  // ---------------------------------------------------------------- all modes

  @ParameterizedTest
  @ValueSource(strings = {"", "permits 1", "write", "read"})
  void aRepeatRenewsTheGrantAndGetsTheSameToken(String mode) {
    String first = call(request("ann", 1000, mode));
    String key = fields(first).getFirst();

    assertEquals(first, call(request("ann", 9000, mode)));

    assertEquals("ann 9000", state.describe(key));
    assertEquals(fields(first).get(1), call("synod renew " + key + " ann px 9000"));
    assertEquals(
        List.of("0", "1", "0"),
        Stream.of("bob", "ann", "ann").map(owner -> release(owner, mode)).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "permits 1", "write"})
  void aRequestThatDoesNotWaitGetsNoPosition(String mode) {
    await("ann", mode);

    assertEquals("0", ask("bob", 9000, mode));
    assertEquals(0, waiters());
    assertEquals("1", ask("bob", 9000, (mode + " block 0").strip()));
  }

  @Test
  void withoutAModeItSharesTheQueueOfSynodLock() {
    call("synod lock k ann px 9000");
    assertEquals("1", await("bob", ""));
    call("synod lock k cy px 9000 wait");

    call("synod unlock k ann");
    assertEquals("k", await("bob", ""));
    release("bob", "");

    assertEquals("cy 9000", state.describe("k"));
  }

  @Test
  void theLocksNamedLikeASemaphoreHaveQueuesOfTheirOwn() {
    for (String lock : List.of("k/", "k/3", "k/write")) {
      call("synod lock " + lock + " x px 9000");
      call("synod lock " + lock + " y px 9000 wait");
    }

    assertEquals(
        List.of("k/1", "k/2", "1"),
        Stream.of("ann", "bob", "cy").map(owner -> await(owner, TWO)).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          synod acquire k o px 9 permits 0           | ERR PERMITS must be a number from 1 to 100000
          synod acquire k o px 9 permits 100001      | ERR PERMITS must be a number from 1 to 100000
          synod acquire k o px 9 permits two         | ERR PERMITS must be a number from 1 to 100000
          synod acquire k o px 9 permits             | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 read write          | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 write with o        | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 read with           | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 wait read           | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 wait block 5        | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 block               | ERR syntax error, use SYNOD ACQUIRE name owner
          synod acquire k o px 9 block -1            | ERR timeout is negative
          synod acquire k o px 9 block soon          | ERR timeout is not an integer or out of range
          synod acquire k o px 0 read                | ERR invalid expire time in 'synod acquire' command
          synod acquire k o pxat 9 read              | ERR syntax error
          synod release k o permits 0                | ERR PERMITS must be a number from 1 to 100000
          synod release k o wait                     | ERR syntax error, use SYNOD RELEASE name owner
          """)
  void refusesWrongArguments(String request, String error) {
    assertEquals(error, call(request).replaceFirst("(?<=name owner) .*", ""));

    assertEquals("0", call("dbsize"));
  }

  @Test
  void level13DoesNotKnowTheCommands() {
    Command acquire = command(request("ann", 9000, TWO));

    String reply = shown(new StateMachineFixture().applyAt(Level.COORDINATION - 1, 0, acquire));

    assertTrue(reply.startsWith("ERR unknown command"), reply);
  }

  @Test
  void aFullStoreServesHoldersAndWaitersAndRefusesNewOnes() {
    awaitAll(TWO, "ann", "bob", "cy");
    state.apply(new Command.Announce(new ReplicaId(1), new Command.Capacity(1, 1 << 30, 1 << 20)));

    assertEquals("k/2", await("bob", TWO));
    assertEquals("1", await("cy", TWO));
    assertTrue(call(request("dee", 9000, TWO + " wait")).contains("OOM"));
    release("ann", TWO);

    assertEquals("k/1", await("cy", TWO));
  }

  @Test
  void aListingNamesEachQueueOnceWithItsFirstWaiters() {
    call("set k/data x");
    call("synod fence 1000000");
    IntStream.range(0, 14).forEach(i -> await("o" + i, TWO));

    String listing = call("synod locks 0").replaceAll("[0-9]{5,}", "token");

    List<String> first = IntStream.range(2, 12).mapToObj(i -> "[o" + i + " permits 9000]").toList();
    assertEquals(
        "[0 [[k/1 o0 token 9000] [k/2 o1 token 9000]] [[k 12 [" + String.join(" ", first) + "]]]]",
        listing);
  }

  // ---------------------------------------------------------------- kinds

  @ParameterizedTest
  @CsvSource({
    "'', write, plain lock",
    "'', read, plain lock",
    "'', permits 1, plain lock",
    "permits 2, '', semaphore",
    "permits 2, read, semaphore",
    "permits 2, write, semaphore",
    "read, '', read-write lock",
    "write, '', read-write lock",
    "read, permits 1, read-write lock",
    "write, permits 1, read-write lock"
  })
  void anotherKindIsRefusedUntilTheLockIsFree(String held, String other, String kind) {
    await("ann", held);
    String refusal = "WRONGTYPE the lock 'k' is in use as a " + kind;

    assertTrue(call(request("bob", 9000, other)).endsWith(refusal));
    assertTrue(call(request("ann", 9000, (other + " wait").strip())).endsWith(refusal));
    assertEquals(!held.isEmpty(), call("synod lock k bob px 9000").endsWith(refusal));

    release("ann", held);
    assertTrue(ask("bob", 9000, other).startsWith("k"));
  }

  @ParameterizedTest
  @CsvSource({"k, '', write", "k/1, permits 1, ''", "k/1, permits 1, read", "k/write, write, ''"})
  void aWaiterAloneKeepsOtherKindsOut(String key, String awaited, String other) {
    call("set " + key + " data");
    assertEquals("1", await("ann", awaited));

    assertTrue(call(request("bob", 9000, other)).contains("WRONGTYPE"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"k/1", "k/write"})
  void plainLocksAreIndependentWhateverTheirNames(String key) {
    call("synod lock " + key + " ann px 9000");

    assertEquals("k", await("bob", ""));
  }

  @Test
  void aKeyThatIsNoLockMayHaveTheNameOfASharedLock() {
    call("hset k field value");

    assertEquals("k/write", await("ann", "write"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"del k/1", "rename k/1 x", "move k/1 3", "pexpire k/1 0", "flushdb", "flushall"})
  void aGrantLeavesNoRecordBehind(String end) {
    await("ann", TWO);

    transaction(end, "swapdb 0 2", "swapdb 2 3");
    await("bob", TWO);
    call(end);

    assertEquals(0, state.store.tables().size(Table.LOCK_GRANTS));
    assertEquals("k", await("cy", ""));
  }

  @Test
  void theKindMovesWithItsDatabase() {
    await("ann", TWO);

    call("swapdb 0 1");
    assertEquals("k", await("bob", ""));
    call("swapdb 0 1");

    assertTrue(call("synod lock k cy px 9000").contains("WRONGTYPE"));
    assertTrue(call("synod token k").contains("WRONGTYPE"));
  }

  @Test
  void theOwnersAndWaitersOfLevel14GoOnBesideOtherKinds() {
    List<String> requests =
        List.of(
            request("ann", 9000, ""),
            request("bob", 9000, "write"),
            request("cy", 9000, "write wait"));
    requests.forEach(each -> state.applyAt(Level.LOCK_GRANTS - 1, 0, command(each)));

    assertEquals(
        List.of("k", "k/write", "1"),
        List.of(await("ann", ""), await("bob", "write"), await("cy", "write")));
    assertTrue(call(request("dee", 9000, "read")).contains("WRONGTYPE"));
  }

  @ParameterizedTest
  @CsvSource({
    "permits 2, synod release k ann, holds 'k/1' in the mode PERMITS 1 or more",
    "permits 2, synod unlock k ann, in the mode PERMITS",
    "permits 2, synod renew k ann px 5, holds 'k/1'",
    "permits 2, synod release k ann write, in the mode PERMITS",
    "permits 2, synod release k/1 ann permits 2, without a mode",
    "write, synod release k ann, in the mode WRITE",
    "write, synod release k ann read, in the mode WRITE",
    "read, synod renew k ann px 5, in the mode READ",
    "'', synod release k ann permits 2, without a mode"
  })
  void aWrongModeIsAnErrorOnlyForTheOwner(String mode, String request, String advice) {
    await("ann", mode);

    String error = call(request);

    assertTrue(error.contains("ERR") && error.contains(advice), error);
    assertEquals(request.contains("renew") ? "-" : "0", call(request.replace("ann", "bob")));
    assertEquals("1", release("ann", mode));
  }

  @ParameterizedTest
  @CsvSource({
    "permits 1, '', with the mode PERMITS n",
    "write, '', with the mode READ or WRITE",
    "'', write, without a mode"
  })
  void aWaiterCannotLeaveWithAWrongModeUnnoticed(String mode, String wrong, String advice) {
    awaitAll(mode, "ann", "bob");

    assertTrue(release("bob", wrong).endsWith(advice));
    assertEquals("0", release("bob", mode));
    assertEquals(0, waiters());
  }

  @ParameterizedTest
  @CsvSource({
    "read, '', synod release k late read",
    "read, '', synod renew k late px 5",
    "read, write, synod release k late write",
    "permits 300, permits 300, synod release k late permits 300"
  })
  void anOwnerWithoutAGrantLeavesWithoutVisitingTheOthers(
      String held, String awaited, String request) {
    for (int i = 0; i < 300; i++) {
      await("owner" + i, held);
    }
    if (!awaited.isEmpty()) {
      await("late", awaited);
    }
    long before = state.store.tables().steps();

    assertEquals(request.contains("renew") ? "-" : "0", call(request));

    long steps = state.store.tables().steps() - before;
    assertTrue(steps < 300, steps + " steps");
  }

  // ---------------------------------------------------------------- semaphores

  @Test
  void waitersGetPermitsInTheOrderOfTheirFirstRequests() {
    awaitAll(TWO, "ann", "bob", "zoe", "cy", "dee");
    assertEquals(List.of("3", "1"), List.of(await("dee", TWO), await("zoe", TWO)));
    state.reopen();

    call("synod unlock k/2 bob");
    assertEquals(List.of("ann", "zoe"), holders());
    assertEquals("3", await("bob", TWO));
    release("ann", TWO);
    assertEquals(List.of("zoe", "cy"), holders());
    call("del k/1 k/2");

    assertEquals(List.of("dee", "bob"), holders());
  }

  @Test
  void aPermitThatExpiresGoesToTheFirstLivingWaiterWithItsExpiry() {
    ask("ann", 1000, TWO);
    ask("bob", 9000, TWO);
    ask("dead", 500, TWO + " wait");
    await("cy", TWO);

    state.advance(1001).noOp();

    assertEquals("cy 7999", state.describe("k/1"));
  }

  @Test
  void aPermitTakenAsAPlainLockCountsAndIsHandedOver() {
    call("synod lock k/1 old px 9000");
    assertEquals(List.of("k/2", "1"), List.of(await("ann", TWO), await("bob", TWO)));
    assertEquals("[ann 9000]", call("synod lock k/2 other px 9000"));

    call("synod unlock k/1 old");

    assertEquals(List.of("ann", "bob"), holders());
  }

  @Test
  void anOwnerCannotTakeItsPermitBackWithinATransaction() {
    awaitAll(TWO, "ann", "bob", "cy");

    transaction("synod release k ann " + TWO, request("ann", 9000, TWO + " wait"));

    assertEquals(List.of("bob", "cy"), holders());
    assertEquals(1, waiters());
  }

  @Test
  void waitersWithMorePermitsGetThemOnceTheyAreFirst() {
    awaitAll(TWO, "ann", "bob", "cy");
    awaitAll("permits 4", "dee", "eve", "fay");
    assertEquals(List.of("ann", "bob"), holders());

    release("ann", TWO);

    assertEquals(List.of("bob", "cy", "dee", "eve"), holders());
  }

  @Test
  void aWaiterGetsNoPermitBeyondItsOwnNumber() {
    awaitAll("permits 3", "ann", "bob", "cy");
    await("dee", TWO);

    call("del k/3");

    assertEquals(List.of("ann", "bob"), holders());
  }

  /** The owners c to f hold the permits 3 to 6. */
  private void holdTheLastFourOfSix() {
    awaitAll("permits 6", "a", "b", "c", "d", "e", "f");
    call("del k/1 k/2");
  }

  @Test
  void aRequestWaitsWhileAsManyPermitsAreHeldAsItNames() {
    holdTheLastFourOfSix();

    assertEquals(List.of("1", "2"), List.of(await("ann", TWO), await("bob", TWO)));
    assertTrue(call("synod locks 0").contains("[k 2 [[ann permits"));
    call("del k/3 k/4");
    assertEquals(List.of("e", "f"), holders());
    release("e", "permits 6");
    assertEquals(List.of("f", "ann"), holders());
    call("synod unlock k/6 f");
    assertEquals(List.of("ann", "bob"), holders());
  }

  @Test
  void aPermitThatWasHandedOverCountsUntilItExpires() {
    awaitAll("permits 3", "a", "b", "c");
    ask("d", 1000, "permits 3 wait");
    call("del k/3");
    call("del k/1 k/2");
    assertEquals("1", await("ann", "permits 1"));

    state.advance(2000).noOp();

    assertEquals(List.of("ann"), holders());
  }

  @Test
  void otherKeysBeyondThePermitsDoNotCount() {
    holdTheLastFourOfSix();
    call("set k/3 data");
    call("rename k/4 k/7");
    transaction("del k/5", "synod lock k/5 plain px 9000");
    call("synod lock k/8 plain px 9000");

    assertEquals(List.of("k/1", "1"), List.of(await("ann", TWO), await("bob", TWO)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"synod release k e " + TWO, "synod acquire k e px 9000 " + TWO})
  void theOwnerOfAHigherPermitLearnsItsNumber(String request) {
    holdTheLastFourOfSix();

    assertTrue(call(request).contains("ERR the owner holds 'k/5' in the mode PERMITS 5 or more"));
  }

  @Test
  void aQueueMovesWithItsDatabase() {
    String[] inOther = {"ann", "bob", "cy", "dee"};
    Stream.of(inOther)
        .forEach(owner -> transaction("select 1", request(owner, 9000, TWO + " wait")));

    transaction("select 1", "del k/1 k/2", "swapdb 0 1");

    assertEquals(List.of("cy", "dee"), holders());
  }

  @Test
  void aHandOverInOneDatabaseLooksAtNoKeyOfAnother() {
    call("set k/1 other");
    Stream.of("ann", "bob")
        .forEach(owner -> transaction("select 1", request(owner, 9000, "permits 1 wait")));

    transaction("select 1", "synod unlock k/1 ann", "select 0");

    call("swapdb 0 1");
    assertEquals(List.of("bob"), holders());
  }

  @Test
  void aWaiterKeepsItsPositionWithoutASearchAmongThePermits() {
    String mode = "permits 500";
    IntStream.range(0, 502).forEach(i -> await("o" + i, mode));
    long before = state.store.tables().steps();

    assertEquals("2", await("o501", mode));

    long steps = state.store.tables().steps() - before;
    assertTrue(steps < 100, steps + " steps");
  }

  @Test
  void theLargestSemaphoreFitsTheLimitsOfACommand() {
    assertEquals("k/1", await("ann", "permits " + LockMode.MAX_PERMITS));
  }

  // ---------------------------------------------------------------- read-write locks

  @Test
  void readersShareTheLockUntilAWriterWaits() {
    assertEquals(keyOfReader("ann"), await("ann", "read"));
    await("bob", "read");

    assertEquals("1", await("writer", "write"));
    assertEquals("2", await("late", "read"));
    release("ann", "read");
    assertEquals(List.of("bob"), holders());
    call("synod unlock " + keyOfReader("bob") + " bob");

    assertEquals(List.of("writer"), holders());
  }

  @Test
  void aReleaseAdmitsTheReadersUpToTheNextWriter() {
    await("first", "write");
    awaitAll("read", "zoe", "ann");
    await("second", "write");
    await("late", "read");
    state.reopen();

    release("first", "write");

    assertEquals(List.of("zoe", "ann"), holders());
    assertEquals(2, waiters());
  }

  @Test
  void theReadersBehindAWriterThatLeavesAreAdmitted() {
    await("ann", "read");
    await("writer", "write");
    awaitAll("read", "bob", "cy");

    release("writer", "write");

    assertEquals(List.of("ann", "bob", "cy"), holders());
  }

  @Test
  void theReadersBehindAWriterThatDiesAreAdmitted() {
    await("ann", "read");
    ask("writer", 1000, "write wait");
    await("bob", "read");

    state.advance(1001).noOp();

    assertEquals(List.of("ann", "bob"), holders());
  }

  @Test
  void theReadersBehindAWriterThatBecomesAReaderAreAdmitted() {
    await("ann", "read");
    awaitAll("write", "writer", "bob");
    await("bob", "read");

    await("writer", "read");

    assertEquals(List.of("ann", "writer", "bob"), holders());
  }

  @Test
  void aWriterFollowsReadersThatHaveDied() {
    ask("ann", 1000, "read");
    ask("bob", 2000, "read");
    await("writer", "write");

    state.advance(1001).noOp();
    assertEquals(List.of("bob"), holders());
    state.advance(1000).noOp();

    assertEquals(List.of("writer"), holders());
  }

  @Test
  void readersThatDieTogetherCostOneSearchInEachSlot() {
    List<String> readers =
        IntStream.range(0, 2000)
            .mapToObj(i -> "r" + i)
            .sorted(Comparator.comparing(SharedLocksTest::keyOfReader))
            .toList();
    state.apply(
        readers.stream()
            .map(reader -> command(request(reader, 1000, "read")))
            .toArray(Command[]::new));
    await(readers.getLast(), "read");
    await("writer", "write");
    long before = state.store.tables().steps();

    state.advance(1001).noOp();

    long steps = state.store.tables().steps() - before;
    assertTrue(steps < 10 * readers.size(), steps + " steps");
    assertEquals(List.of(readers.getLast()), holders());
  }

  @Test
  void onlyTheKeyOfAReaderKeepsAWriterOut() {
    call("mset k/read-0 1 k/read-count 2 k/read-" + "x".repeat(40) + " 3");
    await("ann", "read");
    assertEquals("1", await("writer", "write"));

    release("ann", "read");

    assertEquals("writer", call("get k/write"));
  }

  @Test
  void aWriterSeesAReaderOfItsOwnSlot() {
    state.apply(command(request("ann", 9000, "read")), command(request("bob", 9000, "write")));

    assertEquals(List.of("ann"), holders());
  }

  @ParameterizedTest
  @CsvSource({"ann, read", "ann-reads, read with ann"})
  void aWriterBecomesAReaderAheadOfTheQueue(String reader, String options) {
    awaitAll("write", "ann", "bob");

    assertEquals(keyOfReader(reader), await(reader, options));
    release("ann", "write");

    assertEquals(List.of(reader), holders());
  }

  @Test
  void aFormerWriterWaitsLikeAnyReader() {
    awaitAll("write", "ann", "bob");
    release("ann", "write");

    assertEquals("1", await("ann-reads", "read with ann"));
  }

  @Test
  void aReaderMayNotWaitForItself() {
    await("ann", "read");

    assertEquals(
        "ERR the owner has the read lock, and would wait for itself",
        call(request("ann", 9000, "write wait")));
  }

  @Test
  void thousandsOfReadersAreAdmittedInOrder() {
    await("writer", "write");
    List<String> readers = IntStream.range(0, 3000).mapToObj(i -> "r" + i).toList();
    state.apply(
        readers.stream()
            .map(reader -> command(request(reader, 9000, "read wait")))
            .toArray(Command[]::new));

    release("writer", "write");

    assertEquals(readers, holders());
  }
}
