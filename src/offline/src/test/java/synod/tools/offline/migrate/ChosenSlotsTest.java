package synod.tools.offline.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;

class ChosenSlotsTest {
  private static final long APPLIED = 7;

  private final ChosenSlots slots = new ChosenSlots(APPLIED);

  private void accepted(long slot, long round, int replica, String commands) {
    Ballot ballot = new Ballot(round, new ReplicaId(replica));
    Batch batch = ChosenSlots.batch(round, Bytes.utf8(commands));
    slots.add(new ChosenSlots.Accepted(slot, ballot, batch));
  }

  private List<String> commands() {
    return slots.batches().stream().map(batch -> batch.commands().utf8()).toList();
  }

  @Test
  void aSlotHasTheBatchOfItsHighestBallot() {
    accepted(8, 2, 1, "lower round");
    accepted(8, 3, 2, "highest");
    accepted(8, 3, 1, "lower replica");

    assertEquals(List.of("highest"), commands());
  }

  /** The window lets a later slot be chosen before an earlier one. */
  @Test
  void aSlotThatNobodyHasAcceptedIsEmpty() {
    accepted(10, 2, 1, "tenth");

    assertEquals(List.of("", "", "tenth"), commands());
  }

  @Test
  void theSlotsOfTheStateAreNotAppliedAgain() {
    accepted(7, 9, 1, "seventh");

    assertEquals(List.of(), commands());
  }
}
