package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.process.Await;
import synod.process.Processes;
import synod.process.Program;
import synod.process.clients.WatchedStorage.Paused;

/**
 * The network splits a cluster of Akka into two halves, or one member is paused. With leases of
 * Synod its singleton never works twice: no write to the storage has to be refused.
 */
@Tag("full")
@Tag("protocol")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SplitClusterIT {
  private static final int MEMBERS = 4;

  private final Processes replicas = new Processes();
  private List<Member> members = List.of();

  /** One member of the application's cluster. */
  private record Member(int port, Program program) {
    boolean isAlive() {
      return program.process().isAlive();
    }

    void cut(Member other) {
      try {
        Writer commands =
            new OutputStreamWriter(program.process().getOutputStream(), StandardCharsets.UTF_8);
        commands.write("cut " + other.port + "\n");
        commands.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @BeforeAll
  void startReplicas(@TempDir Path directory) {
    replicas.startOne(directory);
  }

  @AfterAll
  void stopReplicas() {
    replicas.close();
  }

  @AfterEach
  void stopMembers() {
    members.forEach(member -> member.program().close());
  }

  @Test
  void oneHalfSurvives(@TempDir Path directory) throws IOException {
    try (WatchedStorage storage = new WatchedStorage()) {
      start(directory, storage);
      List<Member> left = members.subList(0, MEMBERS / 2);
      List<Member> right = members.subList(MEMBERS / 2, MEMBERS);
      storage.awaitWrite();

      for (Member one : left) {
        for (Member other : right) {
          one.cut(other);
          other.cut(one);
        }
      }
      await("one half ends", () -> alive().size() <= MEMBERS / 2);
      List<Member> survivors = alive();
      assertTrue(survivors.equals(left) || survivors.equals(right), describe());
      awaitLine("members " + MEMBERS / 2, survivors);
      storage.awaitWrite();
      assertEquals(0, storage.refusals());
      assertEquals(survivors, alive());
    }
  }

  /** It has a job to do at the moment when it wakes, and does not do it. */
  @Test
  void aPausedMemberNeverWorksBesideAnother(@TempDir Path directory) throws IOException {
    try (WatchedStorage storage = new WatchedStorage()) {
      start(directory, storage);
      Map<String, Program> programs =
          members.stream()
              .collect(Collectors.toMap(each -> Integer.toString(each.port()), Member::program));
      Paused paused = storage.pauseTheWriter(programs);
      storage.awaitWriterAfter(paused.last());
      paused.program().resume();

      await("it leaves the cluster", () -> !paused.program().process().isAlive());
      storage.awaitWrite();
      assertEquals(0, storage.refusals());
      assertTrue(storage.refuses(paused.last()));
      assertEquals(MEMBERS - 1, alive().size(), describe());
    }
  }

  private List<Member> alive() {
    return members.stream().filter(Member::isAlive).toList();
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(what, condition, this::describe);
  }

  private void awaitLine(String line, List<Member> those) {
    await(line, () -> those.stream().allMatch(each -> each.program().lines().contains(line)));
  }

  private String describe() {
    return members.stream()
        .map(member -> member.program().lastLines())
        .collect(Collectors.joining("\n"));
  }

  /** Starts the application, and waits until its members have found each other. */
  private void start(Path home, WatchedStorage storage) {
    List<Integer> ports = FreePorts.find(MEMBERS);
    Path configuration = home.resolve("member.conf");
    Processes.write(
        configuration,
        String.join(
            "\n",
            "synod.lease.replicas = [\"" + replicas.addresses().replace(",", "\", \"") + "\"]",
            "synod.lease.heartbeat-timeout = 3s",
            "synod.lease.heartbeat-interval = 1s",
            "akka.remote.artery.canonical.hostname = 127.0.0.1",
            "akka.remote.artery.advanced.test-mode = on",
            "akka.cluster.seed-nodes = [\"akka://application@127.0.0.1:" + ports.get(0) + "\"]",
            "akka.cluster.split-brain-resolver.stable-after = 5s"));
    members = ports.stream().map(port -> start(home, configuration, port, storage)).toList();
    awaitLine("members " + MEMBERS, members);
  }

  private static Member start(Path home, Path configuration, int port, WatchedStorage storage) {
    String name = Integer.toString(port);
    return new Member(
        port,
        Program.start(
            MemberProcess.class,
            home.resolve(name + ".out"),
            configuration.toString(),
            name,
            storage.address().toString()));
  }
}
