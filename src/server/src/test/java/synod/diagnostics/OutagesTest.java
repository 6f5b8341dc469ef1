package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;

/** An outage has two lines in the log: after one second, and at its end. */
class OutagesTest {
  private static final int CHECK_MS = 100;

  private final List<String> log = new ArrayList<>();
  private final Set<Integer> answering = new TreeSet<>(Set.of(2, 3, 4, 5));
  private final Set<Integer> busy = new TreeSet<>();
  private long now;
  private long syncStartedAt = -1;

  private final Outages outages =
      new Outages(
          ids(2, 3, 4, 5),
          Members.of(ids(1, 2, 3, 4, 5)),
          Duration.ofSeconds(1),
          now,
          (begins, text) -> log.add((begins ? "! " : "") + text));

  private static List<ReplicaId> ids(int... numbers) {
    return IntStream.of(numbers).mapToObj(ReplicaId::new).toList();
  }

  private void pass(int ms) {
    for (long end = now + ms; now < end; ) {
      now += CHECK_MS;
      check();
    }
  }

  private void check() {
    outages.excuse(
        new BusyReplicas() {
          @Override
          public boolean isInGracePeriod(ReplicaId peer) {
            return busy.contains(peer.number());
          }

          @Override
          public boolean isAnyInGracePeriod() {
            return !busy.isEmpty();
          }
        });
    outages.check(
        now,
        replica -> answering.contains(replica.number()),
        syncStartedAt < 0 ? 0 : now - syncStartedAt);
  }

  private void assertLogged(String... lines) {
    assertEquals(List.of(lines), log);
    log.clear();
  }

  @Test
  void membersThatOnlyLearnMakeNoQuorum() {
    outages.follow(ids(2, 3, 4, 5), Members.of(ids(1, 2, 3)), now);
    pass(20_000);

    answering.removeAll(Set.of(2, 3));
    pass(2000);

    assertLogged(
        "! replicas 2 and 3 do not answer: only 1 of 3 in reach, which is no quorum: nothing is"
            + " chosen here");
  }

  @Test
  void reportsAnUnreachableReplicaOnce() {
    pass(20_000);
    answering.remove(4);
    pass(900);
    assertLogged();

    pass(11_100);
    assertLogged("! replica 4 does not answer");

    answering.add(4);
    pass(5000);
    assertLogged("replica 4 answers again after 12 s");
  }

  @Test
  void reportsThatThereIsNoQuorum() {
    pass(20_000);
    answering.removeAll(Set.of(2, 3, 5));
    pass(60_000);

    assertLogged(
        "! replicas 2, 3 and 5 do not answer: only 2 of 5 in reach, which is no quorum: nothing is"
            + " chosen here");

    answering.addAll(Set.of(2, 3, 5));
    pass(5000);
    assertLogged("replicas 2, 3 and 5 answer again after 60 s");
  }

  @Test
  void ignoresReplicasThatStartLater() {
    answering.clear();
    pass(4000);
    answering.addAll(Set.of(2, 3, 4));
    pass(4000);

    assertLogged("! replica 5 does not answer");
  }

  @Test
  void reportsAFlappingLinkOnce() {
    pass(20_000);
    for (int i = 0; i < 10; i++) {
      answering.remove(4);
      pass(3000);
      answering.add(4);
      pass(1000);
    }

    assertLogged("! replica 4 does not answer", "replica 4 answers again after 3 s");
  }

  @Test
  void reportsOnlyThePauseOfThisProcess() {
    pass(20_000);
    now += 30_000;
    answering.clear();
    check();
    pass(500);
    answering.addAll(Set.of(2, 3, 4, 5));
    pass(5000);

    assertLogged(
        "! this replica did not run for 30 s: its process was paused, or its machine was busy or"
            + " asleep");
  }

  @Test
  void namesALongSlotAsTheCauseOfItsOwnGapAlone() {
    outages.appliesLongSlot();
    now += 4000;
    check();
    now += 30_000;
    check();

    assertLogged(
        "! this replica answered nothing for 4 s while it applied a long command or script",
        "! this replica did not run for 30 s: its process was paused, or its machine was busy or"
            + " asleep");
  }

  @Test
  void aPeerThatAppliesALongSlotIsMissedOnlyWhenItsExcuseHasEnded() {
    pass(20_000);
    answering.remove(4);
    busy.add(4);
    pass(10_000);
    assertLogged();

    busy.clear();
    pass(1500);
    assertLogged("! replica 4 does not answer");
  }

  @Test
  void reportsShortPausesOnce() {
    for (int i = 0; i < 10; i++) {
      now += 4000;
      check();
    }

    assertLogged(
        "! this replica did not run for 4 s: its process was paused, or its machine was busy or"
            + " asleep");
  }

  @Test
  void reportsAHungDiskOnce() {
    pass(20_000);
    syncStartedAt = now;
    pass(12_000);
    assertLogged("! the disk has not answered for 1 s");

    syncStartedAt = now;
    pass(100);
    syncStartedAt = -1;
    pass(5000);
    assertLogged("the disk answers again after 12 s");
  }

  @Test
  void reportsARepeatedlySlowDiskOnce() {
    pass(20_000);
    for (int i = 0; i < 10; i++) {
      syncStartedAt = now;
      pass(2000);
    }

    assertLogged("! the disk has not answered for 1 s", "the disk answers again after 2 s");
  }

  @Test
  void roundsDurations() {
    assertEquals("1 s", Outages.duration(300));
    assertEquals("119 s", Outages.duration(119_400));
    assertEquals("2 min", Outages.duration(121_000));
    assertEquals("3 h 5 min", Outages.duration(3 * 3_600_000 + 5 * 60_000));
  }
}
