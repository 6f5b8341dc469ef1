package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.RedisServer;
import synod.server.RawClient;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.world.SimulatedReplica;

/**
 * A pipeline that mixes subscriptions, messages, keys, transactions and changes of the connection's
 * state gets the replies and the messages that it gets from Valkey. The order of a message relative
 * to the replies does not count.
 */
@Tag("full")
final class RandomPipelinesTest extends GeneratorFixture {
  /**
   * Adds {@code RESET} to the pipelines, and demands a subscriber's own messages before the reply
   * to a final {@code PING} or {@code QUIT}. Synod keeps neither order.
   */
  private static final boolean STRICT_ORDER = Boolean.getBoolean("generated.strict-order");

  private static final Pattern MESSAGE = Pattern.compile("(?:push)?(\\[[ps]?message, .*)");
  private static final List<String> PONGS = List.of("end", "[pong, end]");

  private int valkeyPort;
  private int runs;

  /**
   * A pipeline and its connection. The requests of a step belong together. In a request, {@code #}
   * stands for the tag of a run.
   */
  private record Trial(List<List<String>> steps, boolean quits, SimulatedReplica at, Line line) {
    Trial without(int step) {
      List<List<String>> fewer = new ArrayList<>(steps);
      fewer.remove(step);
      return new Trial(fewer, quits, at, line);
    }

    /** After each write, the client reads up to the pong or to the end of the connection. */
    List<String> writes(String tag) {
      String pipeline =
          steps.stream()
              .flatMap(List::stream)
              .map(request -> FrameClient.arguments(request.replace("#", tag)))
              .map(arguments -> RawClient.frame(arguments.toArray(String[]::new)))
              .collect(Collectors.joining());
      String end = quits ? RawClient.frame("QUIT") : RawClient.frame("PING", "end");
      return STRICT_ORDER ? List.of(pipeline + end) : List.of(pipeline + end, end);
    }
  }

  private record Outcome(List<String> replies, List<String> messages) {
    /** Drops the text of errors, the fields of {@code HELLO}, and the protocol of a message. */
    static Outcome of(List<String> frames, String tag) {
      Outcome outcome = new Outcome(new ArrayList<>(), new ArrayList<>());
      for (String frame : frames) {
        String plain = frame.replace(tag, "#");
        Matcher message = MESSAGE.matcher(plain);
        if (message.matches()) {
          outcome.messages.add(message.group(1));
        } else {
          outcome.replies.add(
              plain.replaceFirst("^-.*", "error").replaceFirst(".*, proto, .*", "hello"));
        }
      }
      return outcome;
    }
  }

  @Test
  void randomPipelinesAnswerAsInValkey(@TempDir Path directory)
      throws IOException, InterruptedException {
    // A wait of one ms ends at Valkey's next tick.
    List<String> options = List.of("--notify-keyspace-events", "KEA", "--hz", "500");
    try (RedisServer valkey = RedisServer.start("valkey-server", directory, options)) {
      valkeyPort = valkey.port();
      assertEquals("+OK", ask("CONFIG", "SET", "notify-keyspace-events", "KEA"));
      repeat(1_000, () -> compare(anyTrial()));
    }
  }

  // ---------------------------------------------------------------- the requests

  private Trial anyTrial() {
    List<List<String>> steps = new ArrayList<>();
    if (chance(80)) {
      steps.add(List.of("HELLO 3"));
    }
    Stream.generate(this::anyStep)
        .limit(between(3, 14))
        .filter(step -> STRICT_ORDER || !step.contains("RESET"))
        .forEach(steps::add);
    return new Trial(steps, STRICT_ORDER && chance(25), pick(world.replicas()), anyLine());
  }

  private List<String> anyStep() {
    String channel = pick(List.of("#a", "#a", "#b"));
    String key = pick(List.of("#k", "#l"));
    int text = random.nextInt(1_000);
    List<String> simple =
        List.of(
            "PUBLISH " + channel + " " + text,
            "INCR " + key,
            "GET " + key,
            "PUBSUB NUMSUB " + channel,
            "DEL " + key);
    int draw = random.nextInt(100);
    if (draw < 8) {
      List<String> two = sample(simple, 2);
      return List.of("MULTI", two.get(0), two.get(1), "EXEC");
    } else if (draw < 11) {
      return List.of("CLIENT REPLY SKIP", pick(simple));
    }
    return List.of(draw < 36 ? pick(simple) : anyOtherRequest(channel, key, text));
  }

  private String anyOtherRequest(String channel, String key, int text) {
    return pick(
        List.of(
            "SUBSCRIBE " + channel,
            "SUBSCRIBE " + channel,
            "SUBSCRIBE " + channel,
            "UNSUBSCRIBE " + channel,
            "UNSUBSCRIBE " + channel,
            "PSUBSCRIBE #a*",
            "PUNSUBSCRIBE #a*",
            "SSUBSCRIBE #s",
            "SUNSUBSCRIBE #s",
            "SPUBLISH #s " + text,
            "SUBSCRIBE __keyspace@0__:" + key,
            "UNSUBSCRIBE __keyspace@0__:" + key,
            "PUBSUB CHANNELS #a*",
            "EVAL \"return redis.call('publish', ARGV[1], ARGV[2])\" 0 " + channel + " " + text,
            "WAIT 0 0",
            "PING",
            "PING",
            "ECHO " + text,
            "RESET",
            "HELLO 2",
            "HELLO 3",
            "SELECT " + random.nextInt(2),
            "RPUSH #q " + text,
            "BLPOP #q 0.001",
            "WATCH " + key,
            "UNWATCH"));
  }

  // ---------------------------------------------------------------- the comparison

  /** Reports a difference without the steps that it does not need. */
  private void compare(Trial whole) {
    Optional<String> first = difference(whole);
    if (first.isPresent()) {
      Trial shortest = whole;
      String report = first.get();
      for (int step = whole.steps().size() - 1; step >= 0; step--) {
        Optional<String> again = difference(shortest.without(step));
        if (again.isPresent()) {
          shortest = shortest.without(step);
          report = again.get();
        }
      }
      throw new AssertionError(report);
    }
  }

  private Optional<String> difference(Trial trial) {
    Outcome expected = atValkey(trial);
    Outcome actual = atSynod(trial);
    return expected.equals(actual)
        ? Optional.empty()
        : Optional.of(
            "%s%s at %s%nValkey: %s%nSynod:  %s"
                .formatted(
                    trial.steps(),
                    trial.quits() ? " and QUIT" : "",
                    trial.at().self(),
                    expected,
                    actual));
  }

  private Outcome atSynod(Trial trial) {
    String tag = nextTag();
    TestClient client = connect(trial.at(), trial.line());
    List<String> frames = new ArrayList<>();
    for (String bytes : trial.writes(tag)) {
      client.send(bytes);
      while (!client.isClosedByServer() && addUnlessPong(client.reply(), frames)) {}
    }
    client.reset();
    return Outcome.of(frames, tag);
  }

  private Outcome atValkey(Trial trial) {
    String tag = nextTag();
    List<String> frames = new ArrayList<>();
    try (RawClient client = new RawClient(valkeyPort)) {
      // Thousands of closed connections must not keep their ports.
      client.socket.setSoLinger(true, 0);
      for (String bytes : trial.writes(tag)) {
        client.send(bytes);
        while (client.awaitReply() && addUnlessPong(client.reply(), frames)) {}
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Outcome.of(frames, tag);
  }

  private static boolean addUnlessPong(String frame, List<String> frames) {
    return !PONGS.contains(frame) && frames.add(frame);
  }

  /** Each run has its own keys and channels. */
  private String nextTag() {
    return "t" + runs++ + "-";
  }
}
