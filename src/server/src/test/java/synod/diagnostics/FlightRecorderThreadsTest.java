package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Event.StoodDown.Reason.NOTHING_CHOSEN;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

/**
 * Threads read while a role writes. All values of a slot follow from its number, so a mixture of
 * two slots is detected.
 */
class FlightRecorderThreadsTest {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final long SLOTS = 6L * FlightRecorder.SLOTS;
  private static final int READERS = 3;

  private final AtomicLong slot = new AtomicLong(1);
  private final FlightRecorder recorder =
      new FlightRecorder(List.of(ONE, TWO), () -> at(slot.get()), Duration.ofMillis(1));

  /** The duration of a slot. The test lasts for more seconds than there are spikes. */
  private static long at(long slot) {
    return 2_000 * slot;
  }

  private static long slot(long at) {
    return at / at(1);
  }

  private static Event stoodDown(long slot) {
    return new Event.StoodDown(ballot(slot), Ballot.NONE, NOTHING_CHOSEN);
  }

  private static Ballot ballot(long slot) {
    return new Ballot(slot, ONE);
  }

  @Test
  void readsAreConsistentWhileSlotsAreWritten() throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(1 + READERS);
    try {
      List<Future<?>> all = new ArrayList<>();
      all.add(threads.submit(this::write));
      for (int i = 0; i < READERS; i++) {
        all.add(threads.submit(this::readUntilAllIsWritten));
      }
      for (Future<?> each : all) {
        each.get();
      }
    } finally {
      threads.shutdownNow();
    }

    assertEquals(SLOTS - FlightRecorder.SLOTS + 1, recorder.oldest());
    assertTrue(recorder.timeline(SLOTS).applied().isPresent());
    assertEquals(History.MAX_ENTRIES, recorder.history(Integer.MAX_VALUE).size());
    assertEquals(LatencySpikes.MAX_SPIKES, recorder.slowSyncs().all().size());
  }

  private void write() {
    recorder.accept(new Event.Applied(0, 0));
    for (long now = 1; now <= SLOTS; now++) {
      slot.set(now);
      recorder.accept(new Event.Proposed(ballot(now), now, (int) now));
      recorder.begins(RoleName.ACCEPTOR);
      recorder.synced(RoleName.ACCEPTOR, 1_000 * now);
      recorder.accept(new Event.Accepted(ballot(now), now));
      recorder.ends(RoleName.ACCEPTOR);
      recorder.accept(
          new Event.SlotChosen(ballot(now), now, now % 2 == 0 ? List.of(TWO) : List.of(ONE)));
      recorder.accept(new Event.Applied(now, (int) now));
      if (now % 8 == 0) {
        recorder.accept(stoodDown(now));
      }
    }
  }

  /** Reads at least once after the last slot. */
  private void readUntilAllIsWritten() {
    long oldest = 0;
    for (long now = 0; now < SLOTS; ) {
      now = slot.get();
      assertTrue(recorder.oldest() >= oldest, "what was forgotten is remembered");
      oldest = recorder.oldest();
      for (long each = Math.max(1, now - 3); each <= now + 1; each++) {
        checkLife(each);
        // A writer overwrites this slot at about the same time.
        checkLife(Math.max(1, each - FlightRecorder.SLOTS));
      }
      checkHistory();
      checkSpikes();
    }
  }

  private void checkLife(long of) {
    FlightRecorder.SlotTimeline timeline = recorder.timeline(of);
    check(timeline.proposed(), of, ballot(of));
    check(timeline.accepted(), of, ballot(of));
    check(timeline.applied(), of, Ballot.NONE);
    timeline
        .counted()
        .ifPresent(moment -> {
          assertEquals(at(of), moment.at());
          assertEquals(ballot(of), moment.ballot());
          assertEquals(List.of(of % 2 == 0 ? TWO : ONE), timeline.quorum());
        });
  }

  private static void check(
      Optional<FlightRecorder.SlotTimeline.Moment> moment, long slot, Ballot ballot) {
    moment.ifPresent(
        it -> assertEquals(new FlightRecorder.SlotTimeline.Moment(at(slot), ballot, slot), it));
  }

  private void checkHistory() {
    List<FlightRecorder.HistoryEntry> past = recorder.history(Integer.MAX_VALUE);
    assertTrue(past.size() <= History.MAX_ENTRIES);
    for (int i = 1; i < past.size(); i++) {
      assertEquals(past.get(i - 1).at() + at(8), past.get(i).at());
    }
    recorder
        .last(Event.StoodDown.class)
        .ifPresent(it -> assertEquals(stoodDown(slot(it.at())), it.event()));
  }

  private void checkSpikes() {
    List<LatencySpikes.Spike> spikes = recorder.slowSyncs().all();
    assertTrue(spikes.size() <= LatencySpikes.MAX_SPIKES);
    for (int i = 1; i < spikes.size(); i++) {
      assertTrue(spikes.get(i - 1).unixSeconds() < spikes.get(i).unixSeconds());
    }
  }
}
