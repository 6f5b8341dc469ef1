package synod.replica;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static synod.fixtures.Waits.awaitUntil;
import static synod.fixtures.Waits.holdsWithin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * The leader of five replicas is cut off. While the others hold an election, a role crashes or the
 * token is lost. They elect a leader nevertheless, and no client loses a write.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrashInAnElectionTest {
  /** Twice the suspect timeout. */
  private static final Duration SETTLED = Duration.ofMillis(400);

  private final Faults faults = new Faults();
  private final TestCluster cluster =
      TestCluster.ofFive(
          """
          supervision.restarts = 1000
          liveness {
            tick = 25 ms, heartbeat = 200 ms, keep-alive = 60 ms, suspect = 200 ms, leader-timeout = 400 ms
          }
          ring { hop-timeout = 100 ms, ping-interval = 60 ms, takeover-time = 200 ms }
          gateway { retry = 100 ms, command-timeout = 60 s }
          proposer.retransmit = 100 ms
          """,
          faults);
  private int old;
  private List<Integer> others = List.of();

  @BeforeEach
  void lead() {
    old = settledLeader();
    others = cluster.alive().stream().filter(id -> id != old).toList();
  }

  /** A leader that no earlier election is about to replace. */
  private int settledLeader() {
    int leader = cluster.awaitSettled();
    boolean changed = holdsWithin(SETTLED, () -> cluster.awaitLeader() != leader);
    return changed ? settledLeader() : leader;
  }

  @AfterEach
  void heal() {
    faults.disarm();
    cluster.heal();
    cluster.awaitSettled();
    cluster.awaitEqualStores();
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  /** The replica on which a role crashes. */
  private enum Part {
    /** When it sends its token to the first successor. */
    INITIATOR,
    /** When it is announced. */
    WINNER,
    /** Neither the winner nor the initiator, when the winner is announced. */
    BYSTANDER
  }

  static Stream<Arguments> partsAndRoles() {
    return Stream.of(Part.values())
        .flatMap(part -> Stream.of(RoleName.values()).map(role -> Arguments.of(part, role)));
  }

  @ParameterizedTest
  @MethodSource("partsAndRoles")
  void anElectionSucceedsThoughARoleCrashes(Part part, RoleName role) {
    CountingClients clients =
        CountingClients.start(cluster, others, "election " + part + " " + role);
    CompletableFuture<Integer> crashed = new CompletableFuture<>();
    faults.lose(envelope -> {
      replica(part, envelope)
          .filter(crashed::complete)
          .ifPresent(id -> cluster.replica(id).crash(role));
      return false;
    });

    cluster.split(List.of(old), others);

    TestCluster.await(crashed);
    cluster.awaitLeader(others);
    clients.awaitProgress(5);
    clients.end();
  }

  private Optional<Integer> replica(Part part, Envelope<?> envelope) {
    if (part == Part.INITIATOR) {
      return envelope.message() instanceof Message.Token token && token.path().size() == 1
          ? Optional.of(token.initiator().number())
          : Optional.empty();
    }
    if (envelope.message() instanceof Message.Coordinator announced) {
      int winner = announced.winner().number();
      return part == Part.WINNER
          ? Optional.of(winner)
          : others.stream()
              .filter(id -> id != winner && id != announced.initiator().number())
              .findFirst();
    }
    return Optional.empty();
  }

  // ---------------------------------------------------------------- the token is lost

  @Test
  void aNewTokenStartsWhenTheReplicaThatHoldsItEnds() {
    TokenLoss loss = cutOffTheLeaderAndLoseAToken(id -> {});
    int holder = TestCluster.await(loss.holder);
    cluster.kill(holder);

    List<Integer> left = others.stream().filter(id -> id != holder).toList();
    cluster.put(cluster.awaitLeader(left), "after the holder", "died");
    assertNotEquals(loss.token, TestCluster.await(loss.announced));
    cluster.start(holder);
  }

  @Test
  void aNewTokenStartsWhenTheElectorThatHoldsItCrashes() {
    TokenLoss loss =
        cutOffTheLeaderAndLoseAToken(id -> cluster.replica(id).crash(RoleName.ELECTOR));

    cluster.put(cluster.awaitLeader(others), "after the elector", "crashed");
    assertNotEquals(loss.token, TestCluster.await(loss.announced));
  }

  /** The test starts the election, so there is usually no other token. */
  @Test
  void theTokenSkipsAnElectorThatCrashesBeforeItsAcknowledgement() {
    awaitUntil(
        "the same token names the winner",
        () -> {
          TokenLoss loss = new TokenLoss(false, id -> cluster.replica(id).crash(RoleName.ELECTOR));
          faults.lose(loss);
          cluster.replica(others.get(0)).elect();
          return holdsWithin(Duration.ofSeconds(5), loss.announced::isDone)
              && loss.announced.join().equals(loss.token);
        });
  }

  /**
   * On a busy machine, another replica can take over just before the cut. The others then have a
   * leader and need no token, so the cut is repeated.
   */
  private TokenLoss cutOffTheLeaderAndLoseAToken(IntConsumer then) {
    for (int attempt = 0; attempt < 3; attempt++) {
      TokenLoss loss = new TokenLoss(true, then);
      faults.lose(loss);
      cluster.split(List.of(old), others);
      if (holdsWithin(Duration.ofSeconds(10), loss.holder::isDone)) {
        return loss;
      }
      cluster.awaitLeader(others);
      heal();
      lead();
    }
    throw new AssertionError("no token starts although the leader is cut off");
  }

  private record Id(long round, ReplicaId initiator) {}

  /** Loses a token at the first replica after its initiator. */
  private static final class TokenLoss implements Predicate<Envelope<?>> {
    private final CompletableFuture<Integer> holder = new CompletableFuture<>();
    private final CompletableFuture<Id> announced = new CompletableFuture<>();
    private final boolean acknowledged;
    private final IntConsumer then;
    private volatile Id token = new Id(0, new ReplicaId(1));

    /**
     * {@code acknowledged} is whether the sender gets the acknowledgement. Another token may then
     * elect a winner before this one is lost.
     */
    TokenLoss(boolean acknowledged, IntConsumer then) {
      this.acknowledged = acknowledged;
      this.then = then;
    }

    @Override
    public boolean test(Envelope<?> envelope) {
      ReplicaId from = envelope.from();
      if (envelope.message() instanceof Message.Token sent) {
        return !from.equals(sent.initiator())
            && isLost(from, new Id(sent.round(), sent.initiator()));
      }
      if (envelope.message() instanceof Message.Coordinator closed
          && (acknowledged || holder.isDone())) {
        announced.complete(new Id(closed.round(), closed.initiator()));
      }
      return !acknowledged
          && envelope.message() instanceof Message.TokenAck ack
          && !from.equals(ack.initiator())
          && isLost(from, new Id(ack.round(), ack.initiator()));
    }

    private synchronized boolean isLost(ReplicaId from, Id id) {
      if (!holder.isDone()) {
        token = id;
        holder.complete(from.number());
        then.accept(from.number());
      }
      // If the acknowledgement is late, the initiator hands a copy to the next replica.
      return id.equals(token) && (acknowledged || holder.join() == from.number());
    }
  }
}
