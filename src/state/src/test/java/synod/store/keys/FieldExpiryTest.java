package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.HashFields;
import synod.commands.Reply;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.events.SlotEvents;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/** Fields of hashes that expire, by the time in the log. SameAsValkeyTest has the replies. */
class FieldExpiryTest {
  /** More fields than several slots remove. */
  private static final int MANY = 6 * Rules.NEWEST.prices().quotas().expiredFields();

  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  private void pass(long ms) {
    state.advance(ms).noOp();
  }

  private long records(Table table) {
    return state.store.tables().size(table);
  }

  private void setMany(String key, int ms) {
    String pairs =
        IntStream.range(0, MANY).mapToObj(i -> "m" + i + " 1").collect(Collectors.joining(" "));
    assertEquals("1", call("hsetex " + key + " px " + ms + " fields " + MANY + " " + pairs));
  }

  private void settle() {
    for (int slots = 0; state.machine().hasBacklog(); slots++) {
      assertTrue(slots < 100, "the backlog stays");
      state.noOp();
    }
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aFieldLivesThroughItsLastMsAndTheKeyGoesWithItsLastField() {
    call("hsetex h px 10 fields 1 a 1");
    call("hsetex h px 20 fields 1 b 2");
    assertEquals(StateMachineFixture.NOW + 10, state.machine().nextExpiry());

    pass(10);
    assertEquals("[0 10]", call("hpttl h fields 2 a b"));
    pass(1);
    assertEquals("[b]", call("hkeys h"));
    pass(10);

    assertEquals("0", call("dbsize"));
    settle();
    for (Table table : List.of(Table.ELEMENTS, Table.ORDER, Table.FIELD_EXPIRY)) {
      assertEquals(0, records(table), table::name);
    }
  }

  @Test
  void aHashWithoutSuchFieldsHasNoRecordsForThem() {
    call("hset h a 1 large " + "x".repeat(100));
    call("hset h a 1");
    long plain = state.store.tables().get(Table.DATA, bytes("h")).orElseThrow().size();

    call("hexpire h 10 fields 1 a");
    call("hpersist h fields 1 a");

    assertEquals(41, plain);
    assertEquals(plain, state.store.tables().get(Table.DATA, bytes("h")).orElseThrow().size());
    assertEquals(0, records(Table.ORDER) + records(Table.FIELD_EXPIRY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hlen h                           | 2
          hkeys h                          | [a z]
          hget h m999                      | -
          hexists h m999                   | 0
          httl h fields 1 m999             | [-2]
          hdel h m999                      | 0
          hset h m999 5                    | 1
          hsetnx h m999 5                  | 1
          hincrby h m999 5                 | 5
          hgetex h persist fields 1 m999   | [-]
          hsetex h fxx fields 1 m999 5     | 0
          hscan h 0 count 100000           | [0 [a 1 z 2]]
          hrandfield h 5                   | [a z]
          """)
  @Tag("slow")
  void noCommandSeesAFieldThatASlotHasStillToRemove(String request, String reply) {
    call("hset h a 1 z 2");
    setMany("h", 10);
    pass(11);

    assertEquals(reply, call(request));
    assertTrue(state.machine().hasBacklog());
    settle();
    assertEquals(call("hlen h"), String.valueOf(records(Table.ELEMENTS)));
    assertEquals(0, records(Table.ORDER));
  }

  @Test
  void aSlotRemovesABoundedAmount() {
    call("hset h a 1");
    setMany("h", 10);

    pass(11);

    long removed = MANY + 1 - records(Table.ELEMENTS);
    assertTrue(
        removed > 0 && removed <= Rules.NEWEST.prices().quotas().expiredFields(),
        () -> removed + " fields");
  }

  @Test
  @Tag("slow")
  void aWriterRemovesMoreThanItAdds() {
    call("hset h a 1");
    setMany("h", 10);
    state.advance(11);

    setMany("h", 10);
    call("hset other a 1");
    state.advance(11);
    String pairs =
        IntStream.range(0, MANY).mapToObj(i -> "n" + i + " 1").collect(Collectors.joining(" "));
    call("hsetex h px 10 fields " + MANY + " " + pairs);

    assertEquals(MANY + 1, records(Table.ELEMENTS));
  }

  @Test
  @Tag("slow")
  void theKeyGoesAtOnceWithItsLastLivingField() {
    setMany("all", 10);
    setMany("most", 10);
    call("hset most a 1");
    setMany("z", 10);
    pass(11);

    assertEquals("1", call("hdel most a"));
    assertEquals("0", call("exists all most z"));
    assertEquals("1", call("hset z m1 2"));
    assertEquals("[m1]", call("hkeys z"));
    settle();
    assertEquals(0, records(Table.ELEMENTS));
  }

  @Test
  void timesFollowTheValueAndSurviveARestart() {
    call("hset h a 1 b 2");
    call("hpexpire h 10 fields 1 a");
    call("rename h renamed");
    call("copy renamed copied");
    call("copy renamed moved");
    call("move moved 3");
    call("swapdb 3 4");
    call("hpersist renamed fields 1 a");
    state.reopen();

    pass(11);

    assertEquals("[a b] [b]", call("hkeys renamed") + " " + call("hkeys copied"));
    assertEquals("[b]", call("eval redis.call('select',4)return~redis.call('hkeys','moved') 0"));
    assertEquals(0, records(Table.FIELD_EXPIRY) + records(Table.ORDER));
  }

  @Test
  void expiryChangesTheVersionAndKeepsTheToken() {
    call("hset h a 1 b 2");
    call("hpexpire h 10 fields 1 a");
    long version = state.version("h");
    String token = call("synod token h");

    pass(11);

    assertTrue(state.version("h") > version);
    assertEquals(token, call("synod token h"));
  }

  @Test
  void aWatchNoticesAFieldThatASlotHasStillToRemove() {
    call("hset busy a 1");
    setMany("busy", 5);
    call("hset h a 1 b 2");
    call("hpexpire h 10 fields 1 a");
    Command.Transaction transaction =
        new Command.Transaction(
            List.of(new Command.Transaction.Watched(bytes("h"), state.version("h"))),
            List.of(argumentsOf("hlen h")),
            StateMachineFixture.LIMITS);

    assertEquals(new Answer.Replied(Reply.NIL), state.advance(11).applyOne(transaction));
  }

  @Test
  void notifiesLikeRedis() {
    call("hset some a 1 b 2");
    call("hpexpire some 10 fields 1 a");
    call("hsetex all px 11 fields 2 a 1 b 2");
    List<String> seen = new ArrayList<>();
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public boolean wantsNotifications() {
                return true;
              }

              @Override
              public void applied(SlotEvents events) {
                events.notifications().forEach(one -> seen.add(one.event() + " " + one.key()));
                events.changes().forEach(one -> seen.add(one.key() + ": " + one.event()));
              }

              @Override
              public void skipped() {
                seen.add("skipped");
              }
            });

    pass(12);

    assertEquals(
        List.of("hexpired some", "hexpired all", "del all", "some: hexpired", "all: del"), seen);
  }

  @Test
  @Tag("slow")
  void agreesWithAMapOfTimes() {
    SplittableRandom random = new SplittableRandom(1);
    call("hset busy a 1");
    Map<String, Long> model = new TreeMap<>();
    long now = 0;
    for (int step = 0; step < 1500; step++) {
      if (step % 100 == 0) {
        setMany("busy", 1); // for some slots, its expired fields come before those of h
      }
      String field = "f" + random.nextInt(8);
      long ms = 1 + random.nextInt(12);
      switch (random.nextInt(6)) {
        case 0 ->
            assertEquals(
                model.put(field, Long.MAX_VALUE) == null ? "1" : "0",
                call("hset h " + field + " 1"));
        case 1 -> assertEquals(model.remove(field) == null ? "0" : "1", call("hdel h " + field));
        case 2 -> {
          model.putIfAbsent(field, Long.MAX_VALUE);
          call("hincrby h " + field + " 1");
        }
        case 3 -> {
          long later = now += ms;
          model.values().removeIf(time -> time < later);
          pass(ms);
        }
        default -> {
          model.put(field, now + ms);
          call("hsetex h px " + ms + " fields 1 " + field + " 1");
        }
      }
      assertHas(new ArrayList<>(model.keySet()));
    }
    settle();
  }

  private void assertHas(List<String> fields) {
    assertEquals("[" + String.join(" ", fields) + "]", call("hkeys h"));
    assertEquals(fields.isEmpty() ? "0" : "1", call("exists h"));
    List<String> byRank =
        state
            .machine()
            .inspect(
                0,
                database -> {
                  HashFields hash = database.key(bytes("h")).fields();
                  return IntStream.range(0, (int) hash.size())
                      .filter(rank -> hash.rank(hash.nameAt(rank)) == rank)
                      .mapToObj(rank -> hash.nameAt(rank).utf8())
                      .toList();
                });
    assertEquals(fields, byRank);
  }

  // ---------------------------------------------------------------- payloads

  private Answer restoreAt(int level, Bytes payload) {
    List<Bytes> request = List.of(bytes("restore"), bytes("r"), bytes("0"), payload);
    return state.applyAt(level, new Command.Call(request, StateMachineFixture.LIMITS)).get(0);
  }

  /** Valkey 9.1 and Redis 8.8 have written these. b expires at that time, and c never. */
  @ParameterizedTest
  @CsvSource({
    "16020162c00458429452a30300000163c003ffffffffffffffff50000bf32b0fa78abaf8, 4000000000600",
    "1958429452a30300001d1d00000006008162020401f458429452a30300000981630203010001ff0e0039c122ed7fe2983e, 4000000000600",
    "1800409452a303000003010161c001000163c003060162c0040e00f979b0b23028a24f, 4000000000005"
  })
  void restoresThePayloadsOfOthersFromLevel8On(String hex, String time) {
    Bytes payload = Bytes.of(HexFormat.of().parseHex(hex));

    assertEquals(
        new Answer.Refused("ERR Bad data format: Synod has no fields that expire"),
        restoreAt(Level.FIELD_EXPIRY - 1, payload));
    assertEquals(new Answer.Replied(Reply.OK), restoreAt(Level.FIELD_EXPIRY, payload));
    assertEquals("[" + time + " -1]", call("hpexpiretime r fields 2 b c"));
  }

  @Test
  void aPayloadKeepsTheTimesAndLosesTheFieldsWhoseTimeHasPassed() {
    call("hset h a 1 b 2 c 3");
    call("hpexpire h 10 fields 1 a");
    call("hpexpire h 50 fields 1 b");
    Bytes payload = ((Reply.Bulk) state.call("dump h")).bytes();
    pass(20);

    restoreAt(Level.NEWEST, payload);

    assertEquals("[-2 30 -1]", call("hpttl r fields 3 a b c"));
  }

  @Test
  void anOldLogKnowsNoneOfTheCommands() {
    assertEquals(
        List.of(new Answer.Refused("ERR unknown command 'hsetex'")),
        state.applyAt(Level.FIELD_EXPIRY - 1, command("hsetex h fields 1 a 1")));
  }
}
