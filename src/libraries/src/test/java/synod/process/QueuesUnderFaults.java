package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Tools;
import synod.process.JobProgram.Library;

/** Job libraries of three languages and clients that wait, while leaders fail. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class QueuesUnderFaults {
  private static final int WAITERS = 10_000;

  private static final Library BULLMQ = new Library("bullmq", "jobs.mjs", 5, 200);

  /** These find the leader by Sentinel, so each fault hits the replica of their workers. */
  private static final List<Library> AT_THE_LEADER =
      List.of(
          new Library("sidekiq", "jobs.rb", 20, 2000),
          new Library("celery", "jobs.py", 3, 150),
          new Library("rq", "jobs.py", 3, 30),
          BULLMQ);

  /** These are connected to {@link #STAYING}, and add their jobs during the fault. */
  private static final List<Library> AT_A_FOLLOWER =
      List.of(new Library("bull", "jobs.mjs", 5, 50), new Library("group", "jobs.mjs", 2, 50));

  /** One for each worker, but Bull has one for all, and BullMQ one for all and one for events. */
  private static final int IDLE_CONNECTIONS = 20 + 3 + 3 + 2 + 1 + 2;

  private static final int STAYING = 1;
  private static final int WITH_JAVA_SOCKETS = 3;

  /** They take turns, so each kind of fault hits each kind of socket. */
  private static final List<Integer> LEADERS = List.of(2, WITH_JAVA_SOCKETS);

  private enum Fault {
    STOP,
    KILL,
    CUT
  }

  private static final List<Fault> FAULTS =
      List.of(Fault.STOP, Fault.KILL, Fault.CUT, Fault.STOP, Fault.KILL, Fault.CUT);

  private final Processes processes = new Processes("-Xmx256m");

  /** The lines of the configuration that differ from the default timeouts. */
  abstract String timeouts();

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.useJavaSockets(WITH_JAVA_SOCKETS);
    processes.startThree(directory, timeouts() + "clients.max-connections = " + WAITERS);
    assertEquals(1, processes.told(WITH_JAVA_SOCKETS, "uses Java's sockets").size());
  }

  @AfterAll
  void stop() {
    processes.close();
  }

  // ---------------------------------------------------------------- libraries

  /** Each fault meets a batch of its own, so the number of a job tells which fault repeated it. */
  @Test
  void noFaultLosesAJobOrRepeatsMoreThanOneForEachWorker(@TempDir Path directory) throws Exception {
    Tools.need("sidekiq", "ruby-sidekiq");
    Programs.needPython("celery", "python3-celery");
    Programs.needPython("rq", "python3-rq");
    List<JobProgram> programs = new ArrayList<>();
    try {
      List<Integer> sentinels = processes.ids().stream().map(processes::clientPort).toList();
      for (Library library : AT_THE_LEADER) {
        programs.add(new JobProgram(library, directory, sentinels));
      }
      for (Library library : AT_A_FOLLOWER) {
        programs.add(new JobProgram(library, directory, List.of(processes.clientPort(STAYING))));
      }
      awaitWaiting(IDLE_CONNECTIONS);

      for (int batch = 0; batch < FAULTS.size(); batch++) {
        runBatch(programs, FAULTS.get(batch), LEADERS.get(batch % LEADERS.size()));
      }

      programs.forEach(QueuesUnderFaults::assertFewRepeats);
      assertIdleWorkersOutliveAStop(programs);
    } finally {
      programs.forEach(JobProgram::close);
    }
  }

  private void runBatch(List<JobProgram> programs, Fault fault, int leader) {
    processes.makeLeader(leader);
    sendClientsTo(leader);
    awaitWaiting(IDLE_CONNECTIONS);
    programs.forEach(JobProgram::pause);
    List<JobProgram> hit = programs.stream().filter(QueuesUnderFaults::isAtTheLeader).toList();
    hit.forEach(JobProgram::addBatch);
    hit.forEach(JobProgram::awaitAdded);

    programs.forEach(JobProgram::resume);
    programs.stream().filter(program -> !isAtTheLeader(program)).forEach(JobProgram::addBatch);
    hit.forEach(JobProgram::awaitBusy);
    fail(leader, fault, () -> awaitFailover(leader, fault, programs));

    programs.forEach(JobProgram::awaitEachJob);
    awaitNoJobInTheStore();
  }

  /** Celery and RQ end a worker if its pop gets an error, but reconnect if the connection ends. */
  private void assertIdleWorkersOutliveAStop(List<JobProgram> programs) {
    int leader = LEADERS.get(0);
    processes.makeLeader(leader);
    sendClientsTo(leader);
    awaitWaiting(IDLE_CONNECTIONS);

    fail(leader, Fault.STOP, () -> processes.awaitLeader(processes.others(leader)));

    processes.awaitServing(leader);
    programs.forEach(JobProgram::addBatch);
    programs.forEach(JobProgram::awaitEachJob);
    awaitWaiting(IDLE_CONNECTIONS);
  }

  /** The queues are empty now. A client for Sentinel asks for the leader when it reconnects. */
  private void sendClientsTo(int leader) {
    processes.others(leader).forEach(id -> processes.call(id, "CLIENT", "KILL", "TYPE", "normal"));
  }

  /** A replica that is healed too early would keep its clients. */
  private void awaitFailover(int leader, Fault fault, List<JobProgram> programs) {
    processes.awaitLeader(processes.others(leader));
    if (fault == Fault.CUT) {
      programs.forEach(JobProgram::awaitProgress);
    }
  }

  private static boolean isAtTheLeader(JobProgram program) {
    return AT_THE_LEADER.contains(program.library());
  }

  /** A job that has run may still come again: from a held pop, or as a stalled job of BullMQ. */
  private void awaitNoJobInTheStore() {
    String[] queues = {
      "queue:default", "celery", "rq:queue:default", "bullmq:jobs:wait", "bullmq:jobs:active"
    };
    try (Jedis jedis = processes.connect(STAYING)) {
      Await.until(
          "no job is held or queued",
          () -> info(STAYING, "held_pops") == 0 && jedis.exists(queues) == 0,
          () -> jedis.exists(queues) + " queues have jobs\n" + jedis.info("clients"));
    }
  }

  private static void assertFewRepeats(JobProgram program) {
    List<Integer> repeats = IntStream.range(0, FAULTS.size()).mapToObj(program::repeats).toList();
    String summary = program.library().name() + " repeated " + repeats + " jobs in " + FAULTS;
    System.out.println(summary);
    for (int batch = 0; batch < FAULTS.size(); batch++) {
      assertTrue(
          repeats.get(batch) <= maxRepeats(program, FAULTS.get(batch)),
          () -> summary + "\n" + program.evidence());
    }
  }

  /** BullMQ itself repeats a job whose lock ends while its worker looks for the next leader. */
  private static int maxRepeats(JobProgram program, Fault fault) {
    boolean mayRepeat =
        program.library().equals(BULLMQ) || (isAtTheLeader(program) && fault != Fault.STOP);
    return mayRepeat ? program.library().workers() : 0;
  }

  /** The replica comes back when {@code meanwhile} has returned. */
  private void fail(int leader, Fault fault, Runnable meanwhile) {
    switch (fault) {
      case STOP -> processes.process(leader).terminate();
      case KILL -> processes.process(leader).kill();
      case CUT -> processes.cutOff(leader);
    }
    meanwhile.run();
    if (fault == Fault.CUT) {
      processes.synod(leader, "HEAL");
    } else {
      processes.start(leader);
    }
  }

  // ---------------------------------------------------------------- many clients

  @Test
  void tenThousandClientsWaitThroughAnElectionAndGetAnItemEach() throws Exception {
    List<String> items = IntStream.range(WAITERS, 2 * WAITERS).mapToObj(Integer::toString).toList();
    int leader = LEADERS.get(0);
    List<Integer> followers = processes.others(leader);
    processes.makeLeader(leader);
    List<Socket> clients = new ArrayList<>();
    try (Jedis jedis = processes.connect(STAYING)) {
      for (int i = 0; i < WAITERS; i++) {
        int replica = followers.get(i % followers.size());
        clients.add(new Socket(InetAddress.getLoopbackAddress(), processes.clientPort(replica)));
        clients.get(i).getOutputStream().write("BRPOP many 0\r\n".getBytes(UTF_8));
      }
      awaitWaiting(WAITERS);

      fail(leader, Fault.CUT, () -> jedis.lpush("many", items.toArray(String[]::new)));

      Set<String> missing = new HashSet<>(items.stream().map(QueuesUnderFaults::reply).toList());
      for (Socket client : clients) {
        String reply = read(client, reply(items.get(0)).length());
        assertTrue(missing.remove(reply), reply);
      }
      assertEquals(0, jedis.llen("many"));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  private static String reply(String item) {
    return "*2\r\n$4\r\nmany\r\n$" + item.length() + "\r\n" + item + "\r\n";
  }

  private static String read(Socket client, int bytes) throws IOException {
    client.setSoTimeout(90_000);
    return new String(client.getInputStream().readNBytes(bytes), UTF_8);
  }

  private void awaitWaiting(int clients) {
    Await.until(clients + " clients wait", () -> waiting() == clients, () -> waiting() + " wait");
  }

  private int waiting() {
    return processes.ids().stream().mapToInt(id -> info(id, "blocked_clients")).sum();
  }

  private int info(int id, String field) {
    return new String((byte[]) processes.call(id, "INFO", "clients"), UTF_8)
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .map(line -> Integer.parseInt(line.substring(field.length() + 1)))
        .findFirst()
        .orElseThrow();
  }
}
