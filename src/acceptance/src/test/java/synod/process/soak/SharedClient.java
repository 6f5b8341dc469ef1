package synod.process.soak;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import redis.clients.jedis.Jedis;
import synod.process.Processes;

/**
 * A client that does to keys what others do to them too, each time through a replica that chance
 * picks, and has it recorded. All move on to new keys after some hundred commands, lest too many of
 * unknown outcome gather on one.
 */
final class SharedClient implements Runnable {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int KEYS = 4;
  private static final int COMMANDS_TO_KEYS = 400;
  private static final long NIL = -1;

  private final String name;
  private final ReplicaConnections connections;
  private final SoakLedger ledger;
  private final HistoryRecorder recorder;
  private final AtomicLong commands;
  private final SplittableRandom chance;

  /** The words of a history for a number that stands for an answer. */
  interface Answer {
    String of(long value);
  }

  /**
   * @param commands how many have been begun by all such clients
   */
  SharedClient(
      String name,
      Processes processes,
      SoakLedger ledger,
      HistoryRecorder recorder,
      AtomicLong commands,
      SplittableRandom chance) {
    this.name = name;
    this.connections = new ReplicaConnections(processes);
    this.ledger = ledger;
    this.recorder = recorder;
    this.commands = commands;
    this.chance = chance;
  }

  @Override
  public void run() {
    try (connections) {
      while (!ledger.ending()) {
        long number = commands.incrementAndGet();
        step("shared:" + number / COMMANDS_TO_KEYS + ":" + chance.nextInt(KEYS), number);
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (RuntimeException e) {
      ledger.fault(name + ": " + e);
    }
  }

  private void step(String key, long number) {
    String value = Long.toString(number);
    switch (chance.nextInt(8)) {
      case 0 -> ask(List.of("DEL", key), jedis -> jedis.del(key), n -> ":" + n);
      case 1, 2 -> ask(List.of("SET", key, value), jedis -> set(jedis, key, value), n -> "OK");
      case 3, 4 ->
          ask(List.of("INCRBY", key, value), jedis -> jedis.incrBy(key, number), n -> ":" + n);
      default ->
          ask(List.of("GET", key), jedis -> get(jedis, key), n -> n == NIL ? "nil" : "$" + n);
    }
  }

  private static long set(Jedis jedis, String key, String value) {
    jedis.set(key, value);
    return 0;
  }

  private static long get(Jedis jedis, String key) {
    String found = jedis.get(key);
    return found == null ? NIL : Long.parseLong(found);
  }

  private void ask(List<String> arguments, ToLongFunction<Jedis> request, Answer answer) {
    int replica = Processes.ALL.get(chance.nextInt(Processes.ALL.size()));
    recorder.record(name, arguments, answer, () -> connections.ask(replica, request));
  }
}
