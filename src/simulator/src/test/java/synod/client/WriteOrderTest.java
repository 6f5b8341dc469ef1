package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;

/** The writes of one client take effect in the order of its calls. */
final class WriteOrderTest extends ClientFixture {
  private static final String SLOW_APPEND =
      "for i = 1, 300000 do end return redis.call('append', KEYS[1], ARGV[1])";

  /** Appends each letter to the key {@code k} without waiting, and returns the last request. */
  private CompletableFuture<Reply> append(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> client.call("APPEND", "k", Character.toString(letter)))
        .toList()
        .get(letters.length() - 1);
  }

  private String value() {
    return client.get("k").join().orElseThrow().text();
  }

  private void refuseAppending(String letter, int times, String error) {
    String end = "APPEND k " + letter;
    refuse(request -> request.endsWith(end) && sent(end).size() <= times, error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"BUSY try again", "UNKNOWN 1 2 no answer in time"})
  void laterWritesWaitForOneThatIsRefused(String error) {
    refuseAppending("b", 2, error);
    CompletableFuture<Reply> first = append("abcd");
    pass(70);
    CompletableFuture<Reply> second = append("ef");

    assertEquals("abcdef", value());
    assertTrue(first.isDone() && second.isDone());
  }

  @Test
  void theyAlsoWaitAcrossConnections() {
    refuseAppending("a", 1_000, "BUSY try again");
    CompletableFuture<Reply> all = append("abc");
    pass(200);
    local.resetConnections();
    pass(200);
    refuse(request -> false, "");
    all.join();

    assertEquals("abc", value());
  }

  @Test
  void readsAndMistakesBetweenWritesHideNoRefusal() {
    refuseAppending("a", 1, "BUSY try again");
    CompletableFuture<Reply> first = append("a");
    CompletableFuture<Reply> read = client.call("GET", "other");
    CompletableFuture<Reply> mistake = client.call("NOSUCHCOMMAND");
    append("b").join();

    assertEquals("ab", value());
    assertTrue(first.isDone() && read.isDone() && mistake.isCompletedExceptionally());
  }

  @Test
  void withoutARefusalEachRequestIsSentOnceAndReadsSeeTheWritesBefore() {
    List<CompletableFuture<?>> others = new ArrayList<>();
    List<CompletableFuture<Reply>> lengths = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      others.add(append("x"));
      others.add(client.call("NOSUCHCOMMAND"));
      others.add(client.call("EVAL", SLOW_APPEND, 1, "k", "y"));
      lengths.add(client.call("STRLEN", "k"));
    }

    assertEquals(
        IntStream.rangeClosed(1, 5).mapToObj(i -> 2L * i).toList(),
        lengths.stream().map(length -> length.join().number()).toList());
    assertEquals(others.size() + lengths.size(), sent("SYNOD DO").size());
  }

  @Test
  void scriptsThatTheLogPostponesKeepTheirPlacesWithoutARetry() {
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (String letter : List.of("a", "b", "c")) {
      all.add(client.call("EVAL", SLOW_APPEND + " -- " + letter, 1, "k", letter));
      all.add(append("-"));
    }

    assertEquals("a-b-c-", value());
    assertEquals(all.size(), sent("SYNOD DO").size());
  }

  @Test
  void aWriteThatIsRefusedUntilItsTimeoutDelaysNoRenewalAndBlocksNoLaterWriteForEver() {
    HeldLock lock = acquired();
    refuseAppending("a", Integer.MAX_VALUE, "BUSY try again");
    CompletableFuture<Reply> refused = append("a");
    pass(TIMEOUT.toMillis() / 2);
    CompletableFuture<Reply> later = append("b");
    pass(TIMEOUT.toMillis() / 4);
    assertFalse(later.isDone());
    later.join();
    pass(TIME_TO_LIVE.toMillis() / 2);

    assertTrue(refused.isCompletedExceptionally());
    assertEquals("b", value());
    assertTrue(lock.isHeld());
    assertEquals(List.of(), events);
  }

  @Test
  void theWritesRunBeforeAnUpgradeIsFinished() {
    startAtLevel(Level.OLDEST_SPOKEN);
    append("abc").join();

    assertEquals("abc", value());
  }
}
