package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.heap.Account;
import synod.server.RawClient;
import synod.server.call.ServerSettings;
import synod.server.simulated.SimulatedClient;
import synod.server.simulated.SimulatedServer;

/**
 * Clients send whole pipelines through narrow sockets, read late, close their side, and break off
 * in the middle of a request or a reply. Each has keys of its own, so it knows all of its replies.
 */
class SocketSeedsTest {
  private static final int CLIENTS = 4;
  private static final int STEPS = 120;

  private final SimulatedServer server = new SimulatedServer(ServerSettings.of("127.0.0.1", 7001));
  private final Random random = new Random(0);
  private int lastClient;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachRequestGetsItsReplyInOrderAndNoMemoryStaysTaken(long seed) {
    random.setSeed(seed);
    List<Program> programs = new ArrayList<>();
    IntStream.range(0, CLIENTS).forEach(i -> programs.add(new Program()));

    for (int step = 0; step < STEPS; step++) {
      int which = random.nextInt(CLIENTS);
      if (!programs.get(which).goesOn()) {
        programs.set(which, new Program());
      }
      server.pass(Duration.ofMillis(random.nextInt(300)));
    }
    programs.forEach(Program::closeItsSide);

    server.pass(Duration.ofSeconds(1));
    for (Account account : Account.values()) {
      assertEquals(0, server.replica.accounts().used(account), account.label());
    }
    assertTrue(server.connect().ask("INFO clients").contains("connected_clients:1\r"));
  }

  /** The pipelines of the seeds fit into the queue of a connection, and this one does not. */
  @Test
  void aLongPipelineIsReadWholeWhileItsClientReadsNothing() {
    SimulatedClient client = server.connect(4096);
    String value = "v".repeat(500);
    client.ask("SET k " + value);

    client.send(RawClient.frame("GET", "k").repeat(10_000));

    assertTrue(client.hasSentAll());
    IntStream.range(0, 10_000).forEach(i -> assertEquals(value, client.reply()));
  }

  private final class Program {
    private final String name = "c" + ++lastClient;
    private final int window = List.of(200, 4096, 65_536).get(random.nextInt(3));
    private final SimulatedClient client = server.connect(window);
    private final Deque<String> expected = new ArrayDeque<>();
    private String value = "nil";
    private int count;

    /** Takes one step, and returns whether it still has its connection. */
    boolean goesOn() {
      int choice = random.nextInt(12);
      if (choice == 0) {
        closeItsSide();
      } else if (choice == 1) {
        String cut = pipeline();
        client.send(cut.substring(0, random.nextInt(cut.length()))).reset();
      } else if (choice < 6) {
        read(random.nextInt(expected.size() + 1));
      } else {
        client.send(pipeline());
        assertTrue(client.hasSentAll(), "a pipeline that is sent whole waits for ever");
      }
      return choice > 1;
    }

    void closeItsSide() {
      client.closeItsSide();
      read(expected.size());
      assertTrue(client.isClosedByServer());
    }

    private void read(int replies) {
      for (int i = 0; i < replies; i++) {
        assertTrue(expected.remove().equals(client.reply()), "a wrong reply for " + name);
      }
    }

    private String pipeline() {
      StringBuilder bytes = new StringBuilder();
      for (int i = random.nextInt(List.of(2, 40).get(random.nextInt(2))); i >= 0; i--) {
        bytes.append(request());
      }
      return bytes.toString();
    }

    private String request() {
      return switch (random.nextInt(6)) {
        case 0 -> {
          value = Integer.toString(count).repeat(1 << random.nextInt(16));
          yield expect("+OK", "SET", name, value);
        }
        case 1 -> expect(":" + ++count, "INCR", name + "n");
        case 2 ->
            expect("+OK", "MULTI")
                + expect("+QUEUED", "INCR", name + "n")
                + expect("+QUEUED", "GET", name)
                + expect("[:" + ++count + ", " + value + "]", "EXEC");
        case 3 -> expect(value, "EVAL", "return redis.call('GET', KEYS[1])", "1", name);
        default -> expect(value, "GET", name);
      };
    }

    private String expect(String reply, String... request) {
      expected.add(reply);
      return RawClient.frame(request);
    }
  }
}
