package synod.store.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.command;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Rules;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.keys.ScriptTrial;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.ScriptGrant;

/** The eviction of the scripts that {@code EVAL} has stored, beside many loaded scripts. */
class TemporaryScriptsTest {
  private static final int QUOTA = Rules.NEWEST.prices().quotas().scripts();

  /** With fewer loaded scripts, a slot would scan the table and not depend on the index. */
  private static final int LOADED = 10 * QUOTA;

  private final StateMachineFixture state = new StateMachineFixture();
  private int scripts;

  @Test
  void theWorkOfANewScriptDoesNotGrowWithTheLoadedScripts() {
    fill(state);
    long before = stepsOfNewScript();

    load(state, 30_000 - LOADED);

    long after = stepsOfNewScript();
    assertTrue(after < before * 5 / 4, before + " steps, then " + after);
  }

  @Test
  void theWorkOfANewScriptDoesNotGrowWithTheEvictedScripts() {
    fill(state);
    long before = stepsOfNewScript();

    eval(state, 4 * QUOTA);

    long after = stepsOfNewScript();
    assertTrue(after < before * 5 / 4, before + " steps, then " + after);
  }

  @ParameterizedTest
  @ValueSource(strings = {"script flush", "script load return~1", "eval return~-1 0"})
  void scriptsThatAnUndoRestoresAreStillEvicted(String change) {
    fill(state);
    Command endless = transaction(change, "eval return~-2 0", "eval while~true~do~end 0");

    assertInstanceOf(Answer.Postponed.class, state.applyOne(ScriptGrant.INITIAL.addTo(endless)));

    assertOnlyNewScriptsRemainBeside(LOADED);
  }

  @Test
  void theFirstChangeAfterARestartMayBeUndone() {
    fill(state);
    state.reopen();
    Command endless = transaction("script flush", "eval while~true~do~end 0");

    assertInstanceOf(Answer.Postponed.class, state.applyOne(ScriptGrant.INITIAL.addTo(endless)));

    assertOnlyNewScriptsRemainBeside(LOADED);
  }

  @Test
  void theScriptsOfASnapshotAreEvicted() {
    eval(state, 1);
    StateMachineFixture other = new StateMachineFixture();
    fill(other);
    var source = other.store.snapshots();
    source.make();
    var snapshot = source.newest().orElseThrow();
    state.store.snapshots().receive(snapshot);
    source.read(snapshot, 0, 8 << 20).ifPresent(state.store.snapshots()::append);

    state.machine().install();

    Command next = command("eval return~-1 0");
    assertEquals(other.applyFromManyGateways(next), state.applyFromManyGateways(next));
    assertEquals(LOADED + QUOTA, state.machine().scripts());
    assertEquals(other.machine().summary(), state.machine().summary());
  }

  @Test
  void flushedScriptsDoNotCountAgainstTheQuota() {
    fill(state);

    assertEquals(Reply.OK, state.call("script flush"));
    load(state, LOADED);
    eval(state, 2);

    assertEquals(LOADED + 2, state.machine().scripts());
    assertOnlyNewScriptsRemainBeside(LOADED);
  }

  @Test
  void aTemporaryScriptThatIsLoadedBecomesPermanent() {
    fill(state);

    state.call("script load return~1");

    assertOnlyNewScriptsRemainBeside(LOADED + 1);
  }

  @Test
  void aTrialOnAnOlderStateDoesNotAffectLaterSlots() {
    ScriptTrial trial = state.machine().trial(command("eval return~-1 0")).orElseThrow();
    load(state, LOADED);
    eval(state, QUOTA);

    assertEquals(new Answer.Replied(new Reply.Int(-1)), trial.run(1, () -> false).answer());

    assertOnlyNewScriptsRemainBeside(LOADED);
  }

  /** A temporary script that the index had lost would stay in the table and raise the count. */
  private void assertOnlyNewScriptsRemainBeside(int loaded) {
    eval(state, QUOTA);
    assertEquals(loaded + QUOTA, state.machine().scripts());
  }

  /** Counts the searches and visits in the tables, after a first slot has pruned the index. */
  private long stepsOfNewScript() {
    eval(state, 1);
    long before = state.store.tables().steps();
    eval(state, 1);
    return state.store.tables().steps() - before;
  }

  private void fill(StateMachineFixture target) {
    eval(target, QUOTA);
    load(target, LOADED);
  }

  private void eval(StateMachineFixture target, int count) {
    send(target, count, "eval return~", " 0");
  }

  private void load(StateMachineFixture target, int count) {
    send(target, count, "script load return~", "");
  }

  private void send(StateMachineFixture target, int count, String prefix, String suffix) {
    for (int left = count; left > 0; left -= 50) {
      target.apply(
          IntStream.range(0, Math.min(50, left))
              .mapToObj(i -> command(prefix + ++scripts + suffix))
              .toArray(Command[]::new));
    }
  }

  private static Command transaction(String... calls) {
    return new Command.Transaction(
        List.of(), Stream.of(calls).map(StateMachineFixture::argumentsOf).toList(), LIMITS);
  }
}
