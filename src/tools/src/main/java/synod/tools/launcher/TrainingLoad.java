package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** Typical commands, which a replica serves while its {@link ClassArchives archive} is recorded. */
final class TrainingLoad {
  private static final int TIMEOUT_MS = 30_000;
  private static final int KEYS = 5_000;
  private static final int DEPTH = 64;
  private static final String VALUE = "v".repeat(100);
  private static final String END = "end-of-the-pipeline";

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

  private final Socket socket;
  private final BufferedReader replies;
  private int sent;

  private TrainingLoad(Socket socket) throws IOException {
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    this.socket = socket;
    this.replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
  }

  /**
   * Sends each command at least once, alone and in a pipeline.
   *
   * @return the number of replies that were errors
   */
  static int run(int port, Duration length) throws IOException {
    try (Socket socket = connect(port)) {
      return new TrainingLoad(socket).repeat(length);
    }
  }

  /** Asks a replica to lead. A refusal only makes the archive less complete. */
  static void lead(int port) throws IOException {
    try (Socket socket = connect(port)) {
      var unused = new TrainingLoad(socket).send("SYNOD|LEAD", 1);
    }
  }

  private static Socket connect(int port) throws IOException {
    return new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port);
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
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < times; i++) {
      String number = Integer.toString(sent++ % KEYS);
      for (String command : pipeline.replace(NUMBER, number).split(";", -1)) {
        encode(requests, command.split("\\|", -1));
      }
    }
    encode(requests, "ECHO", END);
    socket.getOutputStream().write(requests.toString().getBytes(ISO_8859_1));
    return errorsUntilTheEnd();
  }

  private static void encode(StringBuilder to, String... words) {
    to.append('*').append(words.length).append("\r\n");
    for (String word : words) {
      to.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
  }

  private int errorsUntilTheEnd() throws IOException {
    int errors = 0;
    for (String line = replies.readLine(); !END.equals(line); line = replies.readLine()) {
      if (line == null) {
        throw new EOFException("the replica has closed the connection");
      }
      errors += line.startsWith("-") ? 1 : 0;
    }
    return errors;
  }
}
