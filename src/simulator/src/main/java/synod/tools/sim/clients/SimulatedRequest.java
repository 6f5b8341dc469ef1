package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import synod.commands.Reply;
import synod.commands.table.WaitingCommands;

/**
 * A request of a client, for the server and for the history that {@code tools.check} examines.
 *
 * @param arguments the request in the history; empty if the checker's model does not know the
 *     command
 * @param commands the request on the connection: one command, or those of a transaction
 * @param mark the unique text that a write puts into the value
 */
record SimulatedRequest(
    List<String> arguments, Kind kind, List<List<String>> commands, Optional<String> mark) {
  enum Kind {
    READ,
    WRITE,
    /** A write that may wait, and so cannot have a number. */
    BLOCKING,
    TRANSACTION,
    /** A transaction that depends on the value of its first key, which the client has watched. */
    WATCHING
  }

  /** Workers acknowledge and claim among these entries of a stream, so they often meet. */
  private static final int FIRST_ENTRIES = 5;

  private static final String CHANCE =
      "redis.call('set', KEYS[1], math.random() * 1e40, 'PX', 900)";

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
    return update(List.of(arguments), arguments);
  }

  private static SimulatedRequest update(List<String> recorded, String... command) {
    return new SimulatedRequest(recorded, Kind.WRITE, List.of(List.of(command)), Optional.empty());
  }

  private static SimulatedRequest move(String from, String to) {
    return update(List.of("MOVE", from, to), "eval", MOVE, "2", from, to);
  }

  /** The states of all replicas must agree on a random value. It is not in the history. */
  private static SimulatedRequest random(String key) {
    return update(List.of(), "eval", CHANCE, "1", key);
  }

  /** Replaces one key and reads another. */
  private static SimulatedRequest transaction(
      String key, String other, String mark, boolean watches) {
    return new SimulatedRequest(
        List.of("EXEC", "GET", key, ";", "SET", key, mark, ";", "GET", other),
        watches ? Kind.WATCHING : Kind.TRANSACTION,
        List.of(List.of("get", key), List.of("set", key, mark), List.of("get", other)),
        Optional.of(mark));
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

  /** Draws a request of a producer or a consumer of a stream. */
  static SimulatedRequest ofWorker(SplittableRandom random, int first, String worker, String mark) {
    String stream = "x" + first;
    String id = "1-" + random.nextInt(FIRST_ENTRIES);
    String read = "XREADGROUP GROUP g " + worker + " COUNT 1 STREAMS " + stream + " >";
    List<String> waiting = List.of(split(read.replace("STREAMS", "BLOCK 50 STREAMS")));
    return switch (random.nextInt(14)) {
      case 0, 1 -> call(split("XGROUP CREATE " + stream + " g 0 MKSTREAM"));
      case 2, 3 -> call(split(read));
      case 4 ->
          new SimulatedRequest(
              List.of(split(read)), Kind.BLOCKING, List.of(waiting), Optional.empty());
      case 5, 6, 7 -> call("XACK", stream, "g", id);
      case 8 -> call("XCLAIM", stream, "g", worker, "0", id, "JUSTID");
      case 9, 10 -> read("XPENDING", List.of(stream, "g"));
      default -> call("XADD", stream, "1-*", "job", mark);
    };
  }

  private static String[] split(String request) {
    return request.split(" ", -1);
  }

  private static SimulatedRequest read(String name, List<String> keys) {
    List<String> arguments = new ArrayList<>(List.of(name));
    arguments.addAll(keys);
    return new SimulatedRequest(arguments, Kind.READ, List.of(arguments), Optional.empty());
  }

  private static SimulatedRequest write(String name, String key, String mark) {
    return marked(List.of(name, key, mark), mark);
  }

  private static SimulatedRequest writeBoth(String a, String b, String mark) {
    return marked(List.of("MSET", a, mark, b, mark), mark);
  }

  private static SimulatedRequest marked(List<String> arguments, String mark) {
    return new SimulatedRequest(arguments, Kind.WRITE, List.of(arguments), Optional.of(mark));
  }

  /** Keys that expire are not in the history. The states of all replicas must agree on them. */
  private static SimulatedRequest expiring(SplittableRandom random, String mark) {
    String key = "e" + random.nextInt(3);
    String ms = String.valueOf(1 + random.nextInt(2_000));
    return random.nextBoolean()
        ? update(List.of(), "SET", key, mark, "PX", ms)
        : update(List.of(), "PEXPIRE", key, ms);
  }

  /** Its only command, or the first of a transaction. */
  List<String> command() {
    return commands.get(0);
  }

  boolean writes() {
    return kind != Kind.READ;
  }

  boolean isRecorded() {
    return !arguments.isEmpty();
  }

  /**
   * The reply as the history has it. The model knows one stream, and RESP2 sends a list of them.
   */
  String answer(Reply reply) {
    boolean hasStreams = command().get(0).equals("XREADGROUP") && reply instanceof Reply.Array;
    return text(hasStreams ? Reply.itemsOf(reply).get(0) : reply);
  }

  private static String text(Reply reply) {
    return switch (reply) {
      case Reply.Int integer -> ":" + integer.value();
      case Reply.Bulk bulk -> "$" + bulk.bytes().utf8();
      case Reply.Array array ->
          array.items().stream()
              .map(SimulatedRequest::text)
              .collect(Collectors.joining(" ", "[", "]"));
      case Reply.Simple status -> status.text();
      default -> WaitingCommands.isNothing(reply) ? "nil" : "ERR";
    };
  }
}
