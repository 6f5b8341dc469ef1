package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.tools.sim.output.TraceLog;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.twophase.CommitMessage;
import synod.tools.sim.twophase.CommitMessage.Transaction;
import synod.tools.sim.twophase.Coordinator;
import synod.tools.sim.twophase.Coordinator.Verdict;
import synod.tools.sim.twophase.Participant;
import synod.tools.sim.twophase.Site;
import synod.tools.sim.twophase.Site.LogRecord;
import synod.tools.sim.world.Timeline;

/**
 * Five machines with two-phase commit for a {@link TwoPhaseComparison}, with the delays, losses and
 * sync times of the same {@link WorldSettings}. Machine 1 is the coordinator, and 2 to 5 hold a
 * copy each. While machine 1 is away, machine 2 coordinates as well. So a crash stops only the
 * transactions that were in doubt.
 */
final class TwoPhaseCluster implements TwoPhaseComparison.Store {
  private static final List<Integer> PARTICIPANTS = List.of(2, 3, 4, 5);

  private final WorldSettings settings;
  private final Timeline timeline = new Timeline();
  private final TraceLog log = new TraceLog(timeline::now);
  private final TreeMap<Integer, Machine> machines = new TreeMap<>();
  private final SplittableRandom random;
  private LongPredicate awaited = now -> false;
  private Consumer<Machine> onDecision = machine -> {};
  private long transactions;
  private long messages;
  private boolean calm;

  TwoPhaseCluster(WorldSettings settings) {
    this.settings = settings;
    this.random = new SplittableRandom(settings.seed());
    for (int id = 1; id <= 1 + PARTICIPANTS.size(); id++) {
      machines.put(id, new Machine(id));
    }
  }

  void start() {
    machines.values().forEach(Machine::start);
    new TwoPhaseComparison.Writers(timeline, this, log).start(settings.seed());
  }

  Timeline timeline() {
    return timeline;
  }

  TraceLog log() {
    return log;
  }

  Machine machine(int id) {
    return Optional.ofNullable(machines.get(id))
        .orElseThrow(() -> new IllegalArgumentException("there is no machine " + id));
  }

  /** Ends all faults, and starts the machines that are dead. */
  void calm() {
    calm = true;
    machines.values().forEach(Machine::start);
  }

  /** Runs {@code then} once, when machine 1 has stored a decision and has not sent it yet. */
  void onDecision(LongPredicate when, Consumer<Machine> then) {
    awaited = when;
    onDecision = then;
  }

  // ---------------------------------------------------------------- clients

  @Override
  public void write(String client, List<String> keys, Consumer<Boolean> then) {
    Machine coordinator = machine(1).up ? machine(1) : machine(2);
    if (!coordinator.up) {
      then.accept(false);
      return;
    }
    coordinator.begin(
        new Transaction(++transactions, coordinator.self, keys),
        verdict -> {
          if (verdict instanceof Verdict.Aborted aborted && aborted.holder() != 0) {
            String waiter = client + " " + aborted.key();
            log.addEvent(TraceLog.CLIENTS, "gateway", "Waits", aborted.holder(), waiter);
          }
          then.accept(verdict instanceof Verdict.Committed);
        });
  }

  // ---------------------------------------------------------------- the network

  private void send(int from, int to, CommitMessage message) {
    String id = "m" + ++messages;
    MessageSummary said = said(to, message);
    log.add(from, new Fact.Sent(id, to, said));
    if (from != to && chance(Knob.LOSS)) {
      log.add(from, new Fact.Lost(id, to, said));
      return;
    }
    Runnable arrival =
        () -> {
          if (machine(to).up) {
            log.add(to, new Fact.Received(id, from, said));
            machine(to).receive(from, message);
          } else {
            log.add(from, new Fact.Lost(id, to, said));
          }
        };
    timeline.in(from == to ? 1 + random.nextLong(30) : delay(), arrival);
    if (from != to && chance(Knob.DOUBLE)) {
      timeline.in(delay(), arrival);
    }
  }

  private long delay() {
    long usual = settings.get(Knob.DELAY) + random.nextLong(settings.get(Knob.JITTER) + 1);
    return chance(Knob.LATE) ? usual * (2 + random.nextInt(49)) : usual;
  }

  private boolean chance(Knob knob) {
    return settings.is(knob) && !calm && random.nextInt(1_000) < settings.get(knob);
  }

  /** The message as a diagram shows it, with the roles that send and receive it. */
  private static MessageSummary said(int to, CommitMessage message) {
    boolean answer =
        message instanceof CommitMessage.VoteYes
            || message instanceof CommitMessage.VoteNo
            || message instanceof CommitMessage.Ack;
    boolean question =
        message instanceof CommitMessage.DecisionRequest
            || message instanceof CommitMessage.Uncertain;
    boolean toCoordinator =
        answer || (message instanceof CommitMessage.DecisionRequest one && one.coordinator() == to);
    String sender = answer || question ? "participant" : "coordinator";
    String receiver = toCoordinator ? "coordinator" : "participant";
    return new MessageSummary(
        message.kind(), sender, receiver, "", message.number(), message.toString());
  }

  // ---------------------------------------------------------------- the machines

  /** A machine: its disk, and its roles while its process lives. */
  final class Machine implements Site {
    private static final long TICK = 20_000;

    private final int self;
    private final List<LogRecord> disk = new ArrayList<>();
    private Optional<Coordinator> coordinator = Optional.empty();
    private Optional<Participant> participant = Optional.empty();
    private final List<Consumer<Verdict>> clients = new ArrayList<>();

    /** Changes when a process starts or ends. */
    private int life;

    private boolean up;
    private long diskBusyUntil;

    private Machine(int self) {
      this.self = self;
    }

    void start() {
      if (up) {
        return;
      }
      up = true;
      life++;
      log.addEvent(self, "process", "Began", 0, "the process begins");
      List<LogRecord> records = List.copyOf(disk);
      coordinator = Optional.of(new Coordinator(self, PARTICIPANTS, this, records));
      if (PARTICIPANTS.contains(self)) {
        participant = Optional.of(new Participant(self, PARTICIPANTS, this, records));
      }
      tick(life);
    }

    private void tick(int ticking) {
      if (ticking == life) {
        coordinator.ifPresent(Coordinator::tick);
        participant.ifPresent(Participant::tick);
        timeline.in(TICK, () -> tick(ticking));
      }
    }

    /** Loses the writes that were not synced, and breaks the connections of the clients. */
    void kill() {
      if (!up) {
        return;
      }
      up = false;
      life++;
      diskBusyUntil = 0;
      coordinator = Optional.empty();
      participant = Optional.empty();
      log.addEvent(self, "process", "Ended", 0, "the process ends");
      List<Consumer<Verdict>> waiting = List.copyOf(clients);
      clients.clear();
      waiting.forEach(client -> client.accept(new Verdict.Aborted(0, "")));
    }

    private void begin(Transaction transaction, Consumer<Verdict> client) {
      clients.add(client);
      coordinator
          .orElseThrow()
          .begin(
              transaction,
              verdict -> {
                clients.remove(client);
                client.accept(verdict);
              });
    }

    private void receive(int from, CommitMessage message) {
      coordinator.ifPresent(role -> role.receive(from, message));
      participant.ifPresent(role -> role.receive(from, message));
    }

    @Override
    public void send(int to, CommitMessage message) {
      TwoPhaseCluster.this.send(self, to, message);
    }

    /** The disk does one sync after the other. */
    @Override
    public void write(LogRecord written, Runnable then) {
      int writer = life;
      long took = 50 + random.nextLong(settings.get(Knob.SYNC) + 1);
      diskBusyUntil = Math.max(diskBusyUntil, timeline.now()) + took;
      timeline.at(
          diskBusyUntil,
          () -> {
            if (writer == life) {
              synced(written, took);
            }
            if (writer == life) {
              then.run();
            }
          });
    }

    /** The decision of machine 1 may be the moment of the crash. */
    private void synced(LogRecord written, long took) {
      disk.add(written);
      boolean decision = written instanceof LogRecord.Committed;
      log.add(self, new Fact.Synced(decision ? "coordinator" : "participant", took));
      if (decision && self == 1 && awaited.test(timeline.now())) {
        awaited = now -> false;
        onDecision.accept(this);
      }
    }

    @Override
    public void happened(String name, long number, String text) {
      String role = name.equals("Decided") ? "coordinator" : "participant";
      log.addEvent(self, role, name, number, text);
    }

    @Override
    public long now() {
      return timeline.now() / 1_000;
    }
  }
}
