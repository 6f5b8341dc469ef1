package synod.replica.hosting;

import java.util.List;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Message;

/** Measures the data of clients in a message. */
public final class Payload {
  private static final int BATCH_OVERHEAD = 64;

  private Payload() {}

  /** Returns the size of the client data in the message, in bytes. */
  public static long of(Message message) {
    if (message instanceof Message.Accept accept) {
      return accept.batch().size();
    }
    if (message instanceof Message.Journaled journaled) {
      return journaled.batch().size();
    }
    if (message instanceof Message.Proposed proposed) {
      return proposed.batch().size();
    }
    if (message instanceof Message.Submit submit) {
      return submit.commands().size();
    }
    if (message instanceof Message.Promise promise) {
      return sum(promise.accepted().stream().map(Acceptance::batch).toList());
    }
    if (message instanceof Message.SnapshotPiece piece) {
      return piece.bytes().size();
    }
    return message instanceof Message.Learned learned ? sum(learned.batches()) : 0;
  }

  private static long sum(List<Batch> batches) {
    return batches.stream().mapToLong(batch -> batch.size() + BATCH_OVERHEAD).sum();
  }
}
