package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.StoreException;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Journal;

class MemoryJournalTest extends JournalContractTest {
  private final MemoryJournal journal = new MemoryJournal();

  @Override
  Journal journal() {
    return journal;
  }

  @Override
  Journal afterCrash() {
    journal.crash();
    journal.reopen(journal.incarnation().number() + 1);
    return journal;
  }

  @Test
  void aNewProcessKnowsTheIncarnationsBeforeIt() {
    MemoryJournal copy = journal.copy();
    journal.reopen(5);
    journal.reopen(7);
    copy.reopen(6);

    assertEquals(
        new IncarnationHistory(List.of(1L, 5L), new Incarnation(1, 7)), journal.incarnations());
    assertEquals(new IncarnationHistory(List.of(1L), new Incarnation(1, 6)), copy.incarnations());
    journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    journal.reopen(9);
    assertEquals(
        new IncarnationHistory(List.of(1L, 5L, 7L), new Incarnation(1, 9)), journal.incarnations());
  }

  @Test
  void refusesEveryWriteWhenPoisoned() {
    journal.poison();

    assertThrows(StoreException.class, () -> journal.promise(B1));
    assertThrows(StoreException.class, () -> journal.makeBallot(B1));
    assertThrows(StoreException.class, () -> journal.accept(acceptance(1, B1, "a")));
    assertThrows(StoreException.class, journal::sync);
    assertEquals(Ballot.NONE, journal.promised());
    assertEquals(Optional.empty(), journal.accepted(1));
  }
}
