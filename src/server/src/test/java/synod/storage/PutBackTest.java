package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.memory.MemoryJournal;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Envelope;
import synod.paxos.Incarnation;
import synod.paxos.Journal;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.AdmittedAcceptor;

/**
 * Puts back old copies of a data directory. Replica 3 of five has a real directory. The four others
 * remember the incarnations that they have met, and must recognise a copy.
 */
class PutBackTest {
  private static final ReplicaId SELF = Directories.OWNER.replica();
  private static final AdmittedAcceptor.Settings SETTINGS =
      new AdmittedAcceptor.Settings(
          IntStream.rangeClosed(1, 5).mapToObj(ReplicaId::new).toList(), Quorums.majority(5), 100);
  private static final long STEP = 1_000;

  private final Map<ReplicaId, Node> nodes = new TreeMap<>();
  private final TreeSet<Integer> unreachable = new TreeSet<>();
  private final Deque<Envelope<?>> network = new ArrayDeque<>();
  private Path path;
  private Path copy;
  private Optional<DataDirectory> open = Optional.empty();
  private long now;

  /** An acceptor with its outbox. */
  private record Node(AdmittedAcceptor acceptor, Outbox out) {}

  @BeforeEach
  void startTheOthers(@TempDir Path fresh) {
    path = fresh.resolve("data");
    copy = fresh.resolve("copy");
    for (int id : new int[] {1, 2, 4, 5}) {
      Incarnation incarnation = new Incarnation(id, 1);
      start(new ReplicaId(id), new MemoryJournal(incarnation, DiskStatus.of(Kind.VOTING)));
    }
  }

  @AfterEach
  void close() {
    open.ifPresent(DataDirectory::close);
  }

  private void start(ReplicaId id, Journal journal) {
    Outbox out = Outbox.writing(new Outbox.Owner(id, journal, network::add, event -> {}));
    Node node = new Node(new AdmittedAcceptor(journal, SETTINGS), out);
    node.acceptor().start(now, out);
    nodes.put(id, node);
  }

  /** Starts a process on the directory. No message is delivered yet. */
  private void start() {
    DataDirectory data = DataDirectory.open(path, Directories.OWNER);
    open = Optional.of(data);
    start(SELF, data.journal());
  }

  /** Delivers all messages, except to and from unreachable replicas, until there are none. */
  private void deliverAll() {
    for (int round = 0; round < 10; round++) {
      now += STEP;
      nodes.values().forEach(node -> node.acceptor().tick(now, node.out()));
      deliver();
    }
  }

  private void deliver() {
    nodes.values().forEach(node -> node.out().release());
    while (!network.isEmpty()) {
      Envelope<?> envelope = network.poll();
      Node to = nodes.get(envelope.to());
      boolean cut =
          unreachable.contains(envelope.to().number())
              || unreachable.contains(envelope.from().number());
      if (!cut && to != null && envelope.message() instanceof Message.ToAcceptor message) {
        to.acceptor().receive(new Envelope<>(envelope.from(), envelope.to(), message), to.out());
        to.out().release();
      }
    }
  }

  private void stop() {
    open.ifPresent(DataDirectory::close);
    open = Optional.empty();
    nodes.remove(SELF);
  }

  /** Runs a process that reaches all others, and ends it. */
  private Kind runAndStop() {
    start();
    deliverAll();
    Kind kind = open.orElseThrow().journal().diskStatus().kind();
    stop();
    return kind;
  }

  /** Starts a process that ends before it receives a message. */
  private void crash() {
    start();
    stop();
  }

  /** Runs a process whose messages reach two others, and which receives no answer. */
  private void runWithoutAnswers() {
    unreachable.add(1);
    unreachable.add(2);
    start();
    nodes.values().forEach(node -> node.out().release());
    nodes.remove(SELF);
    deliver();
    stop();
    unreachable.clear();
  }

  private void copy() {
    Directories.copy(path, copy);
  }

  private void putBack() {
    Directories.delete(path);
    Directories.copy(copy, path);
  }

  @Test
  void aDirectoryVotesAgainAfterEachStop() {
    for (int start = 0; start < 5; start++) {
      assertEquals(Kind.VOTING, runAndStop());
    }
  }

  @Test
  void recognisesAnOldCopy() {
    runAndStop();
    copy();
    assertEquals(Kind.VOTING, runAndStop());

    putBack();

    assertEquals(Kind.QUARANTINED, runAndStop());
    assertEquals(Kind.QUARANTINED, runAndStop());
  }

  @Test
  void recognisesAnOldCopyThatHasStartedMoreOften() {
    runAndStop();
    copy();
    assertEquals(Kind.VOTING, runAndStop());

    putBack();
    crash();
    crash();

    assertEquals(Kind.QUARANTINED, runAndStop());
  }

  @Test
  void recognisesACopyFromBeforeTheLastVote() {
    runAndStop();
    crash();
    copy();
    crash();
    assertEquals(Kind.VOTING, runAndStop());

    putBack();
    crash();

    assertEquals(Kind.QUARANTINED, runAndStop());
  }

  @Test
  void recognisesAnOldCopyOfANewDirectory() {
    crash();
    copy();
    assertEquals(Kind.VOTING, runAndStop());

    putBack();

    assertEquals(Kind.FRESH, runAndStop(), "it does not vote, and waits for slots");
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      Directories.apply(data, new Batch(1, 1, Bytes.EMPTY));
      data.journal().sync();
    }
    assertEquals(Kind.QUARANTINED, runAndStop());
  }

  /** The copy voted last, so the newer directory counts as the old one. */
  @Test
  void recognisesTheNewerDirectoryAfterTheCopyHasVoted() {
    runAndStop();
    copy();
    Path newer = Directories.copy(path, path.resolveSibling("newer"));
    putBack();
    assertEquals(Kind.VOTING, runAndStop());

    Directories.delete(path);
    Directories.copy(newer, path);

    assertEquals(Kind.QUARANTINED, runAndStop());
  }

  @Test
  void votesAfterCrashesBeforeItsFirstVote() {
    runAndStop();
    crash();
    runWithoutAnswers();
    crash();
    runWithoutAnswers();
    runWithoutAnswers();

    assertEquals(Kind.VOTING, runAndStop());
    assertEquals(Kind.VOTING, runAndStop());
  }

  @Test
  void isTrustedByAReplicaThatMissedSeveralIncarnations() {
    runAndStop();
    unreachable.add(1);
    runWithoutAnswers();
    for (int start = 0; start < 3; start++) {
      unreachable.add(1);
      assertEquals(Kind.VOTING, runAndStop());
    }
    unreachable.clear();

    assertEquals(Kind.VOTING, runAndStop());
  }
}
