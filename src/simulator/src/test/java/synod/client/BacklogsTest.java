package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A backlog of requests or of callbacks costs no reply, no answer and no lock. */
final class BacklogsTest extends ClientFixture {
  private void block(long ms) {
    try {
      local.block(ms);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** The replies have 200 KB in all, and a session keeps 64 KiB. */
  @Test
  void pipelinedCallsGetTheirAnswersAfterABrokenConnection() {
    List<String> jobs = IntStream.range(0, 200).mapToObj(i -> i + "x".repeat(1000)).toList();
    client.call("RPUSH", "jobs", jobs.get(0)).join();
    client.call("LPOP", "jobs").join();
    jobs.forEach(job -> client.call("RPUSH", "jobs", job).join());
    local.holdReplies();
    var pops = jobs.stream().map(job -> client.call("LPOP", "jobs")).toList();
    pass(1_000);

    local.resetConnections();
    local.heal();

    assertEquals(jobs, pops.stream().map(pop -> pop.join().text()).toList());
  }

  @Test
  void aRenewalOvertakesTheRequestsThatWaitForTheWindow() {
    acquired();
    pass(1_500);
    local.holdReplies();

    IntStream.range(0, 1_000).forEach(i -> client.put("k", "v"));
    pass(500);

    assertEquals(1, sent("RENEW").size());
    assertTrue(sent("SET").size() < 1_000);
  }

  @Test
  void manyBlockedContinuationsDelayALaterOneByAboutHalfASecond() {
    IntStream.range(0, 50).forEach(i -> client.get("k").thenRun(() -> block(60_000)));

    client.get("k").thenRun(() -> events.add("runs"));
    pass(600);

    assertEquals(List.of("runs"), events);
  }

  @Test
  void aThreadThatWaitsForAReplyOvertakesSlowContinuations() {
    IntStream.range(0, 50).forEach(i -> client.get("k").thenRun(() -> block(100)));

    local.start(() -> events.add("got " + client.get("k").join()));
    pass(100);

    assertEquals(List.of("got Optional.empty"), events);
  }

  @Test
  void quickListenersDoNotOverlap() {
    for (String name : List.of("a", "b")) {
      client.election("e", TIME_TO_LIVE).observe(leader -> work(name));
    }

    client.election("e", TIME_TO_LIVE).campaign("ann");
    pass(1_000);

    assertEquals(List.of("a begins", "a ends", "b begins", "b ends"), events);
  }

  private void work(String name) {
    events.add(name + " begins");
    block(100);
    events.add(name + " ends");
  }
}
