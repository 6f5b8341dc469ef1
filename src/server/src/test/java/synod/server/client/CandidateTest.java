package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import synod.client.Candidate;
import synod.client.HeldLock;
import synod.client.LeaderTask;
import synod.client.NotDoneException;
import synod.client.SynodClient;

final class CandidateTest extends ClientFixture {
  /** Its task reports whether it still leads at its end. */
  private Candidate candidate(SynodClient of, String name) {
    return of.election("e", HOUR)
        .whileLeading(
            name,
            leadership -> {
              try {
                events.add(name + " leads");
                new CountDownLatch(1).await();
              } finally {
                boolean leads = of.election("e", HOUR).leader().join().equals(Optional.of(name));
                events.add(name + (leads ? " stops as the leader" : " stops"));
              }
            });
  }

  @Test
  void stopsItsTaskAndThenResigns() throws InterruptedException {
    Candidate first = candidate(client, "a");
    expect("a leads");
    Candidate second = candidate(other, "b");
    assertTrue(first.isLeader());
    assertFalse(second.isLeader());

    first.close();

    expect("a stops as the leader", "b leads");
    assertFalse(first.isLeader());
  }

  @Test
  void resignsWhenItsClientIsClosed() throws InterruptedException {
    candidate(client, "a");
    expect("a leads");
    candidate(client, "b");

    client.close();
    candidate(other, "c");

    expect("a stops as the leader", "c leads");
    assertThrows(NotDoneException.class, () -> candidate(client, "d"));
  }

  @Test
  void isInterruptedAtALossAndCampaignsAgain() throws InterruptedException {
    candidate(client, "a");
    expect("a leads");

    takeAway("e");

    expect("a stops", "a leads");
  }

  @Test
  void campaignsAgainAfterItsTaskHasReturned() throws InterruptedException {
    client.election("e", HOUR).whileLeading("a", leadership -> events.add(leadership.token()));

    assertTrue((Long) events.take() < (Long) events.take());
  }

  @Test
  void aTaskCanCloseItsOwnCandidate() throws InterruptedException {
    CompletableFuture<Candidate> own = new CompletableFuture<>();
    LeaderTask task =
        leadership -> {
          own.join().close();
          events.add(leadership.isHeld());
        };
    own.complete(client.election("e", HOUR).whileLeading("a", task));

    expect(true);
    awaitUntil("it resigns", () -> !exists("e"));
  }

  @Test
  void aTaskThatClosesItsClientResignsWhenItHasReturned() throws InterruptedException {
    LeaderTask task =
        leadership -> {
          client.close();
          events.add(leadership.isHeld());
          gate.join();
        };
    client.election("e", HOUR).whileLeading("a", task);
    expect(true);
    Thread second = inThread(Executors.callable(client::close, "closed"));
    awaitUntil("a second close waits", () -> second.getState() == Thread.State.WAITING);

    gate.complete(true);

    expect("closed");
    awaitUntil("it resigns", () -> !exists("e"));
  }

  @Test
  void doesNotResignWhileItsTaskIgnoresTheInterrupt() throws InterruptedException {
    SynodClient closing =
        connect(settings().withTimeout(Duration.ofSeconds(1)).withReleaseOnClose(true));
    LeaderTask task =
        leadership -> {
          events.add(leadership);
          gate.join();
        };
    closing.election("e", HOUR).whileLeading("a", task);
    HeldLock leadership = (HeldLock) events.take();

    closing.close();

    assertFalse(leadership.isHeld());
    assertTrue(exists("e"));
  }

  @Test
  void aPlainLockOutlivesItsClientButCountsAsLost() throws InterruptedException {
    HeldLock held = client.lock("l", HOUR).acquire().join();
    held.onLost(() -> events.add("lost"));

    client.close();

    expect("lost");
    assertFalse(held.isHeld());
    assertTrue(exists("l"));
  }

  @Test
  void aSettingReleasesItAtCloseAfterItsOwnerHasBeenTold() throws InterruptedException {
    SynodClient closing = connect(settings().withReleaseOnClose(true));
    closing.lock("l", HOUR).acquire().join().onLost(() -> events.add(exists("l")));
    closing.fencedLock("of a thread", HOUR).lock();

    closing.close();

    expect(true);
    awaitUntil("it is released", () -> !exists("l"));
    assertTrue(exists("of a thread"));
  }
}
