package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.tables.Table;

/** A scan ends, and returns all that was there throughout, whatever changes meanwhile. */
final class ScansTest {
  private static final String IN_SCRIPT = "eval return~redis.call(unpack(ARGV)) 0 ";

  private final StateMachineFixture state = new StateMachineFixture();
  private final NavigableSet<String> present = new TreeSet<>();
  private final Set<String> throughout = new TreeSet<>();
  private final List<String> returned = new ArrayList<>();
  private final Random random = new Random(1);
  private Type type = Type.KEYS;
  private String match = "";
  private int added;

  /** {@code #} stands for a name. */
  private enum Type {
    KEYS("scan @", "mset", "# v", "del"),
    HASH("hscan c @ novalues", "hset c", "# v", "hdel c"),
    SET("sscan c @", "sadd c", "#", "srem c"),
    SORTED_SET("zscan c @ noscores", "zadd c", "1 #", "zrem c");

    private final String scan;
    private final String add;
    private final String item;
    private final String remove;

    Type(String scan, String add, String item, String remove) {
      this.scan = scan;
      this.add = add;
      this.item = item;
      this.remove = remove;
    }
  }

  private enum Caller {
    CLIENT,
    SCRIPT,
    /** Each call meets a replica that has not made its cursor. */
    TRAVELLER
  }

  private enum Change {
    NONE,
    DELETE_RETURNED,
    DELETE_NEXT,
    DELETE_AROUND,
    APPEND_AS_MANY,
    MOVE_QUEUE,
    REPLACE_AT_RANDOM
  }

  private record Page(String cursor, List<String> names) {}

  @AfterEach
  void theDigestIsThatOfTheRecords() {
    assertTrue(state.machine().audit().isConsistent());
  }

  private static String name(int number) {
    return "user:" + (1_000_000 + number);
  }

  private void add(int count) {
    add(IntStream.range(added, added + count).mapToObj(ScansTest::name).toList());
    added += count;
  }

  /** A long name makes a new collection large, since one call would return a packed one. */
  private void add(List<String> names) {
    if (type != Type.KEYS && present.isEmpty()) {
      List<String> longName = List.of("x".repeat(65));
      add(longName, names);
      remove(longName);
    } else {
      add(List.of(), names);
    }
  }

  private void add(List<String> first, List<String> others) {
    List<String> names = Stream.concat(first.stream(), others.stream()).toList();
    present.addAll(names);
    List<String> items = names.stream().map(name -> type.item.replace("#", name)).toList();
    state.call(type.add + " " + String.join(" ", items));
  }

  private void remove(Collection<String> names) {
    List<String> copy = List.copyOf(names);
    copy.forEach(present::remove);
    copy.forEach(throughout::remove);
    state.call(type.remove + " none " + String.join(" ", copy));
  }

  private Page scan(Caller caller, String cursor, int count) {
    if (caller == Caller.TRAVELLER) {
      state.reopen();
    }
    String request = type.scan.replace("@", cursor) + match + " count " + count;
    List<Reply> reply = items(state.call(caller == Caller.SCRIPT ? IN_SCRIPT + request : request));
    assertTrue(Long.parseLong(shown(reply.get(0))) < 1L << 53);
    return new Page(
        shown(reply.get(0)), items(reply.get(1)).stream().map(each -> shown(each)).toList());
  }

  private static List<Reply> items(Reply reply) {
    assertTrue(reply instanceof Reply.Array, reply::toString);
    return ((Reply.Array) reply).items();
  }

  private List<String> after(List<String> page, int count) {
    return present.tailSet(page.getLast(), false).stream().limit(count).toList();
  }

  private void make(Change change, List<String> page) {
    switch (change) {
      case NONE -> {}
      case DELETE_RETURNED -> remove(page);
      case DELETE_NEXT -> remove(after(page, 1));
      case DELETE_AROUND -> remove(Stream.concat(after(page, 30).stream(), page.stream()).toList());
      case APPEND_AS_MANY -> add(page.size());
      case MOVE_QUEUE -> {
        remove(present.stream().limit(300).toList());
        add(300);
      }
      case REPLACE_AT_RANDOM -> {
        List<String> some = present.stream().filter(name -> random.nextInt(20) == 0).toList();
        remove(some);
        add(some.stream().map(name -> name(random.nextInt(added)) + "x").toList());
      }
    }
  }

  private void scanAll(Caller caller, Change change, int maxCalls) {
    throughout.addAll(present);
    Page page = scan(caller, "0", 10);
    returned.addAll(page.names());
    for (int calls = 1; !page.cursor().equals("0"); calls++) {
      assertTrue(calls < maxCalls, "the scan does not end");
      make(change, page.names());
      page = scan(caller, page.cursor(), 10);
      returned.addAll(page.names());
    }
    returned.forEach(throughout::remove);
    assertEquals(Set.of(), throughout);
  }

  static Stream<Object[]> allCases() {
    return Stream.of(Change.values())
        .flatMap(change -> Stream.of(Caller.values()).map(caller -> List.of(change, caller)))
        .flatMap(pair ->
            Stream.of(Type.values()).map(of -> new Object[] {pair.get(0), pair.get(1), of}));
  }

  @ParameterizedTest
  @MethodSource("allCases")
  @Tag("slow")
  void endsAndReturnsAllThatStayed(Change change, Caller caller, Type scanned) {
    type = scanned;
    add(600);

    scanAll(caller, change, 61);

    if (caller != Caller.TRAVELLER || change == Change.NONE || change == Change.DELETE_RETURNED) {
      assertEquals(List.copyOf(new TreeSet<>(returned)), returned);
    }
  }

  @ParameterizedTest
  @MethodSource("allCases")
  @Tag("slow")
  void aPrefixEndsAsSoonAmongOtherNames(Change change, Caller caller, Type scanned) {
    type = scanned;
    match = " match user:*";
    add(IntStream.range(0, 1000).mapToObj(i -> (i % 2 == 0 ? "user9" : "user;") + i).toList());
    present.clear();
    add(600);

    scanAll(caller, change, 61);

    assertTrue(returned.stream().allMatch(name -> name.startsWith("user:")));
  }

  @ParameterizedTest
  @EnumSource
  void shortNamesNeedNoMemory(Caller caller) {
    add(List.of("a", "b", "c"));
    Page first = scan(Caller.SCRIPT, "0", 2);
    remove(List.of("c"));

    assertEquals(List.of("a", "b"), first.names());
    assertEquals(new Page("0", List.of()), scan(caller, first.cursor(), 2));
    assertEquals(0, state.store.tables().size(Table.CURSORS));
  }

  @ParameterizedTest
  @CsvSource({"SCRIPT, SCRIPT", "SCRIPT, TRAVELLER", "CLIENT, CLIENT"})
  @Tag("slow")
  void aCursorOutlivesItsNameAndManyNewerCursors(Caller begins, Caller continues) {
    add(2000);
    Page first = scan(begins, "0", 2);
    String cursor = scan(begins, "0", 3).cursor();
    for (int i = 0; i < 1500; i++) {
      cursor = scan(begins, cursor, 1).cursor();
    }
    remove(List.of(name(2)));

    assertEquals(name(3), scan(continues, first.cursor(), 2).names().get(0));
  }

  @Test
  @Tag("slow")
  void aLostScanMakesOneMorePassInPages() {
    add(10_000);

    scanAll(Caller.TRAVELLER, Change.DELETE_NEXT, 5);

    List<String> secondPass = returned.subList(10, returned.size());
    assertEquals(secondPass.size(), new TreeSet<>(secondPass).size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void largeValuesMakeNoPageTooLargeForAReply(boolean isSecondPass) {
    String value = "v".repeat(90_000);
    IntStream.range(0, 120).forEach(i -> state.call("hset c " + name(i) + " " + value));
    String cursor = isSecondPass ? "1" : shown(items(state.call("hscan c 0")).get(0));
    Set<String> fields = new TreeSet<>();

    while (!cursor.equals("0")) {
      state.call("hset c z" + added++ + " v");
      List<Reply> reply = items(state.call("hscan c " + cursor));
      cursor = shown(reply.get(0));
      items(reply.get(1)).forEach(item -> fields.add(shown(item)));
    }

    IntStream.range(10, 120).forEach(i -> assertTrue(fields.contains(name(i))));
  }

  @Test
  @Tag("slow")
  void theStateKeepsABoundedNumberOfCursorsAndNoneOfAFinishedLoop() {
    add(18_000);
    String loop = "local~c~=~'0'~repeat~c~=~redis.call('scan',c)[1]~until~c~==~'0'~return~1";
    assertEquals("1", shown(state.call("eval " + loop + " 0")));
    assertEquals(0, state.store.tables().size(Table.CURSORS));

    String cursor = "0";
    for (int slot = 0; slot < 17; slot++) {
      List<Command> scans = new ArrayList<>();
      for (int i = 0; i < 1000; i++) {
        scans.add(StateMachineFixture.command("scan " + cursor + " count 1"));
        cursor = scan(Caller.CLIENT, cursor, 1).cursor();
      }
      state.apply(scans.toArray(Command[]::new));
    }

    assertEquals(2 * 16_384, state.store.tables().size(Table.CURSORS));
  }
}
