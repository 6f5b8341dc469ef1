package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;

/**
 * After a random change of its user's rights, at any replica, a listener hears of a key or a
 * channel only if a new listener of that user does too.
 */
@Tag("slow")
final class RandomRightsTest extends GeneratorFixture {
  private static final List<String> RULES =
      List.of(
          "~*",
          "resetkeys ~a:*",
          "resetkeys ~b:*",
          "resetkeys %W~a:* %R~b:*",
          "resetkeys ~a:?",
          "resetkeys ~a:[2-9]*",
          "resetkeys ~a* ~b:1",
          "resetkeys",
          "&*",
          "resetchannels",
          "resetchannels &a:*",
          "resetchannels &b:* &__key*",
          "+@all",
          "-subscribe",
          "-psubscribe",
          "-@pubsub",
          "-get",
          "-@read",
          "-monitor",
          "-@admin",
          "+info",
          "clearselectors",
          "\"(~a:* &a:* +@all)\"",
          "\"(~* +set)\"",
          "\"(~b:* &* +@pubsub)\"");

  /** The requests with which a client begins to listen, separated by ';'. */
  private static final List<String> LISTENERS =
      List.of(
          "SUBSCRIBE a:1",
          "PSUBSCRIBE a:*",
          "SSUBSCRIBE a:1",
          "MONITOR",
          "SUBSCRIBE __keyspace@0__:a:1",
          "PSUBSCRIBE __key*",
          "SUBSCRIBE __keyevent@0__:set",
          "SYNOD WATCH a:1",
          "SYNOD WATCH PREFIX a:",
          "CLIENT TRACKING ON BCAST",
          "CLIENT TRACKING ON;GET a:1");

  private static final List<String> SECRETS =
      List.of("SET a:1 secret", "PUBLISH a:1 secret", "SPUBLISH a:1 secret");

  /** They show that each kind of listener is tested with both results. */
  private final Set<String> neverHeard = new TreeSet<>(LISTENERS);

  private final Set<String> alwaysHeard = new TreeSet<>(LISTENERS);

  @Test
  void aListenerHearsOnlyWhatANewOneWould() {
    List<FrameClient> operators = clientOfEachReplica();
    operators.forEach(operator -> operator.ask("CONFIG SET clients.monitor true"));

    repeat(150, () -> round(operators));

    assertEquals(Set.of(), neverHeard, "listeners that have never heard a secret");
    assertEquals(Set.of(), alwaysHeard, "listeners that have never lost their right");
  }

  private void round(List<FrameClient> operators) {
    int index = random.nextInt(operators.size());
    FrameClient operator = operators.get(index);
    String first = String.join(" ", sample(RULES, between(0, 2)));
    String second = String.join(" ", sample(RULES, between(1, 2)));

    operator.ask("ACL SETUSER app reset on nopass ~* &* +@all " + first);
    Map<String, FrameClient> old = listenInEachWay(world.replicas().get(index));
    pick(operators).ask("ACL SETUSER app " + second);
    Map<String, FrameClient> fresh = listenInEachWay(world.replicas().get(index));
    old.values().forEach(RandomRightsTest::heardBy);
    SECRETS.forEach(operator::send);
    SECRETS.forEach(secret -> operator.readSuccess());

    old.forEach((listener, client) -> {
      List<String> heard = heardBy(client);
      (heard.isEmpty() ? alwaysHeard : neverHeard).remove(listener);
      FrameClient other = fresh.get(listener);
      assertTrue(
          heard.isEmpty() || (other != null && !heardBy(other).isEmpty()),
          "after [%s] and then [%s], [%s] hears %s, and a new listener does not"
              .formatted(first, second, listener, heard));
    });
    old.values().forEach(FrameClient::reset);
    fresh.values().forEach(FrameClient::reset);
  }

  /** Leaves out the ways that the user's rights forbid. */
  private Map<String, FrameClient> listenInEachWay(SimulatedReplica at) {
    Map<String, FrameClient> all = new LinkedHashMap<>();
    LISTENERS.forEach(listener -> listen(listener, at).ifPresent(it -> all.put(listener, it)));
    return all;
  }

  private Optional<FrameClient> listen(String listener, SimulatedReplica at) {
    FrameClient client = client(at);
    client.ask("HELLO 3 AUTH app any");
    for (String request : listener.split(";", -1)) {
      client.send(request);
      if (Replies.isError(client.read())) {
        client.reset();
        return Optional.empty();
      }
    }
    return Optional.of(client);
  }

  /** The frames that name the secret, up to a read of the store or the end of the connection. */
  private static List<String> heardBy(FrameClient client) {
    client.send("DBSIZE");
    client.send("PING end");
    List<String> frames = new ArrayList<>();
    while (client.awaitFrame()) {
      Reply frame = client.read();
      String text = Replies.show(frame);
      if (text.equals("end") || (Replies.isError(frame) && text.contains("'ping'"))) {
        break;
      } else if (text.contains("a:1")) {
        frames.add(text);
      }
    }
    return frames;
  }
}
