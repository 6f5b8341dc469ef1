package synod.tools.sim.habits;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/** Many clients at once, and clients that read late or never. */
final class Crowds {
  private Crowds() {}

  /** A copy of the large message for each subscriber would exceed a small plan. */
  static void fanOut(Program program) {
    String channel = program.name("news");
    String large = Program.value(0, program.volume() / 3);
    List<BlockingClient> all = program.connect(program.between(10, 30));
    all.forEach(client -> client.send("SUBSCRIBE", channel));
    all.forEach(client -> client.expectItems("subscribe", channel, "1"));
    List<String> messages = List.of(large, "second", "third");
    BlockingClient publisher = program.connectElsewhere();
    messages.forEach(message -> publisher.send("PUBLISH", channel, message));
    messages.forEach(message -> publisher.reply());
    program.pass(program.between(0, 1_000_000));
    all.forEach(
        client -> messages.forEach(message -> client.expectItems("message", channel, message)));
  }

  /** All clients greet and send their first command before one of them has an answer. */
  static void logins(Program program) {
    String user = program.name("app");
    program.connectElsewhere().ok("ACL", "SETUSER", user, "on", "nopass", "~*", "+@all");
    List<BlockingClient> all =
        Stream.generate(() -> program.connectAsStranger(program.home()))
            .limit(program.between(10, 60))
            .toList();
    String key = program.key("visits");
    for (BlockingClient client : all) {
      client.send("HELLO", "3", "AUTH", user, "any", "SETNAME", "storm");
      client.send("CLIENT", "SETINFO", "LIB-NAME", "habit");
      client.send("INCR", key);
      client.send("QUIT");
    }
    Set<String> visits = new TreeSet<>();
    for (BlockingClient client : all) {
      client.reply();
      client.expect(Reply.OK);
      visits.add(Replies.text(client.reply()));
      client.expect(Reply.OK);
      client.expectClose();
    }
    Invariant.check(visits.size() == all.size(), "I37: %s clients count %s", all.size(), visits);
  }

  /** Replies wait unread while another client works, and are then read in turns. */
  static void slowReaders(Program program) {
    String string = program.key("string");
    String counter = program.key("counter");
    String value = Program.value(1, program.volume() / 3);
    BlockingClient worker = program.connect();
    worker.ok("SET", string, value);
    List<BlockingClient> readers = program.connect(program.between(3, 8));
    int reads = program.between(1, 3);
    readers.forEach(reader -> IntStream.range(0, reads).forEach(i -> reader.send("GET", string)));
    for (int turn = 1; turn <= reads; turn++) {
      worker.send("INCR", counter);
      worker.expect(turn);
      readers.forEach(reader -> reader.expect(value));
    }
  }

  /** Small writes whose answers together exceed a small plan. Each client reads at once. */
  static void largeAnswers(Program program) {
    String key = program.key("job");
    String value = Program.value(1, program.volume() / 4);
    program.connect().ok("SET", key, value);
    List<BlockingClient> all = program.connect(program.between(1, 6));
    int each = program.between(20, 40) / all.size();
    for (BlockingClient client : all) {
      IntStream.range(0, each).forEach(i -> client.send("GETEX", key, "EX", "100"));
      client.readInBackground();
    }
    all.forEach(client -> IntStream.range(0, each).forEach(i -> client.expect(value)));
  }

  /** Writes that together exceed a small plan, and what a gateway may hold. */
  static void largeRequests(Program program) {
    String key = program.key("value");
    String value = Program.value(1, program.volume() / 4);
    List<BlockingClient> all = program.connect(program.between(2, 12));
    int each = 24 / all.size();
    all.forEach(client -> IntStream.range(0, each).forEach(i -> client.send("SET", key, value)));
    all.forEach(client -> IntStream.range(0, each).forEach(i -> client.expect(Reply.OK)));
  }

  /** Some clients ask for much and never read, or stop within a request. Another one is served. */
  static void stalledNeighbours(Program program) {
    String key = program.key("value");
    String value = Program.value(1, program.volume() / 4);
    BlockingClient good = program.connect();
    good.ok("SET", key, value);
    for (BlockingClient stalled : program.connect(program.between(3, 12))) {
      switch (program.between(0, 2)) {
        case 0 -> IntStream.range(0, 20).forEach(i -> stalled.send("GET", key));
        case 1 -> IntStream.range(0, 4).forEach(i -> stalled.send("GETEX", key, "PERSIST"));
        default -> {
          byte[] request = RedisConnection.encode(List.of("SET", key, value));
          stalled.wire().send(Arrays.copyOf(request, request.length - 10));
        }
      }
    }
    program.pass(program.between(0, 3_000_000));
    good.ok("SET", key, value);
    good.send("GET", key);
    good.expect(value);
    good.send("GETEX", key, "PERSIST");
    good.expect(value);
  }
}
