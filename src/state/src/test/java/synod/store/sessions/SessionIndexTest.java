package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

class SessionIndexTest {
  private final Random random = new Random(1);
  private final SessionIndex index = new SessionIndex();
  private final List<ClientSession> all = new ArrayList<>();
  private long now;

  @Test
  void findsTheOldestSessionHoweverManyWereUsedSinceTheLastSearch() {
    for (int id = 1; id <= 300; id++) {
      ClientSession session = new ClientSession(id, 1 + random.nextInt(1000));
      all.add(session);
      index.add(session);
    }

    while (!all.isEmpty()) {
      useSome();
      assertEquals(first(ClientSession::lastUsed), index.leastRecentlyUsed());

      useSome();
      ClientSession due = first(ClientSession::deadline);
      assertTrue(index.mayHaveExpired(due.deadline() + 1));
      assertEquals(Optional.empty(), index.firstExpired(due.deadline()));
      assertEquals(Optional.of(due), index.firstExpired(due.deadline() + 1));

      useSome();
      index.remove(all.remove(random.nextInt(all.size())));
    }
  }

  private void useSome() {
    for (int left = random.nextInt(20) == 0 ? 1000 : 10; left > 0; left--) {
      now += random.nextInt(2);
      index.use(all.get(random.nextInt(all.size())), now);
    }
  }

  private ClientSession first(ToLongFunction<ClientSession> time) {
    return Collections.min(
        all, Comparator.comparingLong(time).thenComparingLong(ClientSession::id));
  }
}
