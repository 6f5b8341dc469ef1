package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * For each gate of the flow control, a load that does harm without it. The planted bugs in {@code
 * bugs/gates} lift one gate each, and name their test. Ordinary seeds catch those of the others.
 */
public final class GatesTest extends SimulatedFixture {
  private static final String MEGABYTE = "x".repeat(1_000_000);

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  private List<TestClient> connect(int clients) {
    return Stream.generate(this::connect).limit(clients).toList();
  }

  /** The requests of these steps all arrive before the replica sees the first. */
  private void atOnce(Runnable steps) {
    machine.pause(200_000);
    steps.run();
    machine.pause(0);
  }

  /** The bytes of all commands that the log gets from now on. */
  private LongSupplier watchTheLog() {
    long[] bytes = {0};
    world.addObserver(
        new Observer() {
          @Override
          public void applied(
              SimulatedReplica at, long slot, Batch batch, List<CommandResult> all) {
            bytes[0] += at == machine ? batch.commands().size() : 0;
          }
        });
    return () -> bytes[0];
  }

  // ---------------------------------------------------------------- at the connection

  /** A parsed request takes twenty times the memory of its bytes. */
  @Test
  public void aLongPipelineOfSmallWritesStaysWithinThePlan() {
    startAnew(withClientMemory(worldSettings().with(Knob.SYNC, 20_000), 2 * MIB));

    TestClient client = connect().send(frame("INCR", "a").repeat(8_000));

    IntStream.rangeClosed(1, 8_000).forEach(i -> assertEquals(":" + i, client.reply()));
  }

  @Test
  public void aWriteDoesNotWaitForAllLongScriptsOfAnotherClient() {
    String script = frame("EVAL", "for i = 1, 200000 do end return redis.call('incr', 'a')", "0");
    TestClient scripts = connect();
    TestClient other = connect();

    atOnce(() -> {
      scripts.send(script.repeat(8));
      other.call("INCRBY", "a", "0");
    });

    assertEquals(":1", other.reply(), "the scripts that came first");
  }

  @Test
  void theListOfClientsNamesTheGateAtWhichAClientWaits() {
    waiting("BLPOP", "jobs", "0").call("PING");
    ask("CLIENT", "PAUSE", "1000", "WRITE");
    connect().call("SET", "a", "1");

    List<String> gates =
        ask("CLIENT", "LIST").lines().map(line -> line.replaceAll(".* lib-ver= ?", "")).toList();

    assertEquals(List.of("waits-for=order", "waits-for=hold", ""), gates);
  }

  @Test
  public void largeReadsBeforeAWriteStayWithinThePlan() {
    startWithClientMemory(4 * MIB);
    TestClient client = connect();
    client.call("SET", "k", MEGABYTE).reply();

    client.send(frame("GET", "k").repeat(8) + frame("DEL", "k"));

    IntStream.range(0, 8).forEach(i -> assertEquals(MEGABYTE.length(), client.reply().length()));
    assertEquals(":1", client.reply());
  }

  // ---------------------------------------------------------------- at the replica

  /**
   * A slot gives out only a few such entries, so all pops together take longer than the timeout.
   */
  @Test
  public void eachOfManyWorkersGetsItsLargeEntry() {
    startAnew(worldSettings().with(Knob.SYNC, 40_000).with(Knob.TIMEOUT, 800));
    ask("EVAL", "for i = 1, 400 do redis.call('xgroup', 'create', 's', i, 0, 'mkstream') end", "0");
    List<TestClient> workers = connect(400);
    for (int i = 0; i < workers.size(); i++) {
      workers.get(i).send("XREADGROUP GROUP " + (i + 1) + " c BLOCK 0 STREAMS s >\r\n");
      pass(i % 50 == 49 ? 200 : 0);
    }

    ask("XADD", "s", "1", "f", "x".repeat(400_000));

    workers.forEach(TestClient::readInBackground);
    workers.forEach(worker -> assertTrue(worker.reply().startsWith("[[s, [[1-0, [f, xxx")));
  }

  /** Each would be synced by all replicas, only to be refused. */
  @Test
  public void largeWritesToAFullStoreDoNotFloodTheLog() {
    TestClient client = connect();
    client.ask("SETRANGE full 2000000 x");
    assertEquals("+OK", client.ask("CONFIG SET maxmemory 1mb"));
    LongSupplier logged = watchTheLog();

    for (int i = 0; i < 30; i++) {
      assertTrue(client.call("SET", "k", MEGABYTE).reply().startsWith("-OOM"));
    }

    assertTrue(logged.getAsLong() < 12 * MIB, logged.getAsLong() + " bytes");
  }

  /** The disk needs four seconds for all large writes, and a tenth of a second for one. */
  @Test
  public void aSmallWriteDoesNotWaitBehindTheBacklogOfASlowDisk() {
    List<TestClient> writers = fillASlowDisk();
    LongSupplier logged = watchTheLog();

    assertEquals("+OK", connect().ask("SET k small"));

    assertTrue(logged.getAsLong() < 500_000, logged.getAsLong() + " bytes");
    writers.forEach(writer -> assertEquals("+OK", writer.reply()));
  }

  @Test
  void theListOfClientsNamesTheWritersThatWaitForASlowDisk() {
    List<TestClient> writers = fillASlowDisk();

    long waiting =
        ask("CLIENT", "LIST").lines().filter(line -> line.endsWith("waits-for=throughput")).count();

    assertTrue(waiting > writers.size() / 2, waiting + " clients");
  }

  /** No timeout runs while a write waits at its connection. */
  @Test
  void aBacklogThatTakesLongerThanTheTimeoutIsWritten() {
    startAnew(worldSettings().with(Knob.DISK_RATE, 1_000).with(Knob.TIMEOUT, 1_000));

    writeLargeValues().forEach(writer -> assertEquals("+OK", writer.reply()));
  }

  private List<TestClient> fillASlowDisk() {
    startAnew(worldSettings().with(Knob.DISK_RATE, 1_000));
    return writeLargeValues();
  }

  private List<TestClient> writeLargeValues() {
    List<TestClient> writers = connect(40);
    atOnce(() -> writers.forEach(writer -> writer.call("SET", "large", "x".repeat(100_000))));
    pass(50);
    return writers;
  }

  // ---------------------------------------------------------------- at the gateway

  /** No account counts the command of a client that has gone. */
  @Test
  public void theWritesOfClientsThatLeaveDoNotPileUp() {
    startAnew(worldSettings().with(Knob.PENDING_BYTES, 4 * MIB));

    long kept = bytesKeptOf(12, MEGABYTE, TestClient::reset);

    assertTrue(kept < 6 * MIB, kept + " bytes");
  }

  @Test
  public void norDoTheirLargeWrites() {
    startAnew(worldSettings().with(Knob.HEAP, 64));

    assertTrue(bytesKeptOf(8, MEGABYTE.repeat(3), TestClient::reset) < 10 * MIB);
  }

  /**
   * After a reset, a client keeps its account until its requests have run. A kill ends it at once.
   */
  @Test
  public void norDoTheLargeWritesOfKilledClients() {
    startAnew(worldSettings().with(Knob.HEAP, 64));
    TestClient operator = connect();
    Consumer<TestClient> kill =
        client -> assertEquals(":1", operator.ask("CLIENT KILL TYPE normal"));
    operator.ask("CLIENT KILL TYPE normal");

    assertTrue(bytesKeptOf(8, MEGABYTE.repeat(3), kill) < 10 * MIB);
  }

  /**
   * So many clients write and leave while the disk hangs. Returns what the log gets afterwards. A
   * write times out first, since until then the others would wait at their connections.
   */
  private long bytesKeptOf(int clients, String value, Consumer<TestClient> leave) {
    LongSupplier logged = watchTheLog();
    machine.hang();
    TestClient first = connect();
    assertTrue(first.ask("SET k first").startsWith("-"));
    first.reset();
    for (int i = 0; i < clients; i++) {
      leave.accept(connect().call("SET", "k", value));
    }
    world.calm();
    pass(5_000);
    assertTrue(logged.getAsLong() > value.length(), "the first writes take effect");
    return logged.getAsLong();
  }

  /** The clients have had only small answers so far, and take these a second later. */
  @Test
  public void unexpectedlyLargeAnswersAreNotLost() {
    startWithClientMemory(32 * MIB);
    ask("SET", "k", MEGABYTE);
    List<TestClient> clients = connect(50);
    clients.forEach(client -> client.ask("LPOP none"));

    atOnce(() -> {
      for (int i = 0; i < clients.size(); i++) {
        clients.get(i).call("EVAL", "return redis.call('get', 'k') --" + i, "0");
      }
    });
    pass(1_000);

    clients.forEach(TestClient::readInBackground);
    clients.forEach(client -> assertEquals(MEGABYTE.length(), client.reply().length()));
  }

  @Test
  public void aWriteDoesNotWaitForAllLargeWritesOfAnotherReplica() {
    startAnew(threeReplicas().with(Knob.SYNC, 20_000));
    TestClient other = connect(machine(3), Line.FAST);
    other.ask("SET k small");
    List<TestClient> writers = connect(16);
    LongSupplier logged = watchTheLog();
    atOnce(() -> writers.forEach(writer -> writer.call("SET", "large", MEGABYTE)));
    await("the first one is done", () -> logged.getAsLong() > 0);
    long before = logged.getAsLong();

    other.ask("SET k small");

    assertTrue(logged.getAsLong() - before < 7 * MIB, logged.getAsLong() - before + " bytes");
  }

  // ---------------------------------------------------------------- at the leader

  /** While no slot is chosen, each gateway sends all small writes that it has. */
  @Test
  public void aLeaderKeepsOnlySoManyCommandsForLaterSlots() {
    startAnew(threeReplicas().with(Knob.WAITING_BYTES, 20_000).with(Knob.WINDOW, 1));
    List<TestClient> writers = connect(60);
    TestClient atLeader = connect(machine(1), Line.FAST);
    LongSupplier logged = watchTheLog();
    machine(1).hang();
    machine(3).hang();
    writers.forEach(writer -> writer.call("SET", "k", "x".repeat(1_500)));

    machine.kill("it must not repeat its commands");
    machine = machine(1);
    world.calm();
    atLeader.ask("SET k small");

    assertTrue(
        logged.getAsLong() > 10_000 && logged.getAsLong() < 40_000, logged.getAsLong() + " bytes");
  }
}
