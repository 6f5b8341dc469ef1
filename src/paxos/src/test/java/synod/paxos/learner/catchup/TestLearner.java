package synod.paxos.learner.catchup;

import static synod.paxos.Probe.batch;

import synod.fixtures.Clocks;
import synod.fixtures.TestLinks;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.learner.Learner;

/** A learner, its journal and its state machine. */
final class TestLearner {
  final int id;
  final Probe probe;
  final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
  final TestLinks links = new TestLinks();
  final ProgressTracker tracker = new ProgressTracker(links);
  private final Learner.Settings settings;
  private CatchUpLearner learner;
  private long now;

  TestLearner(int id, Learner.Settings settings) {
    this.id = id;
    this.settings = settings;
    this.probe = new Probe(id);
    this.learner = newIncarnation();
  }

  private CatchUpLearner newIncarnation() {
    var host = new CatchUpLearner.Host(machine, Clocks.by(() -> now), tracker);
    var incarnation = new CatchUpLearner(probe.journal(), host, settings);
    incarnation.start(now, probe.outbox());
    return incarnation;
  }

  /** The role is built anew. */
  void restart() {
    learner = newIncarnation();
  }

  void apply(int slots, String text) {
    for (int i = 0; i < slots; i++) {
      apply(batch(text));
    }
  }

  void apply(Batch batch) {
    long slot = machine.applied() + 1;
    probe.journal().learn(slot, batch);
    probe.journal().apply(slot);
    machine.apply(slot, batch);
  }

  void truncate() {
    probe.journal().truncate(machine.applied());
  }

  void hear(int from, Message.ToLearner message) {
    probe.tell(learner, from, message);
    probe.finishReads(learner);
  }

  /** Passes a question on, as the acceptor does. */
  void hear(TestLearner from, Message message) {
    if (message instanceof Message.AskGap ask) {
      hear(id, new Message.GapAsked(new ReplicaId(from.id), ask.next(), ask.question()));
    } else {
      hear(from.id, (Message.ToLearner) message);
    }
  }

  void pass(long ms) {
    now += ms;
    learner.tick(now, probe.outbox());
    probe.finishReads(learner);
  }
}
