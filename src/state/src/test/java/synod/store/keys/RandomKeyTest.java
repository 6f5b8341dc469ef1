package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import synod.store.StateMachineFixture;

class RandomKeyTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  @Test
  void randomKeysAreAnyKeysAlsoIfTheyBeginAlike() {
    for (int i = 0; i < 300; i++) {
      state.call("set user:" + i + " v");
    }
    Set<String> inReads = new TreeSet<>();
    Set<String> inScripts = new TreeSet<>();
    for (int i = 0; i < 300; i++) {
      inReads.add(call("randomkey"));
      inScripts.add(call("eval return~redis.call('randomkey') 0"));
    }

    assertTrue(inReads.size() > 150, "in reads " + inReads.size());
    assertTrue(inScripts.size() > 150, "in scripts " + inScripts.size());
  }
}
