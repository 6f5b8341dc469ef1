package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.log.Answer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Outcome;

/**
 * A load that detects lost, refused and duplicated writes, and stale reads. Each client repeatedly
 * adds 1 to its own counter and reads it. The n-th addition and the read after it must return n.
 */
final class CountingClients {
  private static final int CLIENTS = 3;

  private final TestCluster cluster;
  private final List<Integer> through;
  private final AtomicBoolean ending = new AtomicBoolean();
  private final List<Client> clients;

  private CountingClients(TestCluster cluster, Collection<Integer> through, String name) {
    this.cluster = cluster;
    this.through = List.copyOf(through);
    this.clients =
        through.stream()
            .flatMap(id ->
                IntStream.range(0, CLIENTS)
                    .mapToObj(i -> new Client(id, name + " " + id + "." + i)))
            .toList();
  }

  /** Starts some clients for each of these replicas. The name must be unique. */
  static CountingClients start(TestCluster cluster, Collection<Integer> through, String name) {
    CountingClients started = new CountingClients(cluster, through, name);
    started.clients.forEach(Client::add);
    return started;
  }

  /** Waits until each client has received this many more answers. */
  void awaitProgress(int answers) {
    List<Long> before = clients.stream().map(client -> client.count).toList();
    awaitUntil(
        answers + " more answers for each of " + this,
        () ->
            IntStream.range(0, clients.size())
                .allMatch(i -> clients.get(i).hasReached(before.get(i) + answers)));
  }

  /** Waits for the last answers, and checks each counter through another replica. */
  void end() {
    ending.set(true);
    for (Client client : clients) {
      TestCluster.await(client.ended);
      int other = through.get((through.indexOf(client.through) + 1) % through.size());
      assertEquals(
          Optional.of(String.valueOf(client.count)), cluster.get(other, client.counter.utf8()));
    }
  }

  @Override
  public String toString() {
    return String.valueOf(
        clients.stream().map(client -> client.counter.utf8() + "=" + client.count).toList());
  }

  private final class Client {
    private final int through;
    private final Bytes counter;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private volatile long count;

    Client(int through, String counter) {
      this.through = through;
      this.counter = Bytes.utf8(counter);
    }

    boolean hasReached(long to) {
      if (ended.isCompletedExceptionally()) {
        TestCluster.await(ended);
      }
      return count >= to;
    }

    void add() {
      if (ending.get()) {
        ended.complete(null);
      } else {
        cluster.replica(through).write(Command.Call.of("incr", counter.utf8()), this::added);
      }
    }

    private void added(Outcome outcome) {
      long next = count + 1;
      if (is(Answers.integer(next), outcome)) {
        count = next;
        TestCluster.read(cluster.replica(through), counter.utf8(), this::read);
      }
    }

    private void read(Outcome outcome) {
      if (is(new Answer.Replied(Reply.text(String.valueOf(count))), outcome)) {
        add();
      }
    }

    private boolean is(Answer expected, Outcome outcome) {
      boolean right = outcome.equals(new Outcome.Done(expected));
      if (!right) {
        ended.completeExceptionally(
            new AssertionError(
                counter.utf8()
                    + ": after "
                    + count
                    + " the answer is "
                    + outcome
                    + ", not "
                    + expected));
      }
      return right;
    }
  }
}
