package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.command;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

final class TransactionRepliesTest {
  private final StateMachineFixture store = new StateMachineFixture();

  private List<Reply> exec(int times, String read, CallLimits limits) {
    Query query = Query.ofTransaction(Collections.nCopies(times, argumentsOf(read)));
    Reply reply = store.machine().read(query, limits, 0);
    Reply whole = reply instanceof Reply.Slow slow ? slow.read().get() : reply;
    return assertInstanceOf(Reply.Array.class, whole).items();
  }

  private static String numbers(int count) {
    return IntStream.range(0, count).mapToObj(i -> " " + i).collect(Collectors.joining());
  }

  /** The event loop asks for the items. */
  @Test
  void aLongCommandDoesNotRunAgainWhenItsReplyIsSent() {
    store.apply(command("sadd a" + numbers(20_000)), command("sadd b" + numbers(20_000)));

    List<Reply> replies = exec(1, "sinter a b", CallLimits.NONE);

    assertSame(replies.get(0), replies.get(0));
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8, 9})
  void aUserThatHasLostItsRightReadsNothing(int level) {
    var rules = Optional.of(bytes("on ~other +@all"));
    store.applyAt(
        level,
        command("set secret 1"),
        new Command.ChangeUser(bytes("bob"), Optional.empty(), rules));
    CallLimits bob = new CallLimits(100, 100, CallLimits.NONE.pressure(), bytes("bob"));

    assertInstanceOf(Reply.Failure.class, exec(1, "get secret", bob).get(0));
    assertEquals(List.of(Reply.NIL), exec(1, "get other", bob));
  }

  @Test
  void repliesThatAreKeptCountAsTheyDoInTheLog() {
    store.applyAt(7, command("rpush list" + numbers(10_000)));

    assertEquals(30, exec(30, "lrange list 0 -1", CallLimits.NONE).size());
  }
}
