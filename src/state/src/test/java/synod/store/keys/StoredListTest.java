package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.store.StateMachineFixture;
import synod.store.tables.Table;

/** Lists in the state, beside those of Java. SameAsRedisTest compares the replies with Redis. */
class StoredListTest {
  private final StateMachineFixture state = new StateMachineFixture();
  private final List<String> model = new ArrayList<>();
  private int next;

  /** An item of 300 bytes has a run, and so a place, of its own. */
  private String padding = "";

  private String call(String request) {
    return StateMachineFixture.shown(state.call(request));
  }

  private void assertSameAsModel() {
    String all = model.stream().collect(Collectors.joining(" ", "[", "]"));
    assertEquals(all, call("lrange list 0 -1"));
  }

  private String newItem() {
    return "i" + next++ + padding;
  }

  private void change(SplittableRandom random) {
    int at = model.isEmpty() ? 0 : random.nextInt(model.size());
    switch (model.isEmpty() ? 0 : random.nextInt(8)) {
      case 0, 1 -> {
        String item = newItem();
        boolean isFirst = random.nextBoolean();
        model.add(isFirst ? 0 : model.size(), item);
        call((isFirst ? "lpush" : "rpush") + " list " + item);
      }
      case 2 -> assertEquals(model.remove(0), call("lpop list"));
      case 3 -> assertEquals(model.removeLast(), call("rpop list"));
      case 4 -> assertEquals("1", call("lrem list 0 " + model.remove(at)));
      case 5, 6 -> {
        String item = newItem();
        String beside = model.get(at);
        boolean isBefore = random.nextBoolean();
        model.add(isBefore ? at : at + 1, item);
        call("linsert list " + (isBefore ? "before " : "after ") + beside + " " + item);
      }
      default -> {
        String item = newItem();
        model.set(at, item);
        call("lset list " + (random.nextBoolean() ? at : at - model.size()) + " " + item);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 60", "3, 300"})
  @Tag("slow")
  void isAsAListOfJava(long seed, int itemBytes) {
    padding = "x".repeat(itemBytes);
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 1; i <= 3_000; i++) {
      change(random);
      if (!model.isEmpty()) {
        int at = random.nextInt(model.size());
        assertEquals(model.get(at), call("lindex list " + at));
        assertEquals(model.get(at), call("lindex list " + (at - model.size())));
      }
      if (i % 100 == 0) {
        assertSameAsModel();
      }
      if (i % 500 == 0) {
        int from = random.nextInt(1 + model.size() / 2);
        int to = from + random.nextInt(1 + model.size() / 2);
        call("ltrim list " + from + " " + to);
        List<String> kept = List.copyOf(model.subList(from, Math.min(model.size(), to + 1)));
        model.clear();
        model.addAll(kept);
        assertTrue(state.machine().audit().isConsistent());
        state.reopen();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300})
  @Tag("slow")
  void itemsAreInsertedAtOnePlaceAsOftenAsOneLikes(int itemBytes) {
    padding = "x".repeat(itemBytes);
    state.call("rpush list first last");
    for (int i = 0; i < 2_000; i++) {
      state.call("linsert list after first " + i + padding);
      state.call("linsert list before last -" + i + padding);
    }

    List<String> expected =
        new ArrayList<>(IntStream.range(0, 2_000).mapToObj(i -> i + padding).toList());
    Collections.reverse(expected);
    expected.add(0, "first");
    IntStream.range(0, 2_000).mapToObj(i -> "-" + i + padding).forEach(expected::add);
    expected.add("last");
    model.addAll(expected);
    assertSameAsModel();
  }

  @Test
  void aTrimKeepsAndRemovesAnyNumberOfItems() {
    StringBuilder push = new StringBuilder("rpush list");
    for (int i = 0; i < 11_000; i++) {
      push.append(" x");
    }
    for (int i = 0; i < 10; i++) {
      state.call(push.toString());
    }

    assertEquals("OK", call("ltrim list 0 54999"));
    assertEquals(55_000 / 128, state.store.tables().size(Table.RUNS));
    assertEquals("OK", call("ltrim list 0 9"));
    assertEquals("10", call("llen list"));
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void nothingIsLeftOfAnEmptyList() {
    for (int i = 0; i < 20; i++) {
      state.call("rpush list a b c d e f g");
      state.call("ltrim list 1 2");
      state.call("lpop list 9");
    }
    state.noOp();

    assertEquals("0", call("exists list"));
    assertEquals(0, state.store.tables().size(Table.RUNS));
    assertEquals(0, state.store.tables().size(Table.GARBAGE));
  }
}
