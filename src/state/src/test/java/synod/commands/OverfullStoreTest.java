package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SpacePressure;

/** The commands of workers go on in a full store, but cannot make it grow without a bound. */
class OverfullStoreTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @BeforeEach
  void fill() {
    state.call("eval for~i=1,1500~do~redis.call('xadd','s','1-'..i,'f','v')~end 0");
    state.call("xgroup create s g 0");
    state.call("xreadgroup group g ann count 1 streams s >");
    state.call("rpush q a b");
  }

  private String call(SpacePressure pressure, String request) {
    CallLimits limits = new CallLimits(1000, 1000, pressure, Bytes.EMPTY);
    Answer answer =
        state.applyOne(new Command.Call(StateMachineFixture.argumentsOf(request), limits));
    return answer instanceof Answer.Refused refused
        ? refused.reason()
        : StateMachineFixture.shown(((Answer.Replied) answer).reply());
  }

  private void assertRefused(String request) {
    long before = state.machine().summary().digest();
    String reply = call(SpacePressure.OVERFULL, request);
    assertTrue(reply.startsWith("OOM "), reply);
    assertEquals(before, state.machine().summary().digest());
  }

  private long pending() {
    return ((Reply.Int) ((Reply.Array) state.call("xpending s g")).items().get(0)).value();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "xreadgroup group g new streams s >",
        "xreadgroup group g new streams s 0",
        "xclaim s g new 0 1-1",
        "xautoclaim s g new 0 0",
        "eval return~redis.call('xautoclaim','s','g','new',0,0) 0",
        "synod take 9999999 1 xreadgroup group g new block 0 streams s >"
      })
  void refusesNewConsumers(String request) {
    assertRefused(request);
  }

  @Test
  @Tag("slow")
  void aConsumerGetsMoreOnlyWhenItHasAcknowledgedSome() {
    call(SpacePressure.OVERFULL, "xreadgroup group g ann streams s >");
    assertEquals(1000, pending());
    assertRefused("xreadgroup group g ann streams s >");
    assertRefused("xclaim s g ann 0 1-1500 force");

    assertEquals("[1-1]", call(SpacePressure.OVERFULL, "xclaim s g ann 0 1-1 justid"));
    assertEquals("2", call(SpacePressure.OVERFULL, "xack s g 1-1 1-2"));
    call(SpacePressure.OVERFULL, "xreadgroup group g ann streams s >");
    assertEquals(1000, pending());
    assertTrue(
        call(SpacePressure.OVERFULL, "xreadgroup group g ann noack streams s >")
            .contains("1-1500"));
  }

  @Test
  void oneClaimCannotForceMore() {
    String ids = IntStream.range(1, 1500).mapToObj(i -> "1-" + i).collect(Collectors.joining(" "));
    assertRefused("xclaim s g ann 0 " + ids + " force");
  }

  /** The list of jobs in progress does not exist while the workers are idle. */
  @Test
  void workersStillMoveJobsToANewList() {
    assertEquals("b", call(SpacePressure.OVERFULL, "brpoplpush q taken 0"));
    assertEquals("1", call(SpacePressure.OVERFULL, "lrem taken 1 b"));
    assertEquals("a", call(SpacePressure.OVERFULL, "lmove q taken left left"));
  }

  @ParameterizedTest
  @EnumSource(names = {"RESERVE", "FULL"})
  @Tag("slow")
  void newWorkersEmptyAStoreThatIsMerelyFull(SpacePressure pressure) {
    call(pressure, "xreadgroup group g new streams s >");
    assertEquals(1500, pending());
    assertEquals("a", call(pressure, "lmove q new left left"));
  }
}
