package synod.tools.sim.habits;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;

/** Pipelines that are sent whole before the first reply is read, as most libraries do. */
final class Pipelines {
  private static final Reply QUEUED = new Reply.Simple("QUEUED");

  /** Takes the number of its steps, and returns a string of a given length. */
  private static final String BUSY_SCRIPT =
      "for i = 1, tonumber(ARGV[1]) do end"
          + " return string.rep('s', tonumber(ARGV[2])) .. redis.call('incr', KEYS[1])";

  private Pipelines() {}

  /** The requests and the replies are each larger than all buffers of the sockets. */
  static void writesAndReads(Program program) {
    int size = program.between(1_000, 20_000);
    int count = program.volume() / size;
    String key = program.key("value");
    BlockingClient client = program.connect();
    for (int i = 0; i < count; i++) {
      client.send("SET", key, Program.value(i, size));
      client.send("GET", key);
      client.send("GET", key);
    }
    for (int i = 0; i < count; i++) {
      client.expect(Reply.OK);
      client.expect(Program.value(i, size));
      client.expect(Program.value(i, size));
    }
  }

  /** The replies are many times larger than the plan. Long keys fill the other direction. */
  static void reads(Program program) {
    String value = Program.value(1, program.between(2_000, 10_000));
    String key = program.key("k".repeat(program.between(1, 600)));
    int count = 4 * program.volume() / value.length();
    BlockingClient client = program.connect();
    client.ok("SET", key, value);
    IntStream.range(0, count).forEach(i -> client.send("GET", key));
    IntStream.range(0, count).forEach(i -> client.expect(value));
  }

  static void smallCommands(Program program) {
    List<BlockingClient> clients = program.connect(program.between(1, 4));
    int count = program.between(200, 1_500) / clients.size();
    for (int c = 0; c < clients.size(); c++) {
      String key = program.key("counter" + c);
      for (int i = 0; i < count; i++) {
        clients.get(c).send("INCR", key);
      }
    }
    clients.forEach(client -> IntStream.rangeClosed(1, count).forEach(client::expect));
  }

  /** Each read sees the list as it was at its place in the pipeline, also if it is read slowly. */
  static void collections(Program program) {
    String key = program.key("list");
    int length = program.between(100, 3_000);
    int rounds = program.between(2, 8);
    BlockingClient client = program.connect();
    List<String> items =
        new ArrayList<>(IntStream.range(0, length).mapToObj(i -> Program.value(i, 40)).toList());
    client.call(Stream.concat(Stream.of("RPUSH", key), items.stream()).toArray(String[]::new));
    for (int i = 0; i < rounds; i++) {
      client.send("LRANGE", key, "0", "-1");
      client.send("LPOP", key);
    }
    for (int i = 0; i < rounds; i++) {
      client.expectItems(items.toArray(String[]::new));
      client.expect(items.remove(0));
    }
  }

  static void transaction(Program program) {
    int size = program.between(100, 5_000);
    int count = program.volume() / 4 / (size + 200);
    String key = program.key("value");
    BlockingClient client = program.connect();
    List<Reply> replies = new ArrayList<>();
    client.send("MULTI");
    for (int i = 0; i < count; i++) {
      client.send("SET", key, Program.value(i, size));
      client.send("GET", key);
      replies.addAll(List.of(Reply.OK, Reply.text(Program.value(i, size))));
    }
    client.send("ECHO", "end");
    replies.add(Reply.text("end"));
    client.send("EXEC");
    client.expect(Reply.OK);
    replies.forEach(each -> client.expect(QUEUED));
    client.expect(new Reply.Array(replies));
  }

  /** The commands of the server run at their places between those of the store. */
  static void mixedTransaction(Program program) {
    String key = program.key("counter");
    BlockingClient client = program.connect();
    List<String> requests =
        List.of("INCR " + key, "CLIENT SETNAME mixed", "INCR " + key, "CLIENT GETNAME");
    client.ok("WATCH", key);
    client.ok("MULTI");
    requests.forEach(request -> client.send(request.split(" ", -1)));
    client.send("EXEC");
    requests.forEach(request -> client.expect(QUEUED));
    client.expectItems("1", "OK", "2", "mixed");
  }

  static void scripts(Program program) {
    int count = program.between(5, 40);
    int size = program.volume() / count;
    String steps = "" + program.between(1, 2_000);
    String key = program.key("counter");
    BlockingClient client = program.connect();
    String hash = Replies.text(client.call("SCRIPT", "LOAD", BUSY_SCRIPT));
    IntStream.range(0, count)
        .forEach(i -> client.send("EVALSHA", hash, "1", key, steps, "" + size));
    IntStream.rangeClosed(1, count).forEach(i -> client.expect("s".repeat(size) + i));
  }

  /** As {@code nc -N} does. */
  static void halfClose(Program program) {
    int size = program.between(10, 3_000);
    int count = program.between(1, 100);
    String key = program.key("value");
    BlockingClient client = program.connect();
    for (int i = 0; i < count; i++) {
      client.send("SET", key, Program.value(i, size), "GET");
    }
    client.wire().closeItsSide();
    client.expect(Reply.NIL);
    IntStream.range(0, count - 1).forEach(i -> client.expect(Program.value(i, size)));
    client.expectClose();
  }
}
