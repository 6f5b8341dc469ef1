package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.server.RawClient;
import synod.server.generated.Conversation.Cache;
import synod.server.generated.Conversation.Client;
import synod.server.generated.Conversation.End;
import synod.server.generated.Conversation.Turn;
import synod.server.generated.Conversation.Wait;

/**
 * Plays conversations with one store. A turn begins only when its replica has applied the earlier
 * ones, so the transcripts do not depend on timing.
 */
final class Player {
  private static final int MAX_POLLS = 100_000;
  private static final Pattern HELD = Pattern.compile(" flags=\\w*b| waits-for=hold");
  private static final List<String> PONGS = List.of("end", "[pong, end]");

  private final Link.Store store;

  /** One at each replica. */
  private final List<Link> operators = new ArrayList<>();

  private final Map<Client, Speaker> speakers = new LinkedHashMap<>();
  private final List<Transcript> transcripts = new ArrayList<>();

  /** An open connection, and the operator at its replica. */
  private record Speaker(Link link, String id, Link operator, Transcript heard) {}

  Player(Link.Store store) throws IOException {
    this.store = store;
    for (int place = 0; place < 3; place++) {
      operators.add(store.connect(place));
    }
    assertEquals("+OK", ask(operators.get(0), "CONFIG SET notify-keyspace-events KEA"));
  }

  /** Returns a transcript for each connection, and one of the keys at the end. */
  List<Transcript> play(Conversation conversation) throws IOException {
    transcripts.clear();
    for (Turn turn : conversation.turns()) {
      play(turn);
    }
    for (Client client : List.copyOf(speakers.keySet())) {
      play(new Turn(client, Wait.NONE, List.of(), End.RESETS));
    }
    Transcript keys = new Transcript(false);
    keys.add(ask(operators.get(0), "MGET k l cached1 cached2"));
    keys.add(ask(operators.get(0), "LRANGE awaited 0 -1"));
    transcripts.add(keys);
    ask(operators.get(0), "FLUSHALL");
    return List.copyOf(transcripts);
  }

  private void play(Turn turn) throws IOException {
    Link operator = operators.get(turn.client().place() % 3);
    ask(operator, "DBSIZE"); // a read makes the replica catch up
    if (!speakers.containsKey(turn.client())) {
      speakers.put(turn.client(), connect(turn.client(), operator));
    }
    Speaker speaker = speakers.get(turn.client());
    String pipeline =
        turn.steps().stream().flatMap(List::stream).map(Player::frame).collect(Collectors.joining())
            + frame(turn.end() == End.QUITS ? "QUIT" : "PING end");
    if (turn.start() == Wait.NONE || !mayWrite(speaker)) {
      speaker.link().send(pipeline);
      if (turn.end() == End.CLOSES_ITS_SIDE) {
        speaker.link().closeItsSide();
      }
      listen(speaker);
      checkCache(speaker);
    } else {
      playAfterWait(turn, speaker, pipeline);
    }
    if (turn.end() != End.STAYS) {
      speakers.remove(turn.client());
      speaker.link().reset();
      awaitDescription(speaker, String::isEmpty);
      ask(operator, "UNSUBSCRIBE"); // it waits until all replicas know the counts of this one
    }
  }

  private Speaker connect(Client client, Link operator) throws IOException {
    Link link = store.connect(client.place());
    String id = ask(link, "CLIENT ID").substring(1);
    if (client.cache() != Cache.NONE) {
      ask(link, "HELLO 3");
      String mode = client.cache() == Cache.BROADCAST ? " BCAST PREFIX cached" : "";
      assertEquals("+OK", ask(link, "CLIENT TRACKING ON" + mode));
    }
    Transcript heard = new Transcript(client.cache() != Cache.NONE);
    transcripts.add(heard);
    return new Speaker(link, id, operator, heard);
  }

  /** Selects the database of the operators. A subscriber may not do that in RESP2. */
  private static boolean mayWrite(Speaker speaker) throws IOException {
    speaker.link().send(frame("SELECT 0") + frame("PING end"));
    return listen(speaker).equals("end");
  }

  private void playAfterWait(Turn turn, Speaker speaker, String pipeline) throws IOException {
    Link other = operators.get(turn.steps().size() % 3);
    boolean isPause = turn.start() == Wait.PAUSE;
    ask(other, isPause ? "CLIENT PAUSE 60000 WRITE" : "DEL awaited");
    speaker.link().send(frame(isPause ? "INCR k" : "BLPOP awaited 0") + pipeline);
    awaitDescription(speaker, HELD.asPredicate());
    String keys = ask(other, "MGET k l");
    speaker.heard().add(keys);
    boolean leaves = turn.end() == End.RESETS || turn.end() == End.CLOSES_ITS_SIDE;
    if (turn.end() == End.RESETS) {
      speaker.link().reset();
    } else if (leaves) {
      speaker.link().closeItsSide();
      while (speaker.link().next().isPresent()) {} // only Synod answers such a client
      speaker.link().reset();
    }
    if (leaves) {
      awaitDescription(speaker, String::isEmpty);
    }
    ask(other, isPause ? "CLIENT UNPAUSE" : "RPUSH awaited job");
    if (!leaves) {
      listen(speaker);
      checkCache(speaker);
    }
  }

  private static void checkCache(Speaker speaker) throws IOException {
    if (speaker.heard().hasCachedValues()) {
      StringBuilder current = new StringBuilder();
      for (int database = 1; database >= 0; database--) {
        ask(speaker.operator(), "SELECT " + database);
        current.append(ask(speaker.operator(), "MGET cached1 cached2"));
      }
      speaker.heard().checkCache(current.toString());
    }
  }

  /** Reads up to the last pong, which it returns, or to the end of the connection. */
  private static String listen(Speaker speaker) throws IOException {
    String frame;
    do {
      frame = speaker.link().next().orElse("end");
      speaker.heard().add(frame);
    } while (!PONGS.contains(frame));
    return frame;
  }

  private static void awaitDescription(Speaker speaker, Predicate<String> fits) throws IOException {
    String request = "CLIENT LIST ID " + speaker.id();
    for (int polls = 0; !fits.test(ask(speaker.operator(), request)); polls++) {
      assertTrue(polls < MAX_POLLS, "the client neither waits nor leaves");
    }
  }

  private static String ask(Link link, String request) throws IOException {
    link.send(frame(request));
    Optional<String> reply = link.next();
    assertTrue(reply.isPresent() && !reply.get().startsWith("-"), () -> request + ": " + reply);
    return reply.orElseThrow();
  }

  private static String frame(String request) {
    return RawClient.frame(FrameClient.arguments(request).toArray(String[]::new));
  }

  void close() throws IOException {
    for (Link operator : operators) {
      operator.reset();
    }
  }
}
