package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.diagnostics.Fact;
import synod.diagnostics.RoleName;
import synod.diagnostics.TraceFormat;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;

/** {@code SYNOD EVENTS} and {@code SYNOD TRACE}. */
final class FeedsTest extends SimulatedFixture {
  private static final Line NARROW = new Line(1 << 10, 1 << 10, 20, 0);

  /** The replica prepares again, and leads at its next ballot. */
  private void crashTheProposer() {
    onLoop(() -> replica.crash(RoleName.PROPOSER));
  }

  private static String next(TestClient client, String part) {
    return Stream.generate(client::reply)
        .limit(20_000)
        .filter(line -> line.contains(part))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void sendsEventsAsPushesInResp3AndAsStringsInResp2() {
    TestClient three = connect();
    TestClient two = connect();
    three.ask("HELLO 3");
    three.ask("SYNOD EVENTS");
    two.ask("SYNOD EVENTS");

    crashTheProposer();

    String led = next(two, "leads at ballot");
    assertTrue(led.matches("leads at ballot \\d+.1: its no-op is chosen in slot \\d+"), led);
    assertEquals("push[event, " + led + "]", next(three, "leads at ballot"));
  }

  @Test
  void sendsTheFieldsOfEventsToAClientThatAsksForThem() {
    TestClient client = connect();
    assertEquals("-ERR SYNOD EVENTS takes FIELDS or nothing", client.ask("SYNOD EVENTS x"));
    assertEquals("+OK", client.ask("SYNOD EVENTS fields"));

    crashTheProposer();

    String led = next(client, "kind=Led");
    assertTrue(
        led.matches(
            "kind=Led\tseverity=notice\trole=proposer\tballot=(\\S+)\tslot=(\\d+)\t"
                + "text=leads at ballot \\1: its no-op is chosen in slot \\2"),
        led);
  }

  @Test
  void dropsAndCountsEventsForASlowReader() {
    TestClient slow = connect(machine, NARROW);
    TestClient writer = connect();
    slow.ask("SYNOD EVENTS FIELDS");
    List<Fact.Happened> all = new ArrayList<>();
    replica.follow(all::add);

    for (int i = 0; i < 100 && writer.ask("INFO").contains("\nevents_dropped:0"); i++) {
      IntStream.range(0, 200).forEach(each -> writer.ask("INCR a"));
    }
    slow.readInBackground();
    pass(1_000);

    long read = 0;
    long dropped = 0;
    while (slow.hasReply()) {
      String line = slow.reply();
      boolean isGap = line.startsWith("kind=Dropped");
      read += isGap ? 0 : 1;
      dropped += isGap ? Long.parseLong(line.replaceFirst(".*text=dropped (\\d+) .*", "$1")) : 0;
    }
    assertTrue(dropped > 0);
    assertEquals(all.size(), read + dropped);
  }

  @Test
  void aTraceHasTheFieldsOfEventsOnlyOnRequest() {
    TestClient plain = connect();
    TestClient whole = connect();
    plain.ask("SYNOD TRACE");
    whole.ask("SYNOD TRACE FIELDS");

    crashTheProposer();

    String line = next(plain, "\tLed\t");
    assertTrue(
        line.matches("1\t\\d+\t\\d+\thappened\tproposer\tLed\t[^\t]+\t\\d+\tleads at[^\t]*"), line);
    String longer = next(whole, "leads at ballot");
    assertTrue(longer.contains("\tkind=Led\t"), longer);
    assertEquals(line, TraceFormat.write(TraceFormat.parse(longer)));
  }

  @Test
  void tellsASlowReaderHowManyTraceEntriesItHasMissed() {
    TestClient slow = connect(machine, NARROW);
    TestClient writer = connect();
    slow.ask("SYNOD TRACE");

    IntStream.range(0, 2_000).forEach(i -> writer.ask("INCR a"));

    assertTrue(TraceFormat.dropped(next(slow, "dropped")).orElseThrow() > 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SYNOD EVENTS", "SYNOD TRACE"})
  void aResetEndsAFeed(String request) {
    TestClient client = connect();
    client.ask(request);
    assertEquals(1, tap.feeds());
    next(client.call("RESET"), "+RESET");

    crashTheProposer();

    assertFalse(client.hasReply());
    assertEquals(0, tap.feeds());
  }
}
