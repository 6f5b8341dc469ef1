package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Envelope;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Disks of one of five replicas are copied, put back and wiped, in any order, while its processes
 * start and crash. Their messages are lost, duplicated and delayed, also over restarts. Each
 * incarnation that votes promises a ballot above all earlier ones.
 *
 * <p>A replica that has met an incarnation that has voted trusts no incarnation without its
 * promise, as long as no such incarnation has voted. One may vote in the end, if the replicas that
 * know better are out of reach for long enough.
 */
@Tag("slow")
class PutBackSeedsTest {
  private static final ReplicaId SELF = new ReplicaId(1);
  private static final AdmittedAcceptor.Settings FIVE =
      new AdmittedAcceptor.Settings(Probe.replicas(5), Quorums.majority(5), 100);
  private static final int SEEDS = 500;
  private static final int STEPS = 100;
  private static final int MAX_DISKS = 4;

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void aReplicaThatHasMetALaterIncarnationTrustsNoOldDisk() {
    for (int seed = 0; seed < SEEDS; seed++) {
      new History(seed, true).run();
    }

    for (String what : List.of("put back", "distrusted", "trusted", "voted")) {
      assertTrue(counts.getOrDefault(what, 0) > SEEDS / 100, counts::toString);
    }
  }

  @Test
  void aDiskWithoutCopiesIsNeverDistrusted() {
    for (int seed = 0; seed < SEEDS; seed++) {
      new History(seed, false).run();
    }

    assertEquals(0, counts.getOrDefault("distrusted", 0), counts::toString);
    assertTrue(counts.getOrDefault("voted", 0) > SEEDS, counts::toString);
  }

  private final class History {
    private final int seed;
    private final boolean putsBack;
    private final SplittableRandom chance;
    private final Map<ReplicaId, Probe> probes = new TreeMap<>();
    private final Map<ReplicaId, AdmittedAcceptor> acceptors = new TreeMap<>();
    private final List<Envelope<?>> sent = new ArrayList<>();
    private final List<MemoryJournal> disks = new ArrayList<>();
    private final Map<Incarnation, Ballot> voted = new TreeMap<>(comparator());
    private final Map<ReplicaId, Set<Incarnation>> met = new TreeMap<>();
    private final TreeSet<Long> incarnations = new TreeSet<>();
    private MemoryJournal disk;
    private long directories;
    private long now;
    private boolean unrecognised;

    History(int seed, boolean putsBack) {
      this.seed = seed;
      this.putsBack = putsBack;
      this.chance = new SplittableRandom(seed);
      for (int id = 2; id <= 5; id++) {
        met.put(new ReplicaId(id), new TreeSet<>(comparator()));
        MemoryJournal journal =
            new MemoryJournal(new Incarnation(100 + id, 1), DiskStatus.of(Kind.VOTING));
        begin(new Probe(id, journal), id);
      }
      this.disk = wiped();
      begin(new Probe(1, disk), 1);
    }

    private static Comparator<Incarnation> comparator() {
      return Comparator.comparing(Incarnation::directory).thenComparing(Incarnation::number);
    }

    private void begin(Probe probe, int id) {
      AdmittedAcceptor acceptor = new AdmittedAcceptor(probe.journal(), FIVE);
      acceptor.start(now, probe.outbox());
      probes.put(new ReplicaId(id), probe);
      acceptors.put(new ReplicaId(id), acceptor);
      hear(new ReplicaId(id));
    }

    private Probe probe(ReplicaId id) {
      return Objects.requireNonNull(probes.get(id));
    }

    private MemoryJournal wiped() {
      Incarnation incarnation = new Incarnation(++directories, incarnation(0));
      MemoryJournal made = new MemoryJournal(incarnation, DiskStatus.of(Kind.FRESH));
      disks.add(made);
      return made;
    }

    /** Above the last one of the disk, and none that another process has had. */
    private long incarnation(long last) {
      long next = last + 1 + chance.nextInt(50);
      while (!incarnations.add(next)) {
        next++;
      }
      return next;
    }

    void run() {
      for (int step = 0; step < STEPS && !unrecognised; step++) {
        int draw = chance.nextInt(20);
        if (draw < 4) {
          restart();
        } else if (draw < 6 && putsBack) {
          change();
        } else if (draw < 8) {
          talk(others());
          holdAllSlots(probe(SELF).journal());
        } else if (draw < 14) {
          talk(some());
          promise();
        } else {
          deliverLate();
        }
      }
    }

    /** The state comes from a snapshot. */
    private static void holdAllSlots(MemoryJournal journal) {
      if (journal.applied() == 0) {
        journal.install(1_000_000);
      }
    }

    private List<ReplicaId> others() {
      List<ReplicaId> others = Probe.replicas(5);
      others.remove(SELF);
      return others;
    }

    /** As many of the others as it takes to vote, or more of them. */
    private List<ReplicaId> some() {
      List<ReplicaId> some = others();
      int most = 2 + chance.nextInt(3);
      while (some.size() > most) {
        some.remove(chance.nextInt(some.size()));
      }
      return some;
    }

    /** With these alone, until there is nothing to say, or until a crash. */
    private void talk(List<ReplicaId> reachable) {
      int most = chance.nextInt(3) == 0 ? chance.nextInt(12) : Integer.MAX_VALUE;
      int rounds = chance.nextInt(4) == 0 ? 2 * AcceptorAdmission.WAIT_ROUNDS : 5;
      for (int round = 0; round < rounds; round++) {
        now += 100;
        int next = sent.size();
        acceptor(SELF).tick(now, probe(SELF).outbox());
        hear(SELF);
        for (; next < sent.size() && most > 0; next++, most--) {
          Envelope<?> envelope = sent.get(next);
          if (reachable.contains(envelope.to()) || reachable.contains(envelope.from())) {
            deliver(envelope);
          }
        }
      }
    }

    private AdmittedAcceptor acceptor(ReplicaId id) {
      return Objects.requireNonNull(acceptors.get(id));
    }

    /** Delivered messages may come again, and delayed ones may arrive late. */
    private void deliverLate() {
      for (int i = 0; i < 3 && !sent.isEmpty(); i++) {
        deliver(sent.get(chance.nextInt(sent.size())));
      }
    }

    private void deliver(Envelope<?> envelope) {
      if (envelope.message() instanceof Message.ToAcceptor message) {
        tell(envelope.from(), envelope.to(), message);
      }
    }

    private void tell(ReplicaId from, ReplicaId to, Message.ToAcceptor message) {
      probe(to).tell(acceptor(to), from.number(), message);
      if (message instanceof Message.Hello hello && from.equals(SELF)) {
        check(to, hello);
      }
      hear(to);
    }

    private void hear(ReplicaId from) {
      for (Envelope<?> envelope : probe(from).all()) {
        if (!envelope.from().equals(envelope.to())) {
          sent.add(envelope);
        }
      }
      if (from.equals(SELF)) {
        unrecognised |= votes() && highest().isAbove(known());
        count("unrecognised", unrecognised);
      } else {
        probe(from).journal().met(SELF).ifPresent(met(from)::add);
      }
    }

    private Set<Incarnation> met(ReplicaId id) {
      return Objects.requireNonNull(met.get(id));
    }

    /**
     * Whether the other now takes an incarnation for the newest that knows less than one it has
     * met.
     */
    private void check(ReplicaId other, Message.Hello hello) {
      Incarnation incarnation = hello.history().latest();
      boolean trusted = probe(other).journal().met(SELF).filter(incarnation::equals).isPresent();
      boolean asks = hello.as() == asking() && incarnation.equals(disk.incarnation());
      count(trusted ? "trusted" : "distrusted", asks && hello.as() != Kind.FRESH);
      for (Incarnation before : met(other)) {
        Ballot promised = voted.getOrDefault(before, Ballot.NONE);
        boolean knows = !asks || !trusted || !promised.isAbove(known());
        assertTrue(knows, () -> seed + ": " + other + " met " + before + ", trusts " + incarnation);
      }
    }

    /** Its present question. An earlier one may still be on its way. */
    private Kind asking() {
      return disk.diskStatus().kind();
    }

    /** The highest ballot that this disk promises never to contradict. */
    private Ballot known() {
      Ballot bound = disk.diskStatus().promised();
      return bound.isAbove(disk.promised()) ? bound : disk.promised();
    }

    private Ballot highest() {
      return voted.values().stream().max(Ballot::compareTo).orElse(Ballot.NONE);
    }

    private boolean votes() {
      return disk.diskStatus().is(Kind.VOTING);
    }

    /** A leader's phase 1 is completed, so that the others know of it. */
    private void promise() {
      if (votes()) {
        ReplicaId leader = new ReplicaId(2);
        Ballot ballot = probe(leader).journal().promised().next(leader);
        for (ReplicaId id : Probe.replicas(5)) {
          tell(leader, id, new Message.Prepare(ballot, 1));
        }
        voted.put(disk.incarnation(), ballot);
        count("voted", true);
      }
    }

    private void restart() {
      disk.reopen(incarnation(disk.incarnation().number()));
      begin(new Probe(1, disk), 1);
    }

    /** A copy is made, or put back, or the disk is wiped. */
    private void change() {
      int draw = chance.nextInt(8);
      if (draw < 4) {
        disks.add(disk.copy());
      } else if (draw < 7) {
        disk = disks.get(chance.nextInt(disks.size())).copy();
        count("put back", true);
      } else {
        disk = wiped();
      }
      while (disks.size() > MAX_DISKS) {
        disks.remove(0);
      }
      restart();
    }

    private void count(String what, boolean counts) {
      if (counts) {
        PutBackSeedsTest.this.counts.merge(what, 1, Integer::sum);
      }
    }
  }
}
