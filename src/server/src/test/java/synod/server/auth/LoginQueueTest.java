package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order of the passwords that wait for a check. The letter of a name is its address. */
final class LoginQueueTest {
  private final ManualClock clock = new ManualClock();
  private final LoginQueue<Entry> queue = new LoginQueue<>(clock);
  private final Set<String> left = new HashSet<>();

  private final class Entry implements LoginQueue.Entry {
    final String name;

    Entry(String name) {
      this.name = name;
    }

    @Override
    public String host() {
      return name.substring(0, 1);
    }

    @Override
    public boolean isAbandoned() {
      return left.contains(name);
    }
  }

  private List<Entry> add(String names) {
    List<Entry> entries = Stream.of(names.split(" ")).map(Entry::new).toList();
    entries.forEach(queue::add);
    return entries;
  }

  private String takeAll() {
    return Stream.generate(queue::poll)
        .takeWhile(Optional::isPresent)
        .map(entry -> entry.orElseThrow().name)
        .collect(Collectors.joining(" "));
  }

  @Test
  void servesTheAddressesRoundRobin() {
    add("a1 a2 a3 b1 c1 b2");

    assertEquals("a1 b1 c1 a2 b2 a3", takeAll());
  }

  @Test
  void clientsThatHaveLeftGetOneCheckInFour() {
    add("a1 a2 a3 a4 a5 a6 a7 a8");
    left.addAll(List.of("a1", "a2", "a3"));

    assertEquals("a4 a5 a6 a1 a7 a8 a2 a3", takeAll());
  }

  @Test
  void aClientThatRetriesIsAwaitedAgain() {
    List<Entry> entries = add("a1 a2 a3");
    left.addAll(List.of("a1", "a2"));
    assertEquals(Optional.of(entries.get(2)), queue.poll());

    left.remove("a2");
    queue.joined(entries.get(1));

    assertEquals("a2 a1", takeAll());
  }

  @Test
  void givesUpOnlyTheEntriesThatHaveWaitedTooLong() {
    List<Entry> old = add("a1 b1");
    clock.pass(60_000);
    add("a2");
    assertEquals(List.of(), queue.takeOverdue());

    clock.pass(1);

    assertEquals(old, queue.takeOverdue());
    assertEquals("a2", takeAll());
  }
}
