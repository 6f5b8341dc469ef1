package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.RawClient;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.WorldSettings;

/** A command that the server answers itself keeps its place among those of the store. */
final class PlacesInPipelinesTest extends SimulatedFixture {
  private static final String MESSAGE = "push[message, c, x]";

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ping                 | +PONG",
        "quit                 | +OK",
        "reset                | +RESET",
        "echo e; ping         | +PONG",
        "ping; unsubscribe    | +PONG",
        "multi; get k; reset  | +RESET"
      })
  void aSubscriberGetsItsOwnMessageFirst(String then, String reply) {
    TestClient client = subscriber();

    send(client, "publish c x; " + then);

    assertTrue(framesBefore(reply, client).contains(MESSAGE));
  }

  @ParameterizedTest
  @CsvSource({"ping, +PONG", "quit, +OK", "reset, +RESET"})
  void aSlowReaderGetsItsBacklogFirstAlsoBehindAnotherReply(String then, String reply) {
    TestClient client = subscriber();
    TestClient publisher = connect();
    for (int message = 0; message < 40; message++) {
      publisher.call("publish", "c", "x".repeat(30_000)).reply();
    }

    send(client, "echo e; " + then);

    assertEquals(41, framesBefore(reply, client).size());
  }

  @ParameterizedTest
  @CsvSource({"time", "ping", "info server"})
  void aQuestionThatIgnoresTheDataCostsNoRoundTripBetweenWrites(String question) {
    tap.hold();

    send(connect(), "set a 1; " + question + "; set b 2");

    assertHeld(2);
  }

  @Test
  void aResetEndsItsSubscriptionsForTheNextRequest() {
    TestClient client = subscriber();

    send(client, "reset; pubsub numsub c; publish c x; ping");

    assertEquals(List.of("+RESET", "[c, :0]", ":0"), framesBefore("+PONG", client));
  }

  @Test
  void aResetDoesNotTakeTheRightsOfAnEarlierRequest() {
    TestClient client = connect();
    client.ask("acl setuser u on nopass +@all ~* &*");
    client.ask("auth u any");
    client.ask("acl setuser default -get");

    send(client, "set k v; get k; reset");

    assertEquals(List.of("+OK", "v"), framesBefore("+RESET", client));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "client tracking on; get k | reset   | +RESET | push[invalidate, [k]]",
        "client tracking on; get k | hello 2 | [serv  | push[invalidate, [k]]",
        "synod watch k             | reset   | +RESET | push[set, k,",
        "synod watch k             | ping    | +PONG  | push[set, k,"
      })
  void theNewsOfAChangePrecedeALaterReply(String setup, String then, String reply, String news) {
    TestClient client = connect();
    send(client, "hello 3; " + setup + "; echo ready");
    framesBefore("ready", client);

    send(client, "set k v; " + then);

    List<String> frames = framesBefore(reply, client);
    assertTrue(frames.stream().anyMatch(frame -> frame.startsWith(news)), frames::toString);
  }

  @Test
  void infoSeesTheWritesBeforeItAndNoLaterOne() {
    TestClient client = connect();

    send(client, "set a 1; info keyspace; set b 1; ping");

    assertTrue(framesBefore("+PONG", client).get(1).contains("db0:keys=1,"));
  }

  @Test
  void aClientIsNotUnblockedAheadOfAnEarlierPush() {
    TestClient worker = connect();
    String id = beginWait(worker, "BLPOP", "jobs", "0");
    TestClient client = connect();

    send(client, "rpush jobs job; client unblock " + id);

    assertEquals("[jobs, job]", worker.reply());
  }

  @Test
  void commandsAboutTheConnectionShareTheRoundTrip() {
    TestClient client = connect();
    tap.hold();

    send(client, "set a 1; ping; select 1; client setname n; wait 0 0; nothing; set b 1");

    assertHeld(2);
  }

  private TestClient subscriber() {
    TestClient client = connect();
    client.ask("hello 3");
    client.ask("subscribe c");
    return client;
  }

  private static void send(TestClient client, String requests) {
    client.send(
        Stream.of(requests.split("; ", -1))
            .map(request -> RawClient.frame(request.split(" ", -1)))
            .collect(Collectors.joining()));
  }

  private static List<String> framesBefore(String start, TestClient client) {
    List<String> frames = new ArrayList<>();
    for (String frame = client.reply(); !frame.startsWith(start); frame = client.reply()) {
      frames.add(frame);
    }
    return frames;
  }
}
