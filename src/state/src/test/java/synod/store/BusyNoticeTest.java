package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.store.log.Command;

/** A replica says that a slot takes long while the long command runs, not after it. */
final class BusyNoticeTest {
  private static final int SIZE = 220_000;
  private static final StateMachineFixture STATE = new StateMachineFixture();
  private static final List<String> EVENTS = new ArrayList<>();

  @BeforeAll
  static void fill() {
    for (String command : List.of("mset", "sadd a", "sadd b")) {
      String item = command.equals("mset") ? "k%d v" : command.substring(5) + "%d";
      STATE.call(
          IntStream.range(0, command.equals("mset") ? SIZE : SIZE / 4)
              .mapToObj(i -> item.replace("%d", "" + i))
              .collect(Collectors.joining(" ", command + " ", "")));
    }
    STATE
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void takesLong() {
                EVENTS.add("busy");
              }

              @Override
              public boolean wantsCommands() {
                return true;
              }

              @Override
              public void ran(Command command, long version) {
                EVENTS.add("ran");
              }

              @Override
              public void skipped() {}
            });
  }

  @BeforeEach
  void forgetEvents() {
    EVENTS.clear();
  }

  /** None of them needs much memory. */
  @ParameterizedTest
  @ValueSource(strings = {"sinterstore c a b", "zinterstore c 2 a b", "keys *nothing"})
  void aLongCommandIsAnnouncedBeforeItEnds(String request) {
    STATE.apply(command(request));

    assertEquals(List.of("busy", "ran"), EVENTS);
  }

  @Test
  void aScriptIsAnnouncedBeforeItsWorkIsCounted() {
    List<Boolean> isInScript = new ArrayList<>();
    KvStateMachine.ApplyListener follower =
        new KvStateMachine.ApplyListener() {
          @Override
          public void takesLong() {
            isInScript.add(
                StackWalker.getInstance()
                    .walk(all -> all.anyMatch(at -> at.getClassName().startsWith("synod.lua."))));
          }

          @Override
          public void skipped() {}
        };
    STATE.machine().follow(follower);

    STATE.call("eval for~i=1,1e6~do~end 0");

    STATE.machine().unfollow(follower);
    assertEquals(List.of(true), isInScript);
  }

  @Test
  void soIsALibraryThatThisReplicaHasToCompile() {
    String unused = "local~function~unused(a,b)~" + "a=a+b*2~".repeat(16_000) + "end~";
    String text = "#!lua~name=l\n" + unused + "redis.register_function('f',function()~end)";
    STATE.apply(new Command.Call(argumentsOf("function load " + text), Command.CallLimits.NONE));
    EVENTS.clear();

    STATE.call("fcall f 0");
    STATE.call("fcall f 0");

    assertEquals(List.of("busy", "ran", "ran"), EVENTS);
  }

  @Test
  void shortCommandsAreNotAnnounced() {
    STATE.apply(command("sinterstore c a none"), command("eval for~i=1,1e4~do~end 0"));

    assertEquals(List.of("ran", "ran"), EVENTS);
  }
}
