package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** When replicas that wait for no slot of their own hear that one is chosen. */
class TellSoonTest {
  private static final int TELL_MS = 10;
  private static final Ballot OURS = ballot(1, 1);

  private final Probe probe = new Probe(1);
  private long elapsed = 1_000;
  private long slot = 1;
  private final Proposer proposer =
      new Proposer(
          probe.journal(),
          new ProposerSettings(
              Probe.replicas(5),
              Quorums.majority(5),
              new Timing(5_000, 250, 300, 2_000, 75, TELL_MS, 0),
              new Sizes(8, 1_000, 10_000)),
          Clocks.by(() -> elapsed));

  @BeforeEach
  void lead() {
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    for (int acceptor = 1; acceptor <= 3; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(OURS, 1, List.of(), 0, 0, 0));
    }
    probe.tell(proposer, 1, Probe.slotChosen(OURS, slot++));
    probe.all();
  }

  /** Replica 2 has a command chosen. Returns how many messages reach replica 5, which is spared. */
  private int put() {
    probe.tell(proposer, 2, new Message.Submit(Bytes.utf8("a")));
    probe.tell(proposer, 1, Probe.slotChosen(OURS, slot++));
    return probe.said(5).size();
  }

  private List<Integer> puts(int count) {
    return IntStream.range(0, count).mapToObj(i -> put()).toList();
  }

  /**
   * A client there may wait for a lock. Without a bound, each slot would keep all replicas busy.
   */
  @Test
  void someAreToldAtOnceAndTheNextAfterAPause() {
    assertEquals(List.of(1, 1, 1, 1, 0, 0), puts(6));
    elapsed += TELL_MS;
    assertEquals(List.of(3, 0), puts(2));
    elapsed += 100 * TELL_MS;
    assertEquals(List.of(2, 1, 1, 1, 1, 0), puts(6));
  }

  @Test
  void aReplicaThatHasReadIsToldOfEachSlotForAWhile() {
    puts(5);
    probe.tell(proposer, 5, new Message.Read(1));
    put();
    assertEquals(List.of(2, 2, 2), puts(3)); // the accept, and that it is chosen

    proposer.tick(1_500, probe.outbox());
    put();
    // Only the accept: the read was not confirmed in time, so all acceptors are asked now.
    assertEquals(List.of(1, 1), puts(2));
  }
}
