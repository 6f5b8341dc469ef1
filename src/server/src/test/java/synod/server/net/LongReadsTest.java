package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import synod.server.RawClient;
import synod.server.ServerFixture;

/** The server goes by the time that a read really takes. In a simulation it takes none. */
final class LongReadsTest extends ServerFixture {
  /** On a busy machine the other client may itself be late, so there are several rounds. */
  @Test
  void otherClientsAreServedBetweenLongReads() throws Exception {
    int most = 0;
    for (int round = 0; round < 10 && most <= 2; round++) {
      most = Math.max(most, valuesSeenByLongReads(12));
    }
    assertTrue(most > 2, "the reads saw " + most + " values");
  }

  /** Sends all reads at once, while another client counts until the last reply. */
  private int valuesSeenByLongReads(int reads) throws Exception {
    String script = "for i = 1, 1000000 do end return redis.call('get', 'a')";
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.send(RawClient.frame("EVAL_RO", script, "0").repeat(reads));
      Set<String> seen = new TreeSet<>();
      var replies =
          new FutureTask<>(() -> {
            for (int i = 0; i < reads; i++) {
              seen.add(client.reply());
            }
            return seen.size();
          });
      new Thread(replies).start();
      while (!replies.isDone()) {
        other.call("INCR", "a").reply();
      }
      return replies.get();
    }
  }
}
