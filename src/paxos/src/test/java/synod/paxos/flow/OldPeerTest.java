package synod.paxos.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Message;

class OldPeerTest {
  private static final Ballot BALLOT = ballot(1, 1);
  private static final Message ACCEPT = new Message.Accept(BALLOT, 4, batch("a"), 0);
  private static final Message.AskVotes ASK = new Message.AskVotes(BALLOT, 4, 5, 7);
  private static final int LARGE = 3_000_000;

  private final OldPeer peer = new OldPeer();

  @Test
  void takesEachPayloadForLost() {
    assertEquals(0, peer.carries(ACCEPT, 1_000, 0));

    assertEquals(Optional.of(new Message.Missing(BALLOT, 7, List.of(4L, 5L))), peer.answer(ASK, 0));
    assertEquals(
        Optional.of(new Message.Receipt(8, 0, false)), peer.answer(new Message.AskReceipt(8), 0));
  }

  @Test
  void waitsWhileALargePayloadMayBeInFlight() {
    long ms = peer.carries(ACCEPT, LARGE, 0);

    assertEquals(Optional.empty(), peer.answer(ASK, ms - 1));
    assertTrue(peer.answer(ASK, ms).isPresent());
  }

  @Test
  void reportsAGapOnlyAfterTheSameFetchHasBeenRepeatedForAWhile() {
    var ask = new Message.AskGap(9, 7);
    peer.carries(new Message.Fetch(2), 0, 0);
    peer.carries(new Message.Fetch(3), 0, 400);
    peer.carries(new Message.Fetch(3), 0, 800);

    assertEquals(Optional.empty(), peer.answer(ask, 899));
    assertEquals(Optional.of(new Message.Gap(7, 3)), peer.answer(ask, 900));
    assertEquals(Optional.empty(), peer.answer(ask, 901));
  }

  @Test
  void getsNoCopyOfALargePageWhileTheFirstMayBeInFlight() {
    var page = new Message.Promise(BALLOT, 1, List.of(), 2, 0, 0);
    assertFalse(peer.isEarlyCopy(page, 0));
    long ms = peer.carries(page, LARGE, 0);

    assertTrue(peer.isEarlyCopy(page, ms - 1));
    assertFalse(peer.isEarlyCopy(page, ms));
    assertFalse(peer.isEarlyCopy(new Message.Promise(BALLOT, 2, List.of(), 0, 0, 0), 1));
  }
}
