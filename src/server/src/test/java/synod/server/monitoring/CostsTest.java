package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.heap.ClientMemory;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.call.Client;

/** Which client costs the most, by the time that its commands really take. */
final class CostsTest extends ServerFixture {
  private static final String LOOP =
      "for i = 1, 300000 do end return redis.call('set', KEYS[1], 1)";

  private static long micros(String line) {
    return Long.parseLong(line.split(" ", -1)[1]);
  }

  @Test
  void namesTheClientWhoseCommandsTakeLongAndNotItsVictims() throws IOException {
    try (RawClient loud = new RawClient(server);
        RawClient victim = new RawClient(server)) {
      loud.call("CLIENT", "SETNAME", "loud").reply();
      victim.call("CLIENT", "SETNAME", "victim").reply();
      for (int i = 0; i < 5; i++) {
        loud.call("EVAL", LOOP, "1", "stock").reply();
        victim.call("SET", "a", "1").reply();
      }
      victim.call("INCR", "a", "too many").reply();
      victim.call("HGET", "a", "f").reply();

      String all = victim.call("SYNOD", "COSTS", "9").reply();
      List<String> lines = List.of(all.substring(1, all.length() - 1).split(", ", -1));

      assertTrue(lines.get(0).matches("client \\d+ 6 0 id=\\d+ addr=.* name=loud"), all);
      assertTrue(lines.get(1).matches("client \\d+ 8 2 id=\\d+ addr=.* name=victim"), all);
      assertTrue(micros(lines.get(0)) > 2 * micros(lines.get(1)), all);
      assertTrue(lines.get(2).matches("command \\d+ 5 0 eval"), all);
      assertTrue(lines.stream().anyMatch(line -> line.matches("key \\d+ 5 0 stock")), all);
      assertTrue(lines.stream().anyMatch(line -> line.matches("command \\d+ 1 1 hget")), all);
    }
  }

  @Test
  void aPastPeriodKeepsOnlyItsMostExpensiveSubjects() {
    long[] now = {0};
    Costs costs = new Costs(replica.self(), () -> now[0]);
    for (int i = 1; i <= 1000; i++) {
      costs.add(List.of(new Costs.Subject("client", "c" + i)), 1000L * i, false, 1);
    }

    now[0] = TimeUnit.SECONDS.toNanos(6);
    costs.add(List.of(), 0, false, 1);

    assertEquals(Costs.MAX_PAST_SUBJECTS, costs.lines(1000).size());
    assertEquals(List.of("client 1000 1 0 c1000"), costs.lines(1));
  }

  /** Many short commands hold up nobody, and the last minute counts. */
  @Test
  void namesAClientThatHoldsUpTheOthers() {
    long[] now = {0};
    Costs costs = new Costs(replica.self(), () -> now[0]);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    ClientMemory memory = replica.accounts().newClient();
    List<Costs.Subject> busy =
        List.of(new Costs.Subject("client", new Client(1, address, address, memory, 0)));
    List<Costs.Subject> slow =
        List.of(new Costs.Subject("client", new Client(2, address, address, memory, 0)));
    for (int i = 0; i < 50_000; i++) {
      costs.add(busy, TimeUnit.MICROSECONDS.toNanos(400), false, 1);
    }
    assertEquals("", costs.loudest());

    for (int i = 0; i < 90; i++) {
      costs.add(slow, TimeUnit.MILLISECONDS.toNanos(100), false, 1);
    }
    assertTrue(
        costs.loudest().startsWith("client id=2 holds up all others: 90 commands took 100 ms each"),
        costs::loudest);

    now[0] = TimeUnit.SECONDS.toNanos(61);
    assertEquals("", costs.loudest());
    assertEquals(List.of(), costs.lines(9));
  }
}
