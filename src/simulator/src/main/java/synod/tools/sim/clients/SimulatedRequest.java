package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.table.WaitingCommands;
import synod.store.StoreReader;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/**
 * A request of a client, for the store and for the history that {@code tools.check} examines.
 *
 * @param arguments the request in the history; empty if the checker's model does not know the
 *     command
 * @param command empty if the request is a read
 * @param mark the unique text that a write puts into the value
 */
record SimulatedRequest(
    List<String> arguments, Optional<Command> command, List<String> keys, Optional<String> mark) {
  private static final int MOST_BYTES = 1 << 29;
  static final CallLimits LIMITS = new CallLimits(MOST_BYTES, MOST_BYTES, true);

  /** Workers acknowledge and claim among these entries of a stream, so they often meet. */
  private static final int FIRST_ENTRIES = 5;

  /** Deadlines of waits, by the time of the log. */
  private static final long NEVER = Long.MAX_VALUE;

  private static final long PASSED = -1;

  private static final String CHANCE =
      "redis.call('set', KEYS[1], math.random() * 1e20, 'PX', 900)";

  /** {@code MOVE} in the history. */
  private static final String MOVE =
      "local value = redis.call('get', KEYS[1])"
          + " if value then redis.call('del', KEYS[1]) redis.call('set', KEYS[2], value) end"
          + " return value";

  /** Draws a request for some of {@code keys} keys, the first of which is {@code first}. */
  static SimulatedRequest any(SplittableRandom random, int first, int keys, String mark) {
    String text = "s" + (first + random.nextInt(keys));
    String other = "s" + (first + random.nextInt(keys));
    String number = "n" + (first + random.nextInt(keys));
    return switch (random.nextInt(20)) {
      case 0, 1, 2 -> write("SET", text, mark);
      case 3 -> write("SETNX", text, mark);
      case 4 -> write("GETSET", text, mark);
      case 5 -> write("APPEND", text, mark.substring(mark.lastIndexOf(SimulatedClients.MARK)));
      case 6, 7, 8 -> call("INCRBY", number, "1");
      case 9 -> call("DEL", text);
      case 10 -> call("GETDEL", number);
      case 11 -> writeBoth(text, other, mark);
      case 12 -> expiring(random, mark);
      case 13 -> read("MGET", List.of(text, other));
      case 14, 15 -> read("GET", List.of(number));
      default -> read("GET", List.of(text));
    };
  }

  private static SimulatedRequest call(String... arguments) {
    return update(List.of(arguments), command(arguments));
  }

  private static Command command(String... arguments) {
    return new Command.Call(bytes(arguments), LIMITS);
  }

  private static SimulatedRequest move(String from, String to) {
    return update(List.of("MOVE", from, to), command("eval", MOVE, "2", from, to));
  }

  /** The states of all replicas must agree on a random value. It is not in the history. */
  private static SimulatedRequest random(String key) {
    Command command = command("eval", CHANCE, "1", key);
    return new SimulatedRequest(List.of(), Optional.of(command), List.of(key), Optional.empty());
  }

  /** Sets one key and reads another, perhaps only if the first one does not exist. */
  private static SimulatedRequest transaction(
      String key, String other, String mark, boolean ifAbsent) {
    List<String> arguments = new ArrayList<>(List.of("EXEC"));
    if (ifAbsent) {
      arguments.addAll(List.of("IF-ABSENT", key, ";"));
    }
    arguments.addAll(List.of("SET", key, mark, ";", "GET", other));
    Command command =
        new Command.Transaction(
            ifAbsent ? List.of(new Command.Transaction.Watched(key(key), 0)) : List.of(),
            List.of(bytes("set", key, mark), bytes("get", other)),
            LIMITS);
    return new SimulatedRequest(
        arguments, Optional.of(command), List.of(key, other), Optional.of(mark));
  }

  private static List<Bytes> bytes(String... arguments) {
    return Stream.of(arguments).map(Bytes::utf8).toList();
  }

  static SimulatedRequest read(String key) {
    return read("GET", List.of(key));
  }

  /** Draws a transaction, a script, or a request for a hash or a set. */
  static SimulatedRequest composed(SplittableRandom random, int first, int keys, String mark) {
    String text = "s" + (first + random.nextInt(keys));
    String other = "s" + (first + random.nextInt(keys));
    String hash = "h" + first;
    String set = "m" + first;
    String element = "x" + random.nextInt(keys);
    return switch (random.nextInt(8)) {
      case 0 -> call("SADD", set, element);
      case 1 -> call("SREM", set, element);
      case 2 -> call("HINCRBY", hash, element, "1");
      case 3 -> read("HGET", List.of(hash, element));
      case 4 -> read("SISMEMBER", List.of(set, element));
      case 5 -> move(text, other);
      case 6 -> random("e" + random.nextInt(3));
      default -> transaction(text, other, mark, random.nextBoolean());
    };
  }

  /** Draws a request that adds an item to a queue, or takes one. */
  static SimulatedRequest ofQueue(SplittableRandom random, int first, String mark) {
    String queue = "q" + first;
    return switch (random.nextInt(8)) {
      case 0 -> read("LLEN", List.of(queue));
      case 1 -> call("RPOP", queue);
      case 2, 3, 4 -> call("LPOP", queue);
      default -> call("RPUSH", queue, mark);
    };
  }

  /** Draws a request of a producer or a consumer of a stream, or one for a client that waits. */
  static SimulatedRequest ofWorker(SplittableRandom random, int first, String worker, String mark) {
    String stream = "x" + first;
    String queue = "q" + first;
    String id = "1-" + random.nextInt(FIRST_ENTRIES);
    String read = "XREADGROUP GROUP g " + worker + " COUNT 1 STREAMS " + stream + " >";
    String pop = "BLPOP " + queue + " 0";
    return switch (random.nextInt(16)) {
      case 0, 1 -> call(stream, split("XGROUP CREATE " + stream + " g 0 MKSTREAM"));
      case 2, 3 -> call(stream, split(read));
      case 4 -> take(stream, split(read), read.replace("STREAMS", "BLOCK 0 STREAMS"), NEVER);
      case 5, 6, 7 -> call("XACK", stream, "g", id);
      case 8 -> call("XCLAIM", stream, "g", worker, "0", id, "JUSTID");
      case 9, 10 -> read("XPENDING", List.of(stream, "g"));
      case 11 -> take(queue, split(pop), pop, NEVER);
      case 12 -> take(queue, List.of(), pop, PASSED);
      default -> call("XADD", stream, "1-*", "job", mark);
    };
  }

  private static List<String> split(String request) {
    return List.of(request.split(" ", -1));
  }

  private static SimulatedRequest call(String key, List<String> arguments) {
    Command command = command(arguments.toArray(String[]::new));
    return new SimulatedRequest(arguments, Optional.of(command), List.of(key), Optional.empty());
  }

  /**
   * The command that a replica sends for a client that waits. After its deadline it is not in the
   * history, so an item that it takes counts as lost.
   */
  private static SimulatedRequest take(
      String key, List<String> recorded, String request, long deadline) {
    List<Bytes> arguments = split(request).stream().map(Bytes::utf8).toList();
    Command command = new Command.Call(WaitingCommands.take(arguments, deadline, 1), LIMITS);
    return new SimulatedRequest(recorded, Optional.of(command), List.of(key), Optional.empty());
  }

  private static SimulatedRequest read(String name, List<String> keys) {
    List<String> arguments = new ArrayList<>(List.of(name));
    arguments.addAll(keys);
    return new SimulatedRequest(arguments, Optional.empty(), keys, Optional.empty());
  }

  private static SimulatedRequest write(String name, String key, String mark) {
    return new SimulatedRequest(
        List.of(name, key, mark),
        Optional.of(command(name, key, mark)),
        List.of(key),
        Optional.of(mark));
  }

  private static SimulatedRequest update(List<String> arguments, Command command) {
    return new SimulatedRequest(
        arguments, Optional.of(command), List.of(arguments.get(1)), Optional.empty());
  }

  private static SimulatedRequest writeBoth(String a, String b, String mark) {
    return new SimulatedRequest(
        List.of("MSET", a, mark, b, mark),
        Optional.of(command("MSET", a, mark, b, mark)),
        List.of(a, b),
        Optional.of(mark));
  }

  /** Keys that expire are not in the history. The states of all replicas must agree on them. */
  private static SimulatedRequest expiring(SplittableRandom random, String mark) {
    String key = "e" + random.nextInt(3);
    String ms = String.valueOf(1 + random.nextInt(2_000));
    Command command =
        random.nextBoolean() ? command("SET", key, mark, "PX", ms) : command("PEXPIRE", key, ms);
    return new SimulatedRequest(List.of(), Optional.of(command), List.of(key), Optional.empty());
  }

  private static Bytes key(String key) {
    return Bytes.utf8(key);
  }

  /** Does a read. */
  Answer answer(StoreReader state) {
    return new Answer.Replied(state.read(encoded(), LIMITS));
  }

  /** The arguments of a read, as the store takes them. */
  List<Bytes> encoded() {
    return bytes(arguments.toArray(String[]::new));
  }

  boolean isRecorded() {
    return !arguments.isEmpty();
  }

  /** The answer in the history. */
  String arguments(Answer answer) {
    return answer instanceof Answer.Replied replied ? text(replied.reply()) : "ERR";
  }

  private static String text(Reply reply) {
    if (reply instanceof Reply.Int integer) {
      return ":" + integer.value();
    } else if (reply instanceof Reply.Bulk bulk) {
      return "$" + bulk.bytes().utf8();
    } else if (reply instanceof Reply.Array array) {
      return array.items().stream()
          .map(SimulatedRequest::text)
          .collect(Collectors.joining(" ", "[", "]"));
    } else if (reply instanceof Reply.ByKey streams) {
      return text(new Reply.Array(streams.flat()));
    } else if (reply instanceof Reply.Simple status) {
      return status.text();
    }
    return WaitingCommands.isNothing(reply) ? "nil" : "ERR";
  }
}
