package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.keys.Query;

/** A pattern visits only the names with its literal start, and finds what a full pass finds. */
final class SoughtPrefixesTest {
  private static final String IN_SCRIPT = "eval return~redis.call(unpack(ARGV)) 0 ";
  private static final byte[] ALPHABET = {
    'a', 'a', 'b', 0, (byte) 0xff, (byte) 0xff, '*', '*', '?', '[', ']', '^', '-', '\\'
  };

  private final StateMachineFixture state = new StateMachineFixture();
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({
    "keys @, set @ v",
    "scan # count 9 match @, set @ v",
    "hscan c # novalues count 9 match @, hset c @ v",
    "sscan c # count 9 match @, sadd c @",
    "zscan c # noscores count 9 match @, zadd c 1 @"
  })
  void findsEachNameThatMatches(String request, String add) {
    SortedSet<Bytes> names = new TreeSet<>();
    while (names.size() < 600) {
      Bytes name = word();
      names.add(name);
      call(add, name);
    }

    for (int i = 0; i < 200; i++) {
      Bytes pattern = word();
      assertEquals(
          names.stream().filter(new Glob(pattern)::matches).toList(),
          findAll((i % 10 == 0 ? IN_SCRIPT : "") + request, pattern),
          pattern::toString);
    }
  }

  private Bytes word() {
    byte[] word = new byte[random.nextInt(5)];
    for (int i = 0; i < word.length; i++) {
      word[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.of(word);
  }

  /** {@code #} stands for the cursor of a scan. */
  private List<Bytes> findAll(String request, Bytes pattern) {
    if (!request.contains("#")) {
      return strings(call(request, pattern));
    }
    List<Bytes> found = new ArrayList<>();
    String cursor = "0";
    do {
      List<Reply> page = ((Reply.Array) call(request.replace("#", cursor), pattern)).items();
      cursor = shown(page.get(0));
      found.addAll(strings(page.get(1)));
    } while (!cursor.equals("0"));
    return found;
  }

  /** {@code @} stands for the word. */
  private Reply call(String request, Bytes word) {
    return state.call(
        argumentsOf(request).stream().map(each -> each.utf8().equals("@") ? word : each).toList());
  }

  private static List<Bytes> strings(Reply array) {
    return ((Reply.Array) array).items().stream().map(item -> ((Reply.Bulk) item).bytes()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", IN_SCRIPT})
  void theCountOfAScanIncludesOtherNamesOnlyAtOlderLevels(String caller) {
    state.useLevel(Level.SOUGHT_PREFIXES - 1);
    setMany("a", 50);
    setMany("m", 2);
    setMany("z", 50);
    String before = call(caller + "scan 0 match m*");
    assertTrue(before.matches("\\[[1-9]\\d* \\[]]"), before);

    state.useLevel(Level.SOUGHT_PREFIXES);
    state.noOp();
    call("set other v");

    assertEquals("[0 [m0 m1]]", call(caller + "scan 0 match m*"));
  }

  @Test
  void aCursorIsValidWithAnotherPattern() {
    call("mset a1 v a2 v b1 v c1 v");
    String cursor = shown(((Reply.Array) state.call("scan 0 match a* count 1")).items().get(0));

    assertNotEquals("0", cursor);
    assertEquals("[0 [a2 b1 c1]]", call("scan " + cursor));
    assertEquals("[0 [c1]]", call("scan " + cursor + " match a* match c*"));
  }

  @Test
  void expiredKeysAndThoseOfOtherDatabasesAreNotFound() {
    call("mset a v p1 v p2 v p3 v p4 v q v");
    call("copy p2 p5 db 1");
    List.of("p1", "p3", "q").forEach(key -> call("pexpire " + key + " 5"));
    state.advance(10);

    assertEquals("[p2 p4]", call(IN_SCRIPT + "keys p*"));
    assertEquals("[0 [p2 p4]]", call("scan 0 match p*"));
    call("swapdb 0 1");
    assertEquals("[p5]", call("keys p*"));
  }

  @Test
  void aScriptFindsItsOwnChanges() {
    call("mset a v p1 v p2 v q v");
    String changes = "redis.call('del','p1')~redis.call('set','p0',1)";

    assertEquals("[p0 p2]", call("eval " + changes + "~return~redis.call('keys','p*') 0"));
  }

  @Test
  void aLongReplyHasEachKeyOfThePrefixOnce() {
    List.of("a", "m", "z").forEach(prefix -> setMany(prefix, 5000));

    Query query = Query.of(argumentsOf("keys m*"));

    Reply slow = state.machine().freeze(0).orElseThrow().read(query, StateMachineFixture.LIMITS);

    List<Bytes> found = strings(((Reply.Slow) slow).read().get());
    assertEquals(
        IntStream.range(0, 5000).mapToObj(i -> Bytes.utf8("m" + i)).sorted().toList(), found);
  }

  private void setMany(String prefix, int count) {
    call(
        IntStream.range(0, count)
            .mapToObj(i -> " " + prefix + i + " v")
            .collect(Collectors.joining("", "mset", "")));
  }

  private String call(String request) {
    return shown(state.call(request));
  }
}
