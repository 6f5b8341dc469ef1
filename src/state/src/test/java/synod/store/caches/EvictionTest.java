package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Imports;
import synod.heap.HeapPlan;
import synod.store.SnapshotAudit;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.OfCaches;
import synod.store.log.EvictionPolicy;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** What is evicted and what is not, in a store of one MiB. Database 0 has the jobs. */
class EvictionTest {
  private static final long LIMIT = 1 << 20;
  private static final String KILOBYTE = "x".repeat(1000);

  /** Of the records of the session, which a slot adds after its last eviction. */
  private static final long SLACK = 16 << 10;

  private CacheFixture state = new CacheFixture(LIMIT);

  @AfterEach
  void theStateIsConsistent() {
    state.check();
  }

  private void fillCache() {
    state.addCache(1, "", 0);
    state.writeAll(1, "set page:# " + KILOBYTE, 1500);
  }

  private void assertFull() {
    state.finishBacklog();
    assertTrue(state.footprint() <= LIMIT, () -> state.footprint() + " bytes");
    assertTrue(state.footprint() > LIMIT * 9 / 10, () -> state.footprint() + " bytes");
  }

  // ---------------------------------------------------------------- giving way

  @Test
  void evictsNothingByDefault() {
    String reply = "OK";
    int keys = 0;
    while (reply.equals("OK")) {
      reply = state.write(1, "set page:" + keys++ + " " + KILOBYTE + " ex 1000");
    }

    assertTrue(reply.startsWith("OOM"), reply);
    assertEquals(keys - 1, state.count(1, "page:", keys));
    assertEquals(0, state.store.tables().size(Table.CACHES));
  }

  @ParameterizedTest
  @CsvSource({"1, '', page:", "0, page:, page:"})
  @Tag("slow")
  void aCacheTakesTenTimesTheMemoryAndNothingElseGoes(int database, String prefix, String name) {
    state.writeAll(0, "set page# 1 ex 1000", 100);
    state.writeAll(2, "set page:# 1", 100);
    state.addCache(database, prefix, 0);

    state.writeAll(database, "set " + name + "# " + KILOBYTE, 10_000);

    assertEquals(200, state.count(0, "page", 100) + state.count(2, "page:", 100));
    assertEquals(10_000 - state.evictions.size(), state.count(database, name, 10_000));
    assertEquals(state.evictions.size(), state.onlyCache().evicted());
    assertTrue(state.peakMemory <= LIMIT + SLACK);
    assertFull();
  }

  @Test
  void aQueueIsRefusedOnlyOnceTheCacheIsEmpty() {
    fillCache();

    String reply = "0";
    while (reply.matches("\\d+")) {
      reply = state.write(0, "rpush jobs " + KILOBYTE);
    }

    assertTrue(reply.startsWith("OOM"), reply);
    assertEquals("0", state.read(1, "dbsize"));
    assertTrue(Integer.parseInt(state.read(0, "llen jobs")) > 800);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "setrange large 900000 x",
        "eval for~i=1,700~do~redis.call('rpush','jobs',string.rep('x',1000))~end~return~1 0"
      })
  void oneWriteMayTakeMostOfTheMemoryFromTheCache(String request) {
    fillCache();

    String reply = state.write(0, request);

    assertTrue(reply.matches("\\d+"), reply);
    assertFull();
  }

  @Test
  void aWriteThatWouldNotFitAnEmptyStoreCostsTheCacheNothing() {
    fillCache();
    state.finishBacklog();
    int evicted = state.evictions.size();

    assertTrue(state.write(0, "setrange large 2000000 x").startsWith("OOM"));
    assertTrue(state.evictions.size() <= evicted + 1);
  }

  /** Beside a full state of a heap of 256 MiB a slot has 24 MiB. It needs a value twice. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "setrange large:# 16000000 x | 1",
        "setrange large:# 2000000 x | 20",
        "eval return~redis.call('set',KEYS[1],string.rep('x',28000000):len()) 1 large:# | 1"
      })
  @Tag("slow")
  void theCacheAlsoLeavesTheHeapThatLargeWritesNeedWhileTheyRun(String request, int count) {
    state.limitTo(90 * LIMIT, 256 * LIMIT);
    state.addCache(1, "", 0);
    IntStream.range(0, 100).forEach(i -> state.write(1, "setrange page:" + i + " 1000000 x"));

    state.writeAll(0, request, count);

    assertEquals(count, state.count(0, "large:", count));
    assertTrue(state.count(1, "page:", 100) > 40, () -> state.read(1, "dbsize"));
    state.advance(10_000);
    IntStream.range(0, 40).forEach(i -> state.write(1, "setrange more:" + i + " 1000000 x"));
    assertTrue(state.footprint() > 88 * LIMIT);
  }

  /** Version 0.3 gave such a value a region of 8 MiB. */
  @ParameterizedTest
  @CsvSource({"9, 3", "10, 6"})
  void onlyLevel9CountsTheRegionsOfLargeValues(int level, String keys) {
    state = new CacheFixture(LIMIT, level);
    state.limitTo(26 * LIMIT, 4096 * LIMIT);
    state.addCache(1, "", 0);

    IntStream.range(0, 6).forEach(i -> state.write(1, "setrange page:" + i + " 4200000 x"));
    state.finishBacklog();

    assertEquals(keys, state.read(1, "dbsize"));
  }

  @ParameterizedTest
  @CsvSource({"1, hset large:# field, 24", "1, rpush large:#, 24", "0, set large:#, 7"})
  @Tag("slow")
  void atLevel9TheCacheGivesWayToTheRegionsOfAnyLargeValue(
      int database, String request, int count) {
    state = new CacheFixture(LIMIT, Level.CACHES);
    long limit = 64 * LIMIT;
    state.limitTo(limit, 4096 * LIMIT);
    state.addCache(1, "", 0);
    state.writeAll(1, "setrange page:# 3000 x", 22_000);
    String value = " " + "x".repeat(4_200_000);

    for (int i = 0; i < count; i++) {
      String reply = state.write(database, request.replace("#", "" + i) + value);

      assertTrue(reply.matches("OK|1"), reply);
      long taken = state.footprint() + state.store.tables().regionWaste();
      assertTrue(taken < limit + 3 * HeapPlan.REGION, () -> taken + " bytes");
    }
    state.finishBacklog();
    assertTrue(state.footprint() + state.store.tables().regionWaste() <= limit);
  }

  /** The first names are no sample of the others. */
  @Test
  void aLargeWriteWaitsUntilTheCacheHasCountedWhatItCanGive() {
    state.limitTo(8 * LIMIT);
    state.addCache(1, "", 0);
    state.writeAll(1, "set count:# 1", 10_000);
    state.writeAll(1, "setrange page:# 100000 x", 70);
    state.addCache(1, "inner:", 0);

    assertEquals("3000001", state.write(0, "setrange job 3000000 x"));
  }

  @Test
  void aCommandThatNoHeapHoldsIsRefusedInTheEnd() {
    state.limitTo(20 * LIMIT, 140 * LIMIT);
    state.addCache(1, "", 0);
    IntStream.range(0, 25).forEach(i -> state.write(1, "setrange page:" + i + " 1000000 x"));

    String reply = state.write(0, "setrange large 30000000 x");

    assertTrue(reply.startsWith("OOM"), reply);
    assertTrue(state.deferrals > 0);
  }

  @Test
  @Tag("slow")
  void aBurstWaitsForEvictionAndEachSlotStaysShort() {
    long limit = 4 * LIMIT;
    state.limitTo(limit);
    state.addCache(1, "", 0);
    state.writeAll(1, "set # 1", 45_000);
    state.maxEvictedInSlot = 0;

    state.writeAll(0, "setrange job:# 35000 x", 100);

    assertTrue(state.deferrals > 0);
    assertTrue(state.maxEvictedInSlot < 2 * Quota.KEYS_OF_SLOT, () -> "" + state.maxEvictedInSlot);
    assertTrue(state.peakMemory < limit + limit / 10, () -> state.peakMemory + " bytes");
  }

  @Test
  @Tag("slow")
  void commandsGoOnWhileTheCacheShrinksToALowerLimit() {
    state.limitTo(4 * LIMIT);
    state.addCache(1, "", 0);
    state.writeAll(1, "set # 1", 30_000);

    state.limitTo(LIMIT);
    state.writeAll(0, "set job:# 1", 10);

    assertEquals(0, state.deferrals);
    assertTrue(state.footprint() > 2 * LIMIT);
    assertFull();
  }

  @Test
  @Tag("slow")
  void aStoreThatIsFullTakesWritesAsSoonAsItsCacheIsNamed() {
    state.limitTo(2 * LIMIT);
    state.writeAll(1, "set page:# 1", 25_000);
    state.limitTo(LIMIT);
    assertTrue(state.write(0, "rpush jobs 1").startsWith("OOM"));

    List<String> replies =
        state.apply(
            List.of(new OfCaches.Add(1, Bytes.EMPTY, 0), CacheFixture.call(0, "rpush jobs 1")));

    assertEquals(List.of("1", "1"), replies);
    assertFull();
    assertEquals(state.read(1, "dbsize"), Long.toString(state.onlyCache().keys()));
  }

  @Test
  @Tag("slow")
  void theElementsOfAnEvictedKeyCountAsFreeWhileLaterSlotsDeleteThem() {
    state.addCache(1, "", 0);
    state.writeAll(1, "hset large field:# 1", 20_000);
    state.advance(3_600_000 * 5);

    state.writeAll(1, "setrange page:# 15000 x", 50);
    state.finishBacklog();

    assertEquals("0", state.read(1, "exists large"));
    assertEquals(50, state.count(1, "page:", 50));
  }

  @ParameterizedTest
  @ValueSource(strings = {"del large", "set large 1", "rename small large", "ltrim large 0 0"})
  @Tag("slow")
  void theElementsThatACachedKeyHasLostRefuseNoWrite(String request) {
    state.addCache(1, "", 0);
    state.writeAll(1, "rpush large " + "x".repeat(34), 20_000);
    state.write(1, "set small 1");

    state.write(1, request);

    assertEquals("800001", state.write(0, "setrange job 800000 x"));
  }

  @Test
  void aLargeElementAmongManySmallOnesGivesWayToo() {
    state.addCache(1, "", 0);
    state.writeAll(1, "hset page field:# 1", 1000);
    state.write(1, "hset page field:500 " + KILOBYTE.repeat(800));

    assertEquals("800001", state.write(0, "setrange job 800000 x"));
  }

  @Test
  void theElementsOfADeletedQueueCostTheCacheNoKey() {
    state.addCache(1, "", 0);
    state.writeAll(0, "rpush jobs " + "x".repeat(34), 20_000);
    state.write(0, "del jobs");

    state.writeAll(1, "setrange page:# 15000 x", 50);

    assertEquals(50, state.count(1, "page:", 50));
  }

  @ParameterizedTest
  @ValueSource(strings = {"move large 0", "rename large other"})
  @Tag("slow")
  void theElementsOfAKeyThatHasLeftTheCacheAreNotFree(String request) {
    state.addCache(1, "large", 0);
    state.writeAll(1, "rpush large " + "x".repeat(34), 20_000);

    List<String> replies =
        state.apply(
            List.of(CacheFixture.call(1, request), CacheFixture.call(0, "setrange job 800000 x")));

    assertTrue(replies.get(1).startsWith("OOM"), replies::toString);
  }

  @Test
  void aFlushOfAllKeysMakesRoomForTheCacheInItsOwnSlot() {
    state.addCache(1, "", 0);
    state.write(0, "setrange job 900000 x");

    state.apply(
        List.of(CacheFixture.call(0, "flushall"), CacheFixture.call(1, "setrange page 200000 x")));

    assertEquals("1", state.read(1, "exists page"));
  }

  @Test
  void manyChangesOfOneKeyLeaveTheCountersOfTheOthers() {
    state.addCache(1, "", 0);
    state.writeAll(1, "set page #", 3);
    String script = "for~i=1,17000~do~redis.call('incr','n')~end~return~redis.call('del','n')";

    assertEquals("1", state.write(1, "eval " + script + " 0"));

    assertEquals("7", state.read(1, "object freq page"));
  }

  @Test
  void aReplicaThatLoadsASnapshotGivesUpTheIndexWithTheKeys() {
    fillCache();

    Tables rest = state.store.tables().withoutKeys();

    assertEquals(1, rest.size(Table.CACHES));
    assertEquals(EvictionPolicy.VOLATILE_LFU, Caches.read(rest).policyOf(1));
  }

  @Test
  void theAuditOfASnapshotKeepsNoCopyOfTheIndex() {
    fillCache();
    SnapshotAudit audit = new SnapshotAudit();

    try (SnapshotWriter writer = new SnapshotWriter(state.store.tables())) {
      for (var piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        audit.accept(piece.get());
      }
    }

    assertEquals(Optional.empty(), audit.flaw());
    assertTrue(audit.memory() <= state.store.tables().withoutKeys().copy().footprint());
  }

  @Test
  @Tag("slow")
  void aFlushedCacheMakesRoomAtOnce() {
    state.limitTo(2 * LIMIT);
    state.write(0, "set job 1");
    state.addCache(1, "", 0);
    state.writeAll(1, "set # 1", 25_000);

    List<String> replies =
        state.apply(
            List.of(
                CacheFixture.call(1, "flushdb"),
                CacheFixture.call(1, "set fresh 1"),
                CacheFixture.call(0, "setrange large 1000000 x")));
    state.finishBacklog();

    assertEquals(List.of("OK", "OK", "1000001"), replies);
    assertEquals("1", state.read(1, "get fresh"));
    assertEquals(2, state.store.tables().size(Table.CACHES));
  }

  @Test
  void oneCommandMayChangeMoreKeysThanASlotEnters() {
    state.limitTo(16 * LIMIT);
    state.addCache(1, "", 0);
    List<String> names = IntStream.range(0, 20_000).mapToObj(i -> " k" + i).toList();

    state.write(1, "mset" + names.stream().map(name -> name + " 1").collect(Collectors.joining()));
    assertTrue(state.onlyCache().isCounting());
    state.finishBacklog();
    assertEquals(20_000, state.onlyCache().keys());

    state.write(1, "del" + String.join("", names.subList(7, names.size())));
    state.finishBacklog();
    assertEquals(7, state.onlyCache().keys());
    assertEquals(1 + 7, state.store.tables().size(Table.CACHES));
  }

  // ---------------------------------------------------------------- a size of its own

  @ParameterizedTest
  @ValueSource(strings = {"set k# ", "hset k# field ", "zadd k# 1 ", "rpush k# a b "})
  void aCacheStaysWithinItsOwnSize(String request) {
    state.addCache(1, "", LIMIT / 4);

    state.writeAll(1, request + KILOBYTE, 1000);
    state.finishBacklog();

    assertEquals(LIMIT / 4.0, (double) state.footprint(), SLACK);
  }

  @Test
  void aCacheHasItsSizeAlsoInAStoreWithoutALimit() {
    state.limitTo(Long.MAX_VALUE);
    state.addCache(1, "", LIMIT / 4);

    state.writeAll(1, "set # 1", 4000);

    assertEquals(LIMIT / 4.0, (double) state.footprint(), SLACK);
  }

  @Test
  void aKeyThatIsLargerThanItsCacheGoesAlone() {
    state.addCache(1, "", LIMIT / 4);
    state.writeAll(1, "set page:# 1", 100);

    state.write(1, "setrange large 300000 x");

    assertEquals("100", state.read(1, "dbsize"));
    assertEquals(100, state.count(1, "page:", 100));
  }

  @Test
  void oneLargeElementDoesNotMakeAKeyTooLargeForItsCache() {
    state.addCache(1, "", LIMIT / 4);
    state.writeAll(1, "rpush pages #", 1000);

    state.write(1, "rpush pages " + KILOBYTE.repeat(20));

    assertEquals("1001", state.read(1, "llen pages"));
    assertEquals((double) state.footprint(), (double) state.onlyCache().bytes(), SLACK);
  }

  @Test
  void theLongestPrefixDecidesToWhichCacheAKeyBelongs() {
    state.addCache(1, "", 0);
    state.writeAll(1, "set other:# " + KILOBYTE, 100);
    state.writeAll(1, "set page:# " + KILOBYTE, 100);

    state.addCache(1, "page:", 20_000);
    state.finishBacklog();

    assertEquals(100, state.count(1, "other:", 100));
    assertEquals(15, state.count(1, "page:", 100), 1);
  }

  // ---------------------------------------------------------------- what stays

  @ParameterizedTest
  @EnumSource(value = EvictionPolicy.class, mode = EnumSource.Mode.EXCLUDE, names = "NOEVICTION")
  void noPolicyEvictsALock(EvictionPolicy policy) {
    String owner = "o".repeat(300);
    String token = state.write(0, "synod lock early me px 100000");
    state.setPolicy(policy);
    state.write(0, "set renewed me px 100000");
    state.write(0, "synod renew renewed me px 100000");
    state.apply(
        List.of(
            CacheFixture.call(0, "synod lock prolonged " + owner + " px 100000"),
            CacheFixture.call(0, "pexpire prolonged 90000")));

    state.limitTo(LIMIT / 8);
    state.writeAll(0, "set page:# " + KILOBYTE + " ex 1000", 300);
    state.limitTo(1);

    assertEquals("3", state.read(0, "dbsize"));
    assertEquals("3", state.read(0, "exists early renewed prolonged"));
    assertEquals(token, state.write(0, "synod renew early me px 100000"));
  }

  @Test
  void aLockThatGetsAnotherValueIsAnOrdinaryKey() {
    state.addCache(0, "", 0);
    state.write(0, "synod lock key me px 100000");
    assertEquals(0, state.onlyCache().keys());

    state.write(0, "set key page");

    assertEquals(1, state.onlyCache().keys());
  }

  @ParameterizedTest
  @ValueSource(strings = {"move page 0", "swapdb 0 1"})
  void aKeyThatHasLeftTheCacheStays(String request) {
    state.addCache(1, "", 0);
    state.write(1, "set page 1");

    state.write(1, request);
    state.limitTo(1);
    state.finishBacklog();

    assertEquals("1", state.read(0, "get page"));
  }

  @Test
  void theKeysOfARemovedCacheStayAndItLeavesNoRecord() {
    fillCache();
    state.finishBacklog();
    String keys = state.read(1, "dbsize");

    assertEquals("1", state.apply(new OfCaches.Remove(1, Bytes.EMPTY)));
    state.limitTo(1);
    state.finishBacklog();

    assertEquals(keys, state.read(1, "dbsize"));
    assertEquals(0, state.store.tables().size(Table.CACHES));
    assertEquals("0", state.apply(new OfCaches.Remove(1, Bytes.EMPTY)));
  }

  @Test
  void nothingIsEvictedWhileAnImportHoldsTheDatabase() {
    state.addCache(1, "", 0);
    state.writeAll(1, "set page:# 1", 100);
    List<List<Bytes>> hold =
        List.of(argumentsOf("synod import step it * 1"), argumentsOf("synod import hold 100"));
    state.apply(new Command.Transaction(List.of(), hold, CallLimits.NONE.in(1)));

    state.addCache(1, "", 1);
    state.finishBacklog();
    assertEquals("100", state.read(1, "dbsize"));

    state.write(0, "synod import end it");
    assertEquals("0", state.read(1, "dbsize"));
  }

  @Test
  void aValueThatAnImportStillGathersStays() {
    state.addCache(1, "", 0);
    state.write(1, "rpush " + Imports.UNFINISHED + "7 part");

    state.limitTo(1);

    assertEquals("1", state.read(1, "dbsize"));
  }

  @Test
  void keysThatAreReadAtAnyReplicaOutlastAScan() {
    state.addCache(1, "", EvictionPolicy.ALLKEYS_LFU);
    state.addCache(2, "", EvictionPolicy.ALLKEYS_LFU);
    state.writeAll(1, "set hot:# " + KILOBYTE, 300);
    List<ReadReporter> replicas = List.of(new ReadReporter(1), new ReadReporter(2));
    for (int i = 0; i < 300; i++) {
      replicas.get(i % 2).read(state.machine().caches(), 1, Bytes.utf8("hot:" + i));
    }
    replicas.forEach(state::report);

    state.writeAll(1, "set cold:# " + KILOBYTE, 3000);
    state.writeAll(2, "set cold:# " + KILOBYTE, 3000);

    assertEquals(300, state.count(1, "hot:", 300));
  }

  @Test
  void aReadInAScriptCountsAndALookAtTheTimeToLiveDoesNot() {
    state.addCache(0, "", 0);
    state.write(0, "mset read 1 seen 1");

    state.write(0, "eval redis.call('get','read')~redis.call('ttl','seen') 2 read seen");

    assertEquals("6", state.read(0, "object freq read"));
    assertEquals("5", state.read(0, "object freq seen"));
  }

  @Test
  void theSourcesOfACommandThatStoresItsResultCountAsRead() {
    state.addCache(0, "", 0);
    state.write(0, "sadd source 1");

    state.write(0, "sunionstore result source");

    assertEquals("6", state.read(0, "object freq source"));
    assertEquals("5", state.read(0, "object freq result"));
  }

  @Test
  void aKeyThatIsNotReadAnyMoreLosesItsAdvantage() {
    state.addCache(1, "", 0);
    state.write(1, "set old 1");
    ReadReporter reporter = new ReadReporter(1);
    IntStream.range(0, 100)
        .forEach(i -> reporter.read(state.machine().caches(), 1, Bytes.utf8("old")));
    state.report(reporter);
    assertEquals(12, Integer.parseInt(state.read(1, "object freq old")), 1);

    state.advance(600_000);
    state.writeAll(1, "set page:# " + KILOBYTE, 1500);

    assertEquals("0", state.read(1, "exists old"));
  }

  // ---------------------------------------------------------------- policies

  @ParameterizedTest
  @CsvSource({
    // all stay of:        read   changed  lasting  soon
    "ALLKEYS_LFU,         true,  true,    false,   false",
    "ALLKEYS_LRU,         true,  true,    false,   false",
    "ALLKEYS_LRM,         false, true,    false,   false",
    "VOLATILE_LFU,        true,  true,    true,    false",
    "VOLATILE_LRU,        true,  true,    true,    false",
    "VOLATILE_LRM,        false, true,    true,    false",
    "VOLATILE_TTL,        true,  true,    true,    false",
    "VOLATILE_RANDOM,     false, false,   true,    false",
    "ALLKEYS_RANDOM,      false, false,   false,   false"
  })
  @Tag("slow")
  void eachPolicyKeepsItsKeys(
      EvictionPolicy policy, boolean read, boolean changed, boolean lasting, boolean soon) {
    state.limitTo(LIMIT / 8);
    state.writeAll(3, "set lasting:# 1", 20);
    state.setPolicy(policy);
    state.writeAll(0, "set read:# 1 ex 2000", 20);
    state.writeAll(0, "set soon:# 1 ex 500", 20);
    ReadReporter reporter = new ReadReporter(1);

    state.writeAll(2, "set changed:# 1 ex 2000", 20);
    for (int round = 0; round < 40; round++) {
      state.advance(1000);
      for (int i = 0; i < 20; i++) {
        reporter.read(state.machine().caches(), 0, Bytes.utf8("read:" + i));
        state.write(2, "expire changed:" + i + " 2000");
      }
      state.report(reporter);
      state.writeAll(0, "set " + round + ":# " + KILOBYTE + " ex 1000", 12);
    }

    assertEquals(
        List.of(read, changed, lasting, soon),
        List.of(
            state.count(0, "read:", 20) == 20,
            state.count(2, "changed:", 20) == 20,
            state.count(3, "lasting:", 20) == 20,
            state.count(0, "soon:", 20) == 20));
  }

  @Test
  void eachCacheHasItsOwnPolicy() {
    state.setPolicy(EvictionPolicy.ALLKEYS_RANDOM);
    state.addCache(0, "app:", EvictionPolicy.VOLATILE_LRU);
    state.addCache(0, "kept:", EvictionPolicy.NOEVICTION);
    state.addCache(1, "", 0);
    state.writeAll(0, "sadd app:tag:# item", 100);
    state.writeAll(0, "set kept:# 1 ex 1000", 100);

    state.writeAll(0, "set app:item:# " + KILOBYTE + " ex 1000", 1500);
    state.writeAll(1, "set page:# " + KILOBYTE, 1500);
    state.limitTo(1);
    state.finishBacklog();

    assertEquals(200, state.count(0, "app:tag:", 100) + state.count(0, "kept:", 100));
    assertEquals(List.of("200", "0"), List.of(state.read(0, "dbsize"), state.read(1, "dbsize")));
  }

  @Test
  void aLargeWriteCostsTheCacheOnlyTheHeapThatItNeeds() {
    state.limitTo(100 * LIMIT, 256 * LIMIT);
    state.addCache(1, "", 0);
    IntStream.range(0, 45).forEach(i -> state.write(0, "setrange job:" + i + " 1000000 x"));
    IntStream.range(0, 70).forEach(i -> state.write(1, "setrange page:" + i + " 1000000 x"));

    assertEquals("15000001", state.write(0, "setrange large 15000000 x"));
    state.finishBacklog();

    assertTrue(state.count(1, "page:", 70) > 15, () -> state.read(1, "dbsize"));
  }

  @Test
  void aVolatilePolicyRefusesWritesOnceNoKeyHasATimeToLive() {
    state.setPolicy(EvictionPolicy.VOLATILE_LRU);
    state.writeAll(0, "set page:# 1 ex 1000", 100);
    state.write(0, "persist page:7");

    state.write(0, "setrange large 1100000 x");

    assertEquals(1, state.count(0, "page:", 100));
    assertTrue(state.write(0, "set more 1").startsWith("OOM"));
  }

  @ParameterizedTest
  @CsvSource({"ex 1000, OK", "keepttl, OOM"})
  @Tag("slow")
  void aFullStoreTakesWritesUntilAPolicyHasSeenAllKeys(String lifetime, String inTheEnd) {
    state.limitTo(2 * LIMIT);
    state.writeAll(0, "set job:# 1", 10_000);
    state.writeAll(0, "set page:# " + KILOBYTE + " " + lifetime, 700);
    state.limitTo(LIMIT);

    state.setPolicy(EvictionPolicy.VOLATILE_LRU);

    assertEquals("OK", state.write(0, "set early 1"));
    assertTrue(state.write(0, "setrange large 900000 x").startsWith("OOM"));
    state.finishBacklog();
    assertTrue(state.write(0, "set late 1").startsWith(inTheEnd));
  }

  @Test
  void aNamedCacheGivesWayBeforeThePolicyTakesOtherKeys() {
    state.setPolicy(EvictionPolicy.ALLKEYS_LRU);
    state.writeAll(0, "set old:# 1", 100);

    fillCache();

    assertEquals(100, state.count(0, "old:", 100));
    String info = "eval return~redis.call('info','memory'):match('policy:(%S+)') 0";
    assertEquals("allkeys-lru", state.write(0, info));
    assertEquals("volatile-lfu", state.write(1, info));
  }

  // ---------------------------------------------------------------- what clients see

  @Test
  void anEvictionIsAnEventWithAVersionOfItsOwn() {
    state.addCache(1, "", 2000);
    state.write(1, "set first " + KILOBYTE);

    state.write(1, "set second " + KILOBYTE);

    assertEquals(List.of("first"), state.evictions.stream().map(one -> one.key().utf8()).toList());
    assertEquals(1, state.notifications.size());
    assertEquals(1, state.notifications.get(0).database());
    assertNotEquals(
        state.machine().versions(1, List.of(Bytes.utf8("second"))).get(0),
        state.evictions.get(0).version());
  }

  @Test
  void thereAreAtMost64NamedCaches() {
    IntStream.range(0, 64).forEach(database -> assertEquals("1", state.addCache(database, "", 0)));

    assertEquals("ERR a store has at most 64 caches", state.addCache(64, "", 0));
    assertEquals("0", state.addCache(63, "", 1000));
  }

  @Test
  void anEarlierLevelHasNoCaches() {
    StateMachineFixture old = new StateMachineFixture();

    Answer answer = old.applyAt(Level.CACHES - 1, new OfCaches.Add(1, Bytes.EMPTY, 0)).get(0);

    assertTrue(answer instanceof Answer.Refused, answer::toString);
    assertEquals(0, old.store.tables().size(Table.CACHES));
  }
}
