package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.client.core.Replies.Failure;
import synod.client.core.Replies.Push;

/** Replicas that a simulated cluster lacks: of another cluster, or slow with each reply. */
final class OtherStoresTest implements Environment, Connection {
  private final List<String> sent = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Object> events = new ArrayList<>();
  private final ClientCore core =
      new ClientCore(
          new ClientCore.Settings(List.of("a:1"), 0, 30 * Timers.SECOND, 5 * Timers.SECOND), this);
  private Listener replica;
  private String address;
  private long now;

  @Override
  public Connection connect(String to, Listener listener) {
    address = to;
    replica = listener;
    return this;
  }

  @Override
  public RandomGenerator random() {
    return () -> 0;
  }

  @Override
  public Origin origin() {
    return new Origin("1@host", "0");
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }

  @Override
  public void send(List<byte[]> words, boolean isAlone) {
    sent.add(String.join(" ", words.stream().map(Replies::text).toList()));
  }

  @Override
  public void close() {}

  private void step(Runnable event) {
    core.step(new Moment(now, now, 0), any -> event.run());
  }

  private void answer(Object reply) {
    step(() -> replica.received(reply));
  }

  private void confirmWatch(long version) {
    answer(new Push(List.of("watch".getBytes(UTF_8), "k".getBytes(UTF_8), version)));
  }

  /** Answers the greeting of the next connection. */
  private void admit(String clusterId) {
    now += 100 * Timers.MILLISECOND;
    step(() -> {});
    step(replica::opened);
    sent.clear();
    answer(List.of());
    answer(new Failure("NOPERM no name of a library"));
    answer(new Failure("NOPERM no version"));
    List<byte[]> members = Request.words("epoch", 0, "self", 1, "cluster_id", clusterId);
    members.addAll(Request.words("member.1", "host=a client=1", "member.2", "host=b client=2"));
    answer(members);
  }

  private void fail(Fault fault) {
    step(() -> replica.failed(fault, "it is gone"));
  }

  private void submit(Object... words) {
    step(() -> core.submit(Request.command(Request.words(words), events::add)));
  }

  @Test
  void aStoreThatHasLostItsDataIsAGapAndEndsTheSession() {
    admit("first");
    step(() -> core.watch(Subscription.Target.ofKey("k", 900), events::add));
    confirmWatch(900);
    submit("INCR", "n");
    answer(1L);

    fail(Fault.BROKEN);
    admit("second");
    admit("second");
    confirmWatch(5);
    submit("INCR", "n");

    assertEquals(List.of("SYNOD WATCH k", "SYNOD SESSION OPEN"), sent);
    assertEquals(
        List.of(new Outcome.Unknown("the session has ended"), new WatchEvent.Lost(5)), events);
  }

  @Test
  void sendsNothingToAnotherClusterAtTheAddressOfAMember() {
    admit("ours");
    fail(Fault.SILENT);
    submit("INCR", "n");

    admit("theirs");
    assertEquals("b:2", address);
    assertEquals(List.of(), sent);

    admit("ours");
    assertEquals(List.of("SYNOD SESSION OPEN"), sent);
  }

  /** For six seconds, each attempt gets the error. The reset of every second one overtakes it. */
  private void waitForALockWhileRefused(String error) {
    LockTerms lock = new LockTerms("k", "", 3 * Timers.SECOND, Timers.SECOND, 0);
    step(() -> core.locks().acquire(lock, new Grants()));
    for (int i = 0; i < 3; i++) {
      step(replica::opened);
      answer(new Failure(error));
      pass(1_000);
      fail(Fault.BROKEN);
      pass(1_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ERR this port speaks TLS", "NOAUTH log in first"})
  void aMissingSettingIsLoggedOnceAndEndsAWait(String error) {
    waitForALockWhileRefused(error);

    assertEquals(List.of("The client cannot use the replica a:1: " + error), warnings);
    String reason = "no replica can be reached within 5000 ms; a:1: " + error;
    assertEquals(List.of(new Outcome.NotDone(reason, true)), events);
  }

  @Test
  void aFullReplicaEndsNoWait() {
    waitForALockWhileRefused("ERR max number of clients reached");

    assertEquals(List.of(), events);
  }

  /** Returns the first connection. Afterwards, {@link #replica} is that of the renewals. */
  private Listener holdLock() {
    admit("ours");
    Listener first = replica;
    LockTerms lock = new LockTerms("k", "", 3 * Timers.SECOND, Timers.SECOND, 0);
    step(() -> core.locks().acquire(lock, new Grants()));
    answer(1L);
    answer(80L);
    assertNotSame(first, replica);
    return first;
  }

  private void pass(long ms) {
    now += ms * Timers.MILLISECOND;
    step(() -> {});
  }

  private long renewals() {
    return sent.stream().filter(request -> request.startsWith("SYNOD RENEW")).count();
  }

  @Test
  void aLockIsRenewedWhileARequestOfTheApplicationHasNoReply() {
    holdLock();
    admit("ours");
    Listener second = replica;
    submit("EVAL", "slow", 0);

    for (int i = 0; i < 4; i++) {
      pass(1_000);
      answer(List.of()); // the heartbeat
      answer(80L);
    }

    assertEquals(4, renewals());
    assertEquals(1, core.locks().held.size());
    assertSame(second, replica, "no connection was replaced");
  }

  @Test
  void renewalsUseTheFirstConnectionIfTheReplicaRefusesASecondOne() {
    Listener first = holdLock();
    fail(Fault.REJECTED);

    pass(1_000);
    pass(50);
    step(() -> first.received(List.of())); // the heartbeat
    step(() -> first.received(80L));
    pass(2_200);

    assertEquals(1, core.locks().held.size());
  }

  /** The repeat may never arrive, so the reply to the first copy says nothing about its time. */
  @Test
  void aRenewalThatMovesCountsFromTheCopyThatIsAnswered() {
    Listener first = holdLock();
    Ownership lock = core.locks().held.iterator().next();
    fail(Fault.BROKEN);
    pass(1_000);
    long sentAt = now;
    admit("ours");
    assertEquals(1, renewals(), "the second connection repeats it");

    step(() -> first.received(List.of())); // the heartbeat
    step(() -> first.received(80L));

    assertEquals(3 * Timers.SECOND, lock.remainingAt(new Moment(sentAt, sentAt, 0)));
  }

  @Test
  void theConnectionForRenewalsNeverAdoptsAnotherCluster() {
    holdLock();
    for (long delayMs : List.of(50L, 50L, 1_000L)) {
      Listener attempt = replica;
      admit("theirs");
      pass(delayMs);
      assertNotSame(attempt, replica);
    }
  }

  private final class Grants implements Claim.Listener {
    @Override
    public void ended(Optional<Ownership> lock) {
      events.add(lock.orElseThrow().token());
    }

    @Override
    public void failed(Outcome outcome) {
      events.add(outcome);
    }
  }
}
