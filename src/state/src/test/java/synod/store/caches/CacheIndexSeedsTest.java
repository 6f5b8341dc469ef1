package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.store.InterimState;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.OfCaches;
import synod.store.log.CommandId;
import synod.store.log.EvictionPolicy;
import synod.store.tables.Table;

/** Random commands and changes of the caches keep the index equal to the keys. */
@Tag("slow")
class CacheIndexSeedsTest {
  private static final int DATABASES = 3;
  private static final List<String> PREFIXES = List.of("", "a", "ab");

  /** K is a key, V a value, D a database. Only locks have the owner "me". */
  private static final List<String> REQUESTS =
      List.of(
          "set K V",
          "set K V",
          "set K V px 50",
          "mset K V K V",
          "hset K V V",
          "zadd K 1 V",
          "sadd K V",
          "rpush K V V",
          "lpop K",
          "del K",
          "pexpire K 30",
          "persist K",
          "rename K K",
          "move K D",
          "copy K K db D",
          "get K",
          "synod lock K me px 500",
          "synod unlock K me",
          "hpexpire K 20 fields 1 V",
          "append K V",
          "sunionstore K K K",
          "randomkey",
          "scan 0",
          "setrange K 5000 V",
          "eval redis.call('set','K','V')~error() 0");

  /** No state has room for it, so its transaction is undone. */
  private static final String TOO_LARGE = "setrange large 90000 x";

  private static final List<String> RARE =
      List.of("flushdb", "swapdb D D", "swapdb D D", "flushall");

  private final CacheFixture state = new CacheFixture(12_000);
  private SplittableRandom random = new SplittableRandom(0);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void theIndexHasExactlyTheKeysThatMayBeEvicted(long seed) {
    random = new SplittableRandom(seed);
    for (int slot = 0; slot < 400; slot++) {
      state.apply(Stream.generate(this::command).limit(1 + random.nextInt(12)).toList());
      if (slot % 4 == 0) {
        state.finishBacklog();
        compareIndexWithKeys();
      }
    }

    assertTrue(state.evictions.size() > 50, () -> state.evictions.size() + " evictions");
    state.check();
    MemoryState other = new MemoryState();
    for (Batch batch : state.log) {
      KvStateMachine restarted = KvStateMachine.open(other);
      restarted.observeWith(
          new InterimState.Observer() {
            @Override
            public void before(CommandId command, InterimState interim) {
              interim.freeze(null);
            }
          });
      restarted.apply(restarted.applied() + 1, batch);
    }
    assertEquals(state.machine().summary(), KvStateMachine.open(other).summary());
  }

  private Command command() {
    int database = random.nextInt(DATABASES);
    return switch (random.nextInt(60)) {
      case 0 ->
          new OfCaches.Add(
              database,
              Bytes.utf8(any(PREFIXES)),
              2000L * random.nextInt(3),
              Optional.of(any(EvictionPolicy.ALL)).filter(some -> random.nextBoolean()));
      case 1 -> new OfCaches.Remove(database, Bytes.utf8(any(PREFIXES)));
      case 2 -> new OfCaches.SetPolicy(any(EvictionPolicy.OF_REDIS));
      case 3, 4, 5, 6, 7, 8 ->
          new Command.Transaction(
              List.of(),
              Stream.generate(() -> argumentsOf(request())).limit(4).toList(),
              CallLimits.NONE.in(database));
      case 9, 10, 11 ->
          new Command.Transaction(
              List.of(),
              Stream.of(request(), filled(any(RARE)), request(), TOO_LARGE)
                  .map(request -> argumentsOf(request))
                  .toList(),
              CallLimits.NONE.in(database));
      default -> CacheFixture.call(database, request());
    };
  }

  private String request() {
    return filled(any(random.nextInt(80) == 0 ? RARE : REQUESTS));
  }

  private String filled(String template) {
    StringBuilder request = new StringBuilder();
    for (char each : template.toCharArray()) {
      request.append(
          switch (each) {
            case 'K' -> any(PREFIXES) + random.nextInt(8);
            case 'V' -> "v".repeat(1 + 150 * random.nextInt(3));
            case 'D' -> Integer.toString(random.nextInt(DATABASES));
            default -> Character.toString(each);
          });
    }
    return request.toString();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void compareIndexWithKeys() {
    Caches caches = state.machine().caches();
    Set<Bytes> indexed = new TreeSet<>();
    state
        .store
        .tables()
        .scan(Table.CACHES, Bytes.of(new byte[1]), (key, value) -> indexed.add(key));
    assertEquals(indexed.size(), caches.all().stream().mapToLong(Cache::keys).sum());
    assertEquals(
        indexed.stream().filter(key -> key.array()[0] < 0).count(),
        caches.all().stream().mapToLong(Cache::tags).sum());
    for (int database = 0; database < DATABASES; database++) {
      for (String name : state.read(database, "keys *").replaceAll("[\\[\\]]", "").split(" ", -1)) {
        Cache cache = caches.of(database, Bytes.utf8(name));
        if (name.isEmpty()) {
          continue;
        }
        if (caches.policy() != EvictionPolicy.NOEVICTION) {
          assertNotNull(cache, name);
        }
        if (cache != null) {
          boolean lasts = state.read(database, "pttl " + name).equals("-1");
          boolean isSet = state.read(database, "type " + name).endsWith("set");
          boolean isTag = cache.policy().keepsTags() && isSet && lasts;
          long place = CacheEntry.placeOf(cache, Bytes.utf8(name));
          boolean hasEntry = indexed.remove(CacheIndex.key(place, isTag, Bytes.utf8(name)));
          boolean mayGo =
              cache.policy() != EvictionPolicy.NOEVICTION
                  && !(lasts && cache.policy().needsExpiry());
          boolean mayBeLock = state.read(database, "get " + name).equals("me");
          assertTrue(hasEntry == mayGo || (mayBeLock && !hasEntry), database + " " + name);
        }
      }
    }
    assertEquals(Set.of(), indexed);
  }
}
