package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * The launcher starts these replicas with the JVM options of production. Most other tests run
 * without the optimizing compiler. Two replicas have it, and each leads in turn. Both must compute
 * the same state as a third without that compiler.
 */
@Tag("full")
class OptimizedReplicasIT {
  private static final List<Integer> OPTIMIZED = List.of(1, 2);
  private static final int PIPELINES = 300;
  private static final int JOBS_OF_A_PIPELINE = 10;

  /** Uses the interpreter, floating point, and several types. Returns the number of the job. */
  private static final String JOB =
      """
      local job = redis.call('INCR', 'jobs')
      redis.call('HSET', 'job:' .. job % 500, 'data', cjson.encode({job, job / 7}))
      redis.call('ZADD', 'due', math.sqrt(job), job % 500)
      redis.call('XADD', 'events', 'MAXLEN', '~', 1000, '*', 'job', job)
      return job
      """;

  private final Processes processes = new Processes();
  private long jobs;

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  @Test
  void optimizedCodeComputesTheSameStateAndOutlivesItsLeader(@TempDir Path directory) {
    processes.startThree(directory);
    OPTIMIZED.forEach(this::restartAsAServer);

    for (int leader : OPTIMIZED) {
      processes.makeLeader(leader);
      Await.until(
          "replica " + leader + " runs optimized code",
          () -> {
            runJobs(leader);
            return isOptimized(leader);
          },
          processes::lastLines);
    }
    Stores.areEqual(processes);

    processes.process(OPTIMIZED.getLast()).kill();
    runJobs(processes.awaitLeader(processes.others(OPTIMIZED.getLast())));
  }

  private void restartAsAServer(int id) {
    processes.process(id).terminate();
    processes.launchAsAServer("-Xmx192m");
    processes.start(id);
    processes.awaitServing(id);
    assertTrue(jcmd(id, "VM.command_line").contains("Tier4InvocationThreshold=600"));
  }

  /** Checks that each job runs once, and in order. */
  private void runJobs(int id) {
    try (Jedis jedis = processes.connect(id);
        Pipeline pipeline = jedis.pipelined()) {
      for (int i = 0; i < PIPELINES; i++) {
        List<Response<Object>> replies =
            IntStream.range(0, JOBS_OF_A_PIPELINE).mapToObj(job -> pipeline.eval(JOB)).toList();
        pipeline.sync();
        replies.forEach(reply -> assertEquals(++jobs, reply.get()));
      }
    }
  }

  /** A line of the list has an id, the tier, a state and the method. Tier 4 is the optimizer's. */
  private boolean isOptimized(int id) {
    String methods = jcmd(id, "Compiler.codelist");
    return List.of("lua", "store", "paxos", "server").stream()
        .map(part -> Pattern.compile("(?m)^\\d+ 4 \\d+ synod\\." + part + "\\."))
        .allMatch(line -> line.matcher(methods).find());
  }

  private String jcmd(int id, String command) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      Process process =
          new ProcessBuilder(jcmd, Long.toString(processes.process(id).pid()), command)
              .redirectErrorStream(true)
              .start();
      return new String(process.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
