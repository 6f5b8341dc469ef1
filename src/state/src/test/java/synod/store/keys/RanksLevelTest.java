package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.Audit;
import synod.store.log.AnswerCodec;
import synod.store.tables.Hash64;

/** Random commands on ranges, many in a slot, at the level with ranks and at those before it. */
class RanksLevelTest {
  private static final Pattern CHOICE = Pattern.compile("[A-Z]");

  /** A capital letter stands for a random argument: see {@link #argument}. */
  private static final List<String> SAME_AT_ALL_LEVELS =
      List.of(
          "eval for~i=1,N~do~redis.call('zadd','zK',i*7%50,'m'..i)end 0",
          "eval for~i=1,N~do~redis.call('zadd','lex',0,'m'..i)end 0",
          "eval for~i=1,N~do~redis.call('sadd','sK','m'..i*(1+K))end 0",
          "eval for~i=1,N~do~redis.call('rpush','lK',i%9)end 0",
          "eval for~i=1,N~do~redis.call('xadd','xK','7-*','f',i)end 0",
          "zadd zK S mN",
          "zrank zK mN",
          "zrevrank zK mN",
          "zcount zK S S",
          "zlexcount lex M M",
          "zrange zK I I withscores",
          "zrevrange zK I I",
          "zrange zK S S byscore limit I I",
          "zrange zK S S byscore rev limit C I",
          "zrangebylex lex M M limit C I",
          "zrevrangebylex lex M M",
          "zremrangebyrank zK I I",
          "zremrangebyscore zK S S",
          "zremrangebylex lex M M",
          "zpopmin zK C",
          "zpopmax zK N",
          "sinter sK sK sK",
          "sdiff sK sK sK",
          "sunion sK sK sK",
          "sinterstore sK sK sK",
          "sdiffstore sK sK sK",
          "sunionstore sK sK sK",
          "srem sK mN mN",
          "lindex lK I",
          "lrange lK I I",
          "lset lK I C",
          "lpop lK C",
          "rpop lK N",
          "lrem lK I C",
          "linsert lK before C C",
          "ltrim lK I I",
          "ltrim lK C C",
          "xtrim xK maxlen N",
          "xtrim xK minid 7-N",
          "xadd xK maxlen N 7-* f v",
          "xdel xK 7-N",
          "xinfo stream xK",
          "set kN 1",
          "del kN zK",
          "keys *1*",
          "eval redis.call('set','kN',1)redis.call('keys','*')string.rep('x',2^(K*15)) 0");

  /** Their cursors and random numbers depend on the level. */
  private static final List<String> OTHERS =
      List.of(
          "spop sK C",
          "srandmember sK I",
          "randomkey",
          "eval local~c=redis.call('scan',0)[1]return~redis.call('scan',c,'type','zset') 0",
          "eval local~c=redis.call('zscan','zK',0)[1]return~redis.call('zscan','zK',c) 0",
          "eval local~c=redis.call('sscan','sK',0)[1]return~redis.call('sscan','sK',c) 0");

  private SplittableRandom random = new SplittableRandom(1);

  private String request(List<String> templates) {
    String template = templates.get(random.nextInt(templates.size()));
    return CHOICE.matcher(template).replaceAll(letter -> argument(letter.group()));
  }

  private String argument(String letter) {
    return switch (letter) {
      case "K" -> Integer.toString(random.nextInt(3));
      case "C" -> Integer.toString(random.nextInt(9));
      case "N" -> Integer.toString(random.nextInt(300));
      case "I" ->
          one(argument("C"), "-" + (1 + random.nextInt(9)), argument("N"), "-1" + argument("C"));
      case "S" ->
          one("", "(")
              + one("-inf", "+inf", argument("C"), "2" + argument("C"), "4" + argument("C"));
      default -> one("-", "+", "[m" + argument("N"), "(m" + argument("N"), "[m" + argument("C"));
    };
  }

  private String one(String... arguments) {
    return arguments[random.nextInt(arguments.length)];
  }

  /** Commit d0738522 has computed the checksum with this test. */
  @Test
  @Tag("slow")
  void level7HasItsOldAnswersChargesAndDigests() {
    List<String> all = Stream.concat(SAME_AT_ALL_LEVELS.stream(), OTHERS.stream()).toList();
    SlotFixture slot = new SlotFixture(7);
    long checksum = 0;
    for (int i = 0; i < 2_000; i++) {
      Bytes answer = AnswerCodec.encode(slot.call(request(all)));
      checksum = Hash64.mix(Hash64.mix(checksum, answer), slot.keys().work());
      if (random.nextInt(20) == 0) {
        checksum = Hash64.mix(checksum, slot.commit().digest());
      }
    }

    assertEquals(-101034747595340358L, checksum);
  }

  @ParameterizedTest
  @CsvSource({"7, 4", "8, 0"})
  void aTrimFromTheHighestIndexKeepsNothingSinceLevel8(int level, String length) {
    SlotFixture slot = new SlotFixture(level);
    slot.call("rpush list a b c d");

    slot.call("ltrim list " + Long.MAX_VALUE + " -100");

    assertEquals(length, shown(slot.call("llen list")));
  }

  @Test
  @Tag("slow")
  void anOldLevelRefusesALargeTrim() {
    SlotFixture slot = new SlotFixture(7);
    slot.call("rpush list" + " x".repeat(100_002));
    for (int i = 0; i < 50_002; i++) {
      slot.call("xadd stream 7-* f v");
    }

    assertTrue(shown(slot.call("ltrim list 0 50000")).contains("do it in parts"));
    assertTrue(shown(slot.call("xtrim stream maxlen 1")).contains("repeat XTRIM with ~"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("slow")
  void searchesAnswerTheSameAsScans(long seed) {
    random = new SplittableRandom(seed);
    SlotFixture scans = new SlotFixture(7);
    SlotFixture searches = new SlotFixture(8);
    for (int i = 0; i < 2_000; i++) {
      String request = request(SAME_AT_ALL_LEVELS);
      Reply expected = scans.call(request);
      assertEquals(expected, withoutSetting(searches.call(request)), request);
      if (random.nextInt(20) == 0) {
        scans.commit();
        searches.commit();
        assertTrue(Audit.of(searches.committed()).isConsistent());
      }
    }
  }

  /** Since level 8 a refusal ends with the name of its setting. */
  private static Reply withoutSetting(Reply reply) {
    return reply instanceof Reply.Failure failure
        ? new Reply.Failure(failure.text().replace(" (commands.max-memory)", ""))
        : reply;
  }
}
