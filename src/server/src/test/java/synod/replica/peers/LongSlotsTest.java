package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

final class LongSlotsTest {
  private static final ReplicaId PEER = new ReplicaId(2);

  private long now;
  private final LongSlots slots = new LongSlots(() -> now);

  @Test
  void aPeerIsBusyUntilItsNextMessage() {
    assertTrue(slots.heard(PEER, LongSlots.NOTICE));
    now += LongSlots.TIMEOUT_MS - 1;
    assertTrue(slots.isInGracePeriod(PEER) && slots.isAnyInGracePeriod());
    assertFalse(slots.isInGracePeriod(new ReplicaId(3)));

    assertFalse(slots.heard(PEER, new Message.Ping(now)));
    assertFalse(slots.isInGracePeriod(PEER) || slots.isAnyInGracePeriod());
  }

  @Test
  void aPeerThatStaysSilentIsSuspectedAgain() {
    slots.heard(PEER, LongSlots.NOTICE);
    now += LongSlots.TIMEOUT_MS;

    assertFalse(slots.isInGracePeriod(PEER) || slots.isAnyInGracePeriod());
  }

  @Test
  void slotsAreHeldUpByABusyPeerOrReplicaButNotByALongWrite() {
    slots.writes(60_000);
    assertFalse(slots.holdUpSlots());

    slots.heard(PEER, LongSlots.NOTICE);
    assertTrue(slots.holdUpSlots());
    now += LongSlots.TIMEOUT_MS;
    assertFalse(slots.holdUpSlots());

    slots.begin();
    assertTrue(slots.holdUpSlots());
  }

  @Test
  void aReplicaSuspectsNobodyRightAfterItsOwnSlot() {
    slots.begin();
    now += 60_000;

    for (long end = now + LongSlots.RECOVERY_MS; now < end; now += 50) {
      assertTrue(slots.isInGracePeriod(PEER));
    }
    assertFalse(slots.isInGracePeriod(PEER));
  }

  @Test
  void aPauseAfterItsOwnSlotDoesNotUseUpThatTime() {
    slots.begin();
    slots.isAnyInGracePeriod();

    now += 10 * LongSlots.RECOVERY_MS;

    assertTrue(slots.isInGracePeriod(PEER));
  }
}
