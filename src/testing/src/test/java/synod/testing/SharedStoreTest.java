package synod.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import synod.client.SynodClient;

/** A store that is made before all tests belongs to all of them. */
@Timeout(180)
@ExtendWith(SynodExtension.class)
class SharedStoreTest {
  private static List<String> addresses = List.of();

  @BeforeAll
  static void fill(TestStore store, SynodClient synod) {
    addresses = store.addresses();
    synod.put("tests", "0").join();
  }

  @RepeatedTest(2)
  void eachTestHasTheSameStore(TestStore store, SynodClient synod) {
    assertEquals(addresses, store.addresses());
    synod.increment("tests", 1).join();
  }

  @AfterAll
  static void allHaveCounted(SynodClient synod) {
    assertEquals("2", synod.get("tests").join().orElseThrow().text());
  }

  @Test
  void aStoreCanBeClosedTwiceAndIsOverThen() {
    TestStore store = TestStore.start(1);
    store.close();
    store.close();

    assertThrows(IllegalStateException.class, () -> store.advance(Duration.ofSeconds(1)));
    assertThrows(IllegalStateException.class, store::client);
    assertThrows(IllegalStateException.class, () -> store.restart(1));
  }
}
