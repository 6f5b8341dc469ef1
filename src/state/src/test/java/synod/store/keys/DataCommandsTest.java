package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** What a comparison with Redis cannot show: older levels, limits, and rights in scripts. */
final class DataCommandsTest {
  private final SlotFixture slot = new SlotFixture(Level.NEWEST);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          zunion 1 z             | ERR unknown command 'zunion'                      | [a]
          setbit b 1 1           | ERR unknown command 'setbit'                      | 0
          zrank z a withscore    | ERR wrong number of arguments for 'zrank' command | [0 Real[value=1.0]]
          zrange z 0 1 rev rev   | [a]                                               | ERR syntax error
          zscan z 0 noscores     | ERR syntax error                                  | [0 [a]]
          hscan h 0 novalues     | ERR syntax error                                  | [0 []]
          xread streams x + | ERR Invalid stream ID specified as stream command argument | NoArray[]
          """)
  void anOlderLevelKeepsItsReplies(String request, String before, String now) {
    SlotFixture old = new SlotFixture(Level.DATA_COMMANDS - 1);
    old.call("zadd z 1 a");
    slot.call("zadd z 1 a");

    assertEquals(before, shown(old.call(request)));
    assertEquals(before, shown(old.keys().call(argumentsOf(request), false)));
    assertEquals(now, shown(slot.call(request)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ~l ~d %R~w* | sort l by nosort store d      | 1
          ~l ~d %R~w* | sort l by w*                  | BY option of SORT denied
          ~l ~d %R~w* | sort_ro l get w*              | GET option of SORT denied
          ~l %W~*     | sort l get w*                 | GET option of SORT denied
          %R~*        | sort l by w* get w*           | [secret]
          %R~*        | sort l get store store d      | No permissions
          %R~* %W~d   | sort l store w1 store d       | 1
          %R~* %W~d   | sort l store d store w1       | No permissions
          %R~* %W~d   | georadius g 0 0 1 m store w1  | No permissions
          %R~* %W~d   | georadiusbymember g store 1 m storedist w1 | No permissions
          %R~* %W~d   | zunionstore w1 1 d            | No permissions
          ~d          | zunionstore d 2 d w1          | No permissions
          ~d          | bitop or d d w1               | No permissions
          ~d          | msetex 2 d 1 w1 1             | No permissions
          ~d          | msetex 1 d w1                 | 1
          %R~*        | bitfield w1 get u8 0          | [115]
          %R~*        | bitfield w1 incrby u8 0 1     | No permissions
          """)
  void aUserReachesOnlyItsKeys(String keys, String request, String reply) {
    StateMachineFixture store = new StateMachineFixture();
    store.apply(
        new Command.ChangeUser(
            bytes("bob"), Optional.empty(), Optional.of(bytes("on +@all " + keys))));
    store.call("rpush l 1");
    store.call("set w1 secret");
    String alpha = request.startsWith("sort") ? " alpha" : "";
    List<Bytes> script = argumentsOf("eval return~redis.pcall(unpack(ARGV)) 0 " + request + alpha);

    Answer answer =
        store.applyOne(new Command.Call(script, new CallLimits(1000, 1000, true, bytes("bob"))));

    String got = shown(((Answer.Replied) answer).reply());
    assertTrue(reply.contains(" ") ? got.contains(reply) : got.equals(reply), got);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sort l store K",
        "georadius g 0 0 1 m storedist K",
        "msetex 2 a 1 K 1",
        "zunionstore K 1 z",
        "bitop not K a"
      })
  void noCommandCreatesAKeyThatIsTooLong(String request) {
    slot.call("dbsize");

    Reply reply = slot.keys().call(argumentsOf(request.replace("K", "k".repeat(1001))), false);

    assertTrue(shown(reply).startsWith("ERR key of 1001 bytes"), reply::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "lcs text text, '', 0",
    "zunionstore d 5000, ' z', 5000",
    "zintercard 5000, ' z', 5000",
    "zunionstore d 300, ' large', 300",
    "sort large by w* get a* get b* get c* get d* get e*, '', 0",
    "bitop or d, ' text', 30000",
    "pfmerge p, ' p', 30000"
  })
  @Tag("slow")
  void aSmallRequestCannotDoEndlessWork(String start, String repeated, int times) {
    slot.call("setrange text 99999 x");
    slot.call("pfadd p x");
    slot.call(
        "zadd z" + IntStream.range(0, 1000).mapToObj(i -> " 1 " + i).collect(Collectors.joining()));
    if ((start + repeated).contains("large")) {
      slot.call(
          "zadd large"
              + IntStream.range(0, 25_000).mapToObj(i -> " 1 " + i).collect(Collectors.joining()));
    }
    slot.call("set d kept");
    slot.commit();

    String reply = shown(slot.call(start + repeated.repeat(times)));

    assertTrue(reply.contains("steps"), reply);
    assertEquals("kept", shown(slot.call("get d")));
  }
}
