package synod.tools.sim.world;

import java.util.function.Supplier;
import synod.base.Bytes;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;

/** Reads its own client's command where a promise reports another value. */
record StubbornProposer(Role<Message.ToProposer> proposer, Supplier<Bytes> own)
    implements Role<Message.ToProposer> {
  @Override
  public void start(long now, Outbox outbox) {
    proposer.start(now, outbox);
  }

  @Override
  public void tick(long now, Outbox outbox) {
    proposer.tick(now, outbox);
  }

  @Override
  public void receive(Envelope<Message.ToProposer> envelope, Outbox outbox) {
    proposer.receive(
        envelope.message() instanceof Message.Promise promise
            ? new Envelope<>(envelope.from(), envelope.to(), misread(promise))
            : envelope,
        outbox);
  }

  private Message.Promise misread(Message.Promise promise) {
    return new Message.Promise(
        promise.ballot(),
        promise.from(),
        promise.accepted().stream().map(this::replaced).toList(),
        promise.next(),
        promise.chosen(),
        promise.truncated());
  }

  private Acceptance replaced(Acceptance reported) {
    Batch batch = reported.batch();
    return new Acceptance(
        reported.slot(),
        reported.ballot(),
        new Batch(batch.level(), batch.time(), batch.timeOfDay(), batch.run(), own.get()));
  }
}
