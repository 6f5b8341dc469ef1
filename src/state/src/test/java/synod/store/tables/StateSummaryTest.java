package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Expiry;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.store.Audit;
import synod.store.KvStateMachine;

class StateSummaryTest {
  private final MemoryState store = new MemoryState();
  private final KvStateMachine machine = KvStateMachine.open(store);

  private void apply(int slots) {
    for (int i = 0; i < slots; i++) {
      machine.apply(machine.applied() + 1, Batch.noOp(1));
    }
  }

  private static List<Long> slots(List<StateSummary> summaries) {
    return summaries.stream().map(StateSummary::applied).toList();
  }

  @Test
  void returnsTheSummariesFromTheRequestedSlotOn() {
    apply(5);

    assertEquals(List.of(3L, 4L), slots(machine.summaries(3, 2)));
    assertEquals(List.of(machine.summary()), machine.summaries(5, 9));
    assertEquals(List.of(), machine.summaries(6, 9));
  }

  @Test
  void theHistoryForgetsTheOldestSlots() {
    apply(StateSummary.History.LENGTH + 3);

    List<StateSummary> all = machine.summaries(0, Integer.MAX_VALUE);
    assertEquals(StateSummary.History.LENGTH, all.size());
    assertEquals(4, all.get(0).applied());
  }

  @Test
  void theHistoryBeginsWithTheStoredState() {
    apply(5);

    KvStateMachine anew = KvStateMachine.open(store);

    assertEquals(List.of(machine.summary()), anew.summaries(0, 9));
  }

  @Test
  void aGapClearsTheHistory() {
    StateSummary.History trail = new StateSummary.History(new StateSummary(1, 0, 0, 0, 0, 0, 0, 1));

    trail.add(new StateSummary(7, 0, 0, 0, 0, 0, 0, 1));
    trail.add(new StateSummary(8, 0, 0, 0, 0, 0, 0, 1));

    assertEquals(List.of(7L, 8L), slots(trail.from(0, 9)));
  }

  @Test
  void anAuditDetectsAChangedRecord() {
    apply(1);
    assertTrue(machine.audit().isConsistent());

    Changes rot = new Changes();
    rot.put(Table.DATA, Bytes.utf8("k"), StoredValue.encode(1, Expiry.inLog(0), Bytes.utf8("v")));
    store.tables().commit(rot);

    Audit audit = machine.audit();
    assertFalse(audit.isConsistent());
    assertEquals(machine.summary(), audit.recorded());
    assertEquals(1, audit.counted().keys());
  }
}
