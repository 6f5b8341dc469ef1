package synod.paxos.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Snapshot;

class LinkTest {
  private static final int MAX_QUEUE = 4 << 20;
  private static final int LARGE = 1 << 20;
  private static final Ballot BALLOT = ballot(1, 1);
  private static final Message ACCEPT = new Message.Accept(BALLOT, 1, batch("a"), 0);
  private static final Message CONFIRM = new Message.Confirm(BALLOT, 1);
  private static final Message QUESTION = new Message.AskVotes(BALLOT, 1, 1, 0);

  /** The messages whose last byte has been written. */
  private final List<Message> complete = new ArrayList<>();

  private final List<Message> dropped = new ArrayList<>();
  private long written;
  private long mark;
  private final Link link = new Link(position -> mark = position, MAX_QUEUE);

  private final class Recorded implements Link.Frame {
    private final Message message;
    private final int size;
    private int end;

    Recorded(Message message, int size) {
      this.message = message;
      this.size = size;
    }

    @Override
    public Message message() {
      return message;
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public void write(int offset, int length) {
      assertEquals(end, offset);
      end += length;
      written += length;
      if (end == size) {
        complete.add(message);
      }
    }

    @Override
    public void drop() {
      dropped.add(message);
    }
  }

  private void send(Message message, int size) {
    link.send(new Recorded(message, size), 0);
  }

  private void open() {
    link.echoed(0, 0);
  }

  private void deliverAll() {
    for (long before = -1; before < written; ) {
      before = written;
      link.mark();
      link.echoed(mark, 0);
    }
  }

  @Test
  void writesOneBudgetAndWaitsForAnEcho() {
    open();

    send(ACCEPT, LARGE);
    assertEquals(Link.MIN_BUDGET, written);
    assertEquals(written, mark);
    deliverAll();

    assertEquals(LARGE, written);
  }

  @Test
  void aHeartbeatOvertakesAPayloadAndTheMessagesAboutItDoNot() {
    Message chosen = new Message.Chosen(BALLOT, 1);
    open();

    send(ACCEPT, LARGE);
    List.of(QUESTION, chosen, CONFIRM).forEach(message -> send(message, 10));
    deliverAll();

    assertEquals(List.of(CONFIRM, ACCEPT, QUESTION, chosen), complete);
  }

  static List<Message> answers() {
    return List.of(
        new Message.Promise(BALLOT, 1, List.of(new Acceptance(1, BALLOT, batch("a"))), 0, 0, 0),
        new Message.SnapshotPiece(new Snapshot(1, 1, 4), 0, Bytes.utf8("four")));
  }

  @ParameterizedTest
  @MethodSource("answers")
  void dropsTheCopyOfAnAnswerUntilTheFirstHasArrived(Message answer) {
    open();
    send(answer, LARGE);
    send(answer, LARGE);
    deliverAll();
    assertEquals(List.of(answer), complete);

    send(answer, LARGE);
    deliverAll();

    assertEquals(List.of(answer, answer), complete);
  }

  @Test
  void dropsPayloadsBeyondItsBoundAndAllThatWaitWhenItCloses() {
    open();
    for (int i = 0; i < 6; i++) {
      send(ACCEPT, LARGE);
    }
    assertEquals(1, dropped.size());

    link.close();

    assertEquals(6, dropped.size());
  }

  @Test
  void isFullWhileMoreThanTheAllowanceAndABacklogWaits() {
    open();
    send(ACCEPT, LARGE);
    assertTrue(link.isFull(0));
    assertFalse(link.isFull(LARGE));

    deliverAll();

    assertFalse(link.isFull(0));
  }

  @Test
  void isSendingOnlyWhileTheBytesOfAPayloadMove() {
    open();
    send(ACCEPT, 100);
    assertFalse(link.isSending(0));
    send(ACCEPT, LARGE);
    assertTrue(link.isSending(Link.STALL_MS - 1));
    assertFalse(link.isSending(Link.STALL_MS));

    link.echoed(mark, Link.STALL_MS);

    assertTrue(link.isSending(Link.STALL_MS));
  }
}
