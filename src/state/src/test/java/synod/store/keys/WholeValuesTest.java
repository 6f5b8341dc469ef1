package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.Table;

/** Large values are copied, stored and deleted leaf by leaf, and within the limits of a command. */
final class WholeValuesTest {
  private static final int MIB = 1 << 20;
  private static final int SIZE = 3000;
  private static final long TIME_OF_DAY = 1_800_000_000_000L;

  private final StateMachineFixture state = new StateMachineFixture();

  @BeforeEach
  void useTheDefaults() {
    limitTo(CommandLimits.DEFAULTS);
  }

  @AfterEach
  void theDigestIsThatOfTheRecords() {
    assertTrue(state.machine().audit().isConsistent());
  }

  private void limitTo(CommandLimits limits) {
    var capacity = new Command.Capacity(512L * MIB, 2048L * MIB, 64 * MIB, limits);
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
  }

  private Reply call(List<Bytes> request) {
    return state.applyAt(Level.NEWEST, TIME_OF_DAY, new Command.Call(request, CallLimits.NONE));
  }

  private String call(String request) {
    return shown(call(argumentsOf(request)));
  }

  /** {@code @} counts, and {@code #} stands for numbers in no order, some of which are equal. */
  private void fill(String start, String repeated, int from, int to) {
    for (int first = from; first < to; first += 1000) {
      String items =
          IntStream.range(first, Math.min(to, first + 1000))
              .mapToObj(i -> repeated.replace("@", "" + i).replace("#", "" + (i * 37 % 701 - 350)))
              .collect(Collectors.joining(" "));
      assertInstanceOf(Reply.Int.class, call(argumentsOf(start + " " + items)));
    }
  }

  /** Some elements are larger than a leaf, and one is larger than a page. */
  private void fillEachType() {
    fill("zadd z", "# m@", 0, SIZE);
    fill("sadd s", "m@", 0, SIZE);
    fill("hset h", "f@ v#", 0, SIZE);
    fill("rpush l", "i@ #", 0, SIZE);
    call("eval for~i=1," + SIZE + "~do~redis.call('xadd','x',i..'-1','f',i)~end 0");
    for (int length : new int[] {300, 5000, 90_000}) {
      String large = "m2" + "x".repeat(length);
      Stream.of("zadd z -0 ", "sadd s ", "hset h f" + length + " ", "rpush l ", "xadd x 9000-* f ")
          .forEach(start -> call(start + large));
    }
    fill("rpush l", "j@", 0, 500);
  }

  private List<Bytes> restore(String key) {
    List<Bytes> request = new ArrayList<>(argumentsOf("restore d 0"));
    request.add(dump(key));
    request.add(Bytes.utf8("replace"));
    return request;
  }

  private Bytes dump(String key) {
    return assertInstanceOf(Reply.Bulk.class, call(argumentsOf("dump " + key))).bytes();
  }

  private long records() {
    while (state.machine().hasGarbage()) {
      state.noOp();
    }
    return Stream.of(Table.ELEMENTS, Table.ORDER, Table.RUNS)
        .mapToLong(state.store.tables()::size)
        .sum();
  }

  @ParameterizedTest
  @CsvSource({
    "z, zrevrank ? m77, zadd ? 5 m1500a",
    "s, sismember ? m77, sadd ? m1500a",
    "h, hget ? f77, hset ? f1500a v",
    "l, lindex ? 4321, linsert ? before i1500 new",
    "x, xrange ? 1500 1501, xdel ? 1500-1"
  })
  void aCopyEqualsItsOriginalAndLeavesNothingBehind(String key, String read, String change) {
    fillEachType();

    for (boolean restores : new boolean[] {false, true}) {
      long before = records();
      call(restores ? restore(key) : argumentsOf("copy " + key + " d"));
      assertEquals(dump(key), dump("d"));
      assertEquals(call(read.replace("?", key)), call(read.replace("?", "d")));
      theDigestIsThatOfTheRecords();
      call("del d");
      assertEquals(before, records());
    }
    call("copy " + key + " d");
    assertEquals(call(change.replace("?", key)), call(change.replace("?", "d")));
    assertEquals(dump(key), dump("d"));
  }

  @ParameterizedTest
  @CsvSource({
    "z, zrangestore d z 0 -1",
    "z, zrangestore d z 0 -1 rev",
    "z, zunionstore d 2 z z aggregate max",
    "z, zinterstore d 2 z s weights 1 0",
    "z, zdiffstore d 2 z none",
    "s, sunionstore d s none",
    "s, sinterstore d s s",
    "s, sdiffstore d s none",
    "l, sort l by nosort store d"
  })
  void aStoredResultEqualsOneThatWasAddedPieceByPiece(String key, String request) {
    fillEachType();

    call(request);

    assertEquals(dump(key), dump("d"));
    long more =
        Long.parseLong(call("memory usage " + key)) - Long.parseLong(call("memory usage d"));
    assertTrue(more >= 0 && more < 16, "only the headers of the keys differ: " + more);
  }

  @ParameterizedTest
  @ValueSource(strings = {"copy z d", "copy l d", "zrangestore d z 0 -1", "sunionstore d s"})
  void noElementTakesASearchOfItsOwn(String request) {
    fillEachType();
    long before = state.store.tables().steps();

    call(request);

    long visits = request.startsWith("copy z") ? 2 * SIZE : request.contains(" l ") ? 0 : SIZE;
    long searches = state.store.tables().steps() - before - visits;
    assertTrue(searches < SIZE / 3, searches + " searches");
  }

  @Test
  @Tag("slow")
  void theDefaultLimitsAllowLargeSortedSets() {
    fill("zadd a", "# m@", 0, 100_000);
    fill("zadd b", "# m@", 50_000, 150_000);

    assertEquals("100000", call("zrangestore d a 0 -1"));
    assertEquals("150000", call("zunionstore d 2 a b"));
    assertEquals("150000", call("zcard d"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy z d replace",
        "copy h d replace",
        "zrangestore d z 0 -1",
        "zunionstore d 2 z s",
        "sort l alpha store d"
      })
  void aCommandBeyondItsStepsIsUndone(String request) {
    fillEachType();
    call("copy s d");
    Bytes old = dump("d");
    long before = records();
    limitTo(new CommandLimits(5000, 64 * MIB, 64 * MIB));

    assertTrue(call(request).contains("commands.max-steps"));
    call(protectedCall(request));

    assertEquals(old, dump("d"));
    assertEquals(before, records());
  }

  /** The old value stays in memory until the new one is complete. */
  @ParameterizedTest
  @ValueSource(strings = {"zrangestore d z 0 -1", "zunionstore d 1 z", "sunionstore d s"})
  void aCommandBeyondItsWorkingMemoryIsUndone(String request) {
    fillEachType();
    call("copy h d");
    Bytes old = dump("d");
    long before = records();
    limitTo(new CommandLimits(25_000_000, 64 * MIB, 200_000));

    assertTrue(call(request).contains("commands.max-memory"));
    assertTrue(call(protectedCall(request)).contains("commands.max-memory"));
    assertTrue(shown(call(restore("s"))).contains("too large to be restored"));

    assertEquals(old, dump("d"));
    assertEquals(before, records());
  }

  /** The slot has 24 MiB. A sorted set fails in its second table, after the first has changed. */
  @ParameterizedTest
  @ValueSource(strings = {"copy z d replace", "zrangestore d z 0 -1", "copy l d replace"})
  void aCommandBeyondTheMemoryOfItsSlotIsUndone(String request) {
    boolean isList = request.contains(" l ");
    fill(isList ? "rpush l" : "zadd z", isList ? "@" : "# @", 0, 1000);
    for (int i = 0; i < (isList ? 360 : 180); i++) {
      call((isList ? "rpush l " : "zadd z 1 ") + i + "x".repeat(80_000));
    }
    call("set d old");
    long before = records();
    var small = new Command.Capacity(100L * MIB, 100L * MIB, 64 * MIB, CommandLimits.DEFAULTS);
    state.apply(new Command.Announce(new ReplicaId(1), small));

    assertInstanceOf(Reply.Failure.class, call(argumentsOf(request)));
    call(protectedCall(request));

    assertEquals("old", call("get d"));
    assertFalse(state.machine().hasGarbage());
    assertEquals(before, records());
  }

  @ParameterizedTest
  @ValueSource(strings = {"z", "s", "h", "l", "x"})
  void aScriptThatExceedsALimitLosesItsChangedCopies(String key) {
    fillEachType();
    long before = records();
    limitTo(new CommandLimits(1_000_000, 64 * MIB, 64 * MIB));

    String reply =
        call(
            "eval redis.call('copy',ARGV[1],'d')~redis.call('copy','d','e')~"
                + "redis.pcall('zpopmin','d',900)~redis.pcall('spop','d',900)~"
                + "redis.pcall('ltrim','d',900,-900)~redis.call('del','e')~while~true~do~end 0 "
                + key);

    assertTrue(reply.contains("nothing has changed"), reply);
    assertEquals("0", call("exists d e"));
    assertEquals(before, records());
  }

  private static String protectedCall(String request) {
    return "eval return~redis.pcall(unpack(ARGV)) 0 " + request;
  }
}
