package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static synod.fixtures.Waits.awaitUntil;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/** A client's session on five replicas, some of which end or are cut off. */
@Tag("full")
class SessionsOnFiveTest {
  private static final Answer ONE = Answers.integer(1);
  private static final Command ADD = Command.Call.of("incr", "n");

  @Test
  void aCommandThatIsRepeatedThroughAnotherReplicaIsDoneOnce() {
    try (TestCluster cluster = TestCluster.ofFive()) {
      int leader = cluster.awaitSettled();
      long session = open(cluster, leader);
      assertEquals(new Outcome.Done(ONE), TestCluster.await(once(cluster, leader, session, 1)));

      cluster.kill(leader);
      int next = cluster.awaitLeader();
      int other = cluster.alive().stream().filter(id -> id != next).findFirst().orElseThrow();

      assertEquals(new Outcome.Done(ONE), TestCluster.await(once(cluster, other, session, 1)));
      assertEquals(
          done(new SessionAnswer.Applied(ONE)), TestCluster.await(fate(cluster, next, session, 1)));
      assertEquals(Optional.of("1"), cluster.get(next, "n"));
      assertEquals(
          new Outcome.Done(Answers.integer(2)),
          TestCluster.await(once(cluster, other, session, 2)));

      cluster.start(leader);
      cluster.awaitSettled();
      assertEquals(new Outcome.Done(ONE), TestCluster.await(once(cluster, leader, session, 1)));
      assertEquals(Optional.of("2"), cluster.get(leader, "n"));
      cluster.awaitEqualStores();
    }
  }

  /** The command waits in a replica that is cut off, while the client asks another replica. */
  @Test
  void aCommandReportedAsNotDoneIsNotDoneWhenItArrivesLate() {
    try (TestCluster cluster = TestCluster.ofFive()) {
      int leader = cluster.awaitSettled();
      int lonely = leader % 5 + 1;
      List<Integer> others = cluster.alive().stream().filter(id -> id != lonely).toList();
      long session = open(cluster, lonely);

      cluster.split(List.of(lonely), others);
      CompletableFuture<Outcome> delayed = once(cluster, lonely, session, 1);
      Outcome asked = TestCluster.await(fate(cluster, leader, session, 1));
      assertEquals(done(refusal(SessionAnswer.Reason.SEALED)), asked);
      assertFalse(delayed.isDone());
      cluster.heal();

      assertEquals(done(refusal(SessionAnswer.Reason.SEALED)), TestCluster.await(delayed));
      assertEquals(Optional.empty(), cluster.get(lonely, "n"));
      cluster.awaitEqualStores();
    }
  }

  /** The leader is cut off with the command. All replicas must give the same answer. */
  @Test
  void everyReplicaGivesTheSameAnswerAboutAnUnknownCommand() {
    try (TestCluster cluster = TestCluster.ofFive("gateway.command-timeout = 2 s")) {
      int lonely = cluster.awaitSettled();
      List<Integer> others = cluster.alive().stream().filter(id -> id != lonely).toList();
      cluster.put(lonely, "k", "v");

      cluster.split(List.of(lonely), others);
      CompletableFuture<Outcome> added = new CompletableFuture<>();
      cluster.replica(lonely).write(ADD, added::complete);
      Outcome.Unknown unknown =
          assertInstanceOf(Outcome.Unknown.class, TestCluster.await(added), "the leader is alone");
      cluster.put(cluster.awaitLeader(others), "k", "w");
      cluster.heal();

      Outcome first = asked(cluster, lonely, unknown);
      boolean done = cluster.get(lonely, "n").isPresent();
      SessionAnswer was = new SessionAnswer.Applied(ONE);
      assertEquals(done(done ? was : refusal(SessionAnswer.Reason.SEALED)), first);
      for (int id : cluster.alive()) {
        assertEquals(first, asked(cluster, id, unknown), "through replica " + id);
      }
      assertEquals(done, cluster.get(lonely, "n").isPresent());
    }
  }

  /** Repeats the question until the replica knows the answer. */
  private static Outcome asked(TestCluster cluster, int through, Outcome.Unknown unknown) {
    List<Outcome> told = new ArrayList<>();
    awaitUntil(
        "an outcome through replica " + through,
        () -> {
          told.add(TestCluster.await(fate(cluster, through, unknown.session(), unknown.number())));
          Outcome last = told.getLast();
          return !(last instanceof Outcome.Unknown)
              && !last.equals(done(refusal(SessionAnswer.Reason.TOO_EARLY)));
        });
    return told.getLast();
  }

  private static long open(TestCluster cluster, int through) {
    SessionRequest open = new SessionRequest.Open(cluster.replica(through).sessionLimits());
    Outcome outcome = TestCluster.await(ask(cluster, through, open));
    if (outcome instanceof Outcome.Done done
        && done.answer() instanceof SessionAnswer.Alive alive) {
      return alive.session();
    }
    throw new AssertionError(outcome);
  }

  private static CompletableFuture<Outcome> once(
      TestCluster cluster, int through, long session, long number) {
    Command.Numbered add = new Command.Numbered(new CommandId(session, number, 0), ADD);
    return ask(cluster, through, new SessionRequest.Execute(add));
  }

  private static CompletableFuture<Outcome> fate(
      TestCluster cluster, int through, long session, long number) {
    return ask(cluster, through, new SessionRequest.GetOutcome(session, number));
  }

  private static CompletableFuture<Outcome> ask(
      TestCluster cluster, int through, SessionRequest request) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    cluster.replica(through).write(request, outcome::complete);
    return outcome;
  }

  private static Outcome done(SessionAnswer answer) {
    return new Outcome.Done(answer);
  }

  private static SessionAnswer refusal(SessionAnswer.Reason reason) {
    return new SessionAnswer.Refusal(reason);
  }
}
