package synod.tools.launcher;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;

/** Typical commands, which a replica serves while its {@link ClassArchives archive} is recorded. */
final class TrainingLoad {
  private static final int TIMEOUT_MS = 30_000;
  private static final int KEYS = 5_000;
  private static final int DEPTH = 64;
  private static final String VALUE = "v".repeat(100);

  /** Stands for the number of a key. */
  private static final String NUMBER = "@";

  private static final String SCRIPT =
      """
      local old = redis.call('HMGET', KEYS[1], 'count', 'job')
      local count = math.min(100, (tonumber(old[1]) or 0) + 1)
      local job = cjson.decode(old[2] or '{}')
      if count > 1 then job.name = ARGV[1] .. count end
      redis.call('HSET', KEYS[1], 'count', count, 'job', cjson.encode(job))
      return redis.call('PEXPIRE', KEYS[1], 60000)
      """;

  /** A semicolon ends a command, and a bar an argument. */
  private static final List<String> PIPELINES =
      List.of(
          "SET|key:@|" + VALUE,
          "GET|key:@",
          "SET|key:@|" + VALUE + ";GET|key:@",
          "SET|lock:@|me|NX|PX|60000;INCR|count:@;DEL|lock:@",
          "HGETALL|session:@;HSET|session:@|seen|" + VALUE + ";EXPIRE|session:@|600",
          "LPUSH|jobs|" + VALUE + ";LMOVE|jobs|working|RIGHT|LEFT;RPOP|working",
          "MULTI;ZADD|due|@|job:@;SADD|queues|jobs;XADD|events|MAXLEN|~|100|*|job|@;EXEC",
          "EVAL|" + SCRIPT + "|1|limit:@|job");

  private final RespConnection connection;
  private int sent;

  private TrainingLoad(RespConnection connection) {
    this.connection = connection;
  }

  /**
   * Sends each command at least once, alone and in a pipeline.
   *
   * @return the number of replies that were errors
   */
  static int run(int port, Duration length) throws IOException {
    try (RespConnection connection = connect(port)) {
      return new TrainingLoad(connection).repeat(length);
    }
  }

  /** Asks a replica to lead. A refusal only makes the archive less complete. */
  static void lead(int port) throws IOException {
    try (RespConnection connection = connect(port)) {
      connection.call(List.of("SYNOD", "LEAD"));
    }
  }

  private static RespConnection connect(int port) throws IOException {
    return new RespConnection(new Address(0, "127.0.0.1", port), TIMEOUT_MS);
  }

  private int repeat(Duration length) throws IOException {
    long began = System.nanoTime();
    int errors = 0;
    do {
      for (String pipeline : PIPELINES) {
        errors += send(pipeline, 1) + send(pipeline, DEPTH);
      }
    } while (System.nanoTime() - began < length.toNanos());
    return errors;
  }

  private int send(String pipeline, int times) throws IOException {
    List<List<String>> requests = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      String number = Integer.toString(sent++ % KEYS);
      for (String command : pipeline.replace(NUMBER, number).split(";", -1)) {
        requests.add(List.of(command.split("\\|", -1)));
      }
    }
    return errors(new RespReply.Items(connection.callAll(requests)));
  }

  private static int errors(RespReply reply) {
    int within = reply.items().stream().mapToInt(TrainingLoad::errors).sum();
    return reply instanceof RespReply.Failure ? 1 : within;
  }
}
