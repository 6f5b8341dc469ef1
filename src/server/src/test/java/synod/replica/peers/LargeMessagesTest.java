package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.peers.LargeMessages.Verdict;

final class LargeMessagesTest {
  private static final ReplicaId PEER = new ReplicaId(2);
  private static final Batch LARGE = new Batch(1, Bytes.of(new byte[3 << 20]));

  private final LargeMessages messages = new LargeMessages();

  private static Message learned(long slot) {
    return new Message.Learned(slot, List.of(LARGE), 9);
  }

  @Test
  void aMessageGoesToAPeerAgainOnlyAfterItsTime() {
    long timeout = LargeMessages.timeoutMs(learned(1));

    assertEquals(Verdict.FIRST, messages.judge(PEER, learned(1), 0));
    assertEquals(Verdict.TOO_EARLY, messages.judge(PEER, learned(1), timeout - 1));
    assertEquals(Verdict.FIRST, messages.judge(PEER, learned(2), timeout - 1));
    assertEquals(Verdict.FIRST, messages.judge(new ReplicaId(3), learned(1), timeout - 1));
    assertEquals(Verdict.REPEAT, messages.judge(PEER, learned(1), timeout));
  }
}
