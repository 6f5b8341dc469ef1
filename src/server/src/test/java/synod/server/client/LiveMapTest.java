package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.client.LiveMap;
import synod.client.Transaction;
import synod.client.Value;

final class LiveMapTest extends ClientFixture {
  private static String texts(SortedMap<String, Value> state) {
    Map<String, String> texts = new TreeMap<>();
    state.forEach((key, value) -> texts.put(key, value.text()));
    return texts.toString();
  }

  @Test
  void followsTheStringsUnderItsPrefix() throws InterruptedException {
    other.call("MSET", "c/a", 1, "d", 1).join();
    other.call("SADD", "c/set", "x").join();
    LiveMap map = client.liveMap("c/").join();
    assertEquals(other.get("c/a").join(), map.get("c/a"));
    map.onChange(state -> events.add(texts(state)));
    expect("{c/a=1}");

    other.put("c/a", "1").join();
    other.call("RENAME", "c/a", "c/b").join();
    expect("{c/b=1}");
    other.call(new Transaction().add("FLUSHDB").add("SET", "c/b", 2)).join();
    expect("{c/b=2}");
    other.call(new Transaction().add("FLUSHALL").add("SET", "c/c", 3).add("FLUSHDB")).join();
    expect("{}");
  }

  /** A swap is a gap in each watch. */
  @Test
  void repairsItselfAfterAGap() throws InterruptedException {
    other.put("c/a", "1").join();
    client.liveMap("c/").join().onChange(state -> events.add(texts(state)));
    expect("{c/a=1}");

    other.call("SWAPDB", 0, 1).join();
    expect("{}");
    other.put("c/b", "2").join();
    expect("{c/b=2}");
  }

  @Test
  void aSlowListenerGetsTheLastStateAndDoesNotHoldUpTheMap() throws InterruptedException {
    LiveMap map = client.liveMap("c/").join();
    map.onChange(state -> {
      events.add(texts(state));
      gate.join();
    });
    expect("{}");
    for (int i = 0; i < 5; i++) {
      other.increment("c/n", 1).join();
    }
    awaitUntil("the map has all", () -> texts(map.snapshot()).equals("{c/n=5}"));

    gate.complete(true);

    expect("{c/n=5}");
  }
}
