package synod.replica.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.heap.Accounts;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.SessionId;

class AnswerBacklogTest {
  private static final Answer LOST =
      new SessionAnswer.Refusal(SessionAnswer.Reason.ANSWER_NOT_SAVED);

  private final AnswerBacklog backlog =
      new AnswerBacklog(new SessionId(new ReplicaId(1), 5), new Accounts(() -> 2500));

  private static CommandResult large(int replica, int incarnation) {
    long session = new SessionId(new ReplicaId(replica), incarnation).value();
    return new CommandResult(session, 1, Bytes.of(new byte[1000]));
  }

  private void assertDropped(CommandResult result) {
    assertEquals(LOST, AnswerCodec.decode(backlog.admit(result).answer()));
  }

  @Test
  void keepsNoLargeAnswerOfAnotherReplicaOrAnEarlierProcess() {
    assertDropped(large(2, 5));
    assertDropped(large(1, 4));
  }

  @Test
  void dropsItsOwnOnlyWhileTooManyWait() {
    CommandResult own = large(1, 5);
    assertSame(own, backlog.admit(own));
    assertSame(own, backlog.admit(own));
    assertDropped(own);

    backlog.taken(List.of(own));

    assertSame(own, backlog.admit(own));
  }
}
