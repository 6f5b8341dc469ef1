package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static synod.store.StateMachineFixture.NOW;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.log.Answer;
import synod.store.log.Command;

/** What scripts hear of the time. */
class TimeTest {
  private static final String TIME =
      "local~t=redis.call('time')~return~t[1]..('%06d'):format(t[2])";

  /** Lets 10 through in each minute. */
  private static final String SLIDING_WINDOW =
      "eval local~t=redis.call('time')~local~now=t[1]*1e6+t[2]~"
          + "redis.call('zremrangebyscore',KEYS[1],0,now-6e7)~"
          + "if~redis.call('zcard',KEYS[1])>=10~then~return~0~end~"
          + "redis.call('zadd',KEYS[1],now,now)~return~1 1 window";

  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  private long time() {
    return Long.parseLong(call("eval " + TIME + " 0"));
  }

  @Test
  void aSlidingWindowLetsAsManyThroughAsItSays() {
    Command[] together = new Command[40];
    Arrays.fill(together, command(SLIDING_WINDOW));

    List<Answer> answers = state.apply(together);

    Answer passed = new Answer.Replied(new Reply.Int(1));
    assertEquals(Collections.nCopies(10, passed), answers.subList(0, 10));
    assertFalse(answers.subList(10, 40).contains(passed));
    assertEquals("0", call(SLIDING_WINDOW));
    state.advance(60_000);
    assertEquals("1", call(SLIDING_WINDOW));
  }

  @Test
  void eachCommandHasAMicrosecondOfItsOwn() {
    long first = time();

    assertEquals(1000 * NOW, first);
    assertEquals(first + 1, time());
    state.reopen();
    assertEquals(first + 2, time());
  }

  /** Another leader may stamp an earlier time of day. */
  @Test
  void theTimeNeverStandsStill() {
    long first = time();
    Batch now = state.batch(command("eval " + TIME + " 0"));
    Batch later = new Batch(now.time() + 100, now.timeOfDay() - 2000, now.commands());

    Answer.Replied answer = (Answer.Replied) state.apply(later).get(0);

    assertEquals(first + 50_001, Long.parseLong(shown(answer.reply())));
  }

  @Test
  void readsAnswerTheTimeNow() {
    state.call("set k v px 5000");
    StoreReader reader = state.machine().reader(summary -> 300);

    String[] read = {"eval_ro " + TIME + " 0", "pexpiretime k", "expiretime k"};

    assertEquals(
        List.of("" + 1000 * (NOW + 300), "" + (NOW + 5000), "" + (NOW + 5000) / 1000),
        Stream.of(read)
            .map(StateMachineFixture::argumentsOf)
            .map(arguments -> shown(reader.read(arguments, StateMachineFixture.LIMITS)))
            .toList());
  }
}
