package synod.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.fixtures.Clocks;
import synod.memory.MemoryJournal;
import synod.paxos.time.LogClock;
import synod.paxos.time.LogTime;

/** A replica's outbox and journal, and everything that a role has sent through them. */
public final class Probe {
  private final ReplicaId self;
  private final MemoryJournal journal;
  private final List<Envelope<?>> said = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final Outbox outbox;

  public Probe(int self) {
    this(self, new MemoryJournal());
  }

  public Probe(int self, MemoryJournal journal) {
    this.journal = journal;
    this.self = new ReplicaId(self);
    this.outbox = newIncarnation();
  }

  public Outbox newIncarnation() {
    return Outbox.writing(new Outbox.Owner(self, journal, said::add, events::add));
  }

  public MemoryJournal journal() {
    return journal;
  }

  public Outbox outbox() {
    return outbox;
  }

  public List<Event> events() {
    return List.copyOf(events);
  }

  /** The messages to that replica since the last call. */
  public List<Message> said(int to) {
    outbox.release();
    List<Message> messages = new ArrayList<>();
    said.stream().filter(e -> e.to().number() == to).forEach(e -> messages.add(e.message()));
    said.removeIf(e -> e.to().number() == to);
    return messages;
  }

  /** All messages since the last call. */
  public List<Envelope<?>> all() {
    outbox.release();
    List<Envelope<?>> all = List.copyOf(said);
    said.clear();
    return all;
  }

  /** The messages of one type since the last call. All others are dropped. */
  public <T extends Message> List<T> only(Class<T> kind) {
    return all().stream().map(Envelope::message).filter(kind::isInstance).map(kind::cast).toList();
  }

  public <T extends Message> Optional<T> last(Class<T> kind) {
    List<T> found = only(kind);
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
  }

  /** Delivers a message. A batch that it reports as accepted is put into the journal first. */
  public <M extends Message> void tell(Role<M> role, int from, M message) {
    if (message instanceof Message.Journaled on && on.slot() > journal.truncated()) {
      journal.accept(new Acceptance(on.slot(), on.ballot(), on.batch()));
    } else if (message instanceof Message.Recalled recalled) {
      recalled.accepted().forEach(journal::accept);
    }
    role.receive(new Envelope<>(new ReplicaId(from), self, message), outbox);
  }

  /** Gives the learner the pages that it has read from the disk, until it reads no further one. */
  public void finishReads(Role<Message.ToLearner> learner) {
    for (int i = 0; i < said.size(); i++) {
      if (said.get(i).message() instanceof Message.PageRead page) {
        said.remove(i--);
        tell(learner, self.number(), page);
      }
    }
  }

  /** Replicas 1, 2 and 3 have accepted the slot. */
  public static Message.SlotChosen slotChosen(Ballot ballot, long slot) {
    return new Message.SlotChosen(ballot, slot, replicas(3));
  }

  /** As the learner of a replica that has applied this slot. */
  public static void applied(LogClock clock, long slot) {
    clock.applied(slot, LogTime.ZERO, Level.NEWEST);
  }

  /** For a proposer without a learner: its own no-op never waits for the slots before it. */
  public static LogClock caughtUp() {
    LogClock clock = Clocks.standing();
    applied(clock, Long.MAX_VALUE);
    return clock;
  }

  public static Ballot ballot(long round, int replica) {
    return new Ballot(round, new ReplicaId(replica));
  }

  public static Batch batch(String commands) {
    return new Batch(0, Bytes.utf8(commands));
  }

  public static List<ReplicaId> replicas(int count) {
    List<ReplicaId> ids = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      ids.add(new ReplicaId(i));
    }
    return ids;
  }
}
