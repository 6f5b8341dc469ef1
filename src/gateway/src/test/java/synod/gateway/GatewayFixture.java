package synod.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.SessionId;

/** Drives the gateway of replica 4 and records its messages and outcomes. */
abstract class GatewayFixture {
  static final ReplicaId SELF = new ReplicaId(4);
  static final Ballot LEADER = new Ballot(3, new ReplicaId(1));
  static final long SESSION = new SessionId(SELF, 1).value();
  static final long FIRST_READ = PendingReads.firstId(SESSION);
  static final int RETRY = 500;
  static final int GIVE_UP = 10_000;

  static final SessionRequest.Limits LIMITS = new SessionRequest.Limits(60_000, 4);

  /** Five replicas in their first epoch, until a test says otherwise. */
  static final class Members implements MemberView {
    final Map<ReplicaId, Verdict> verdicts = new TreeMap<>();
    final Map<ReplicaId, List<Epoch.Address>> announced = new TreeMap<>();
    Map<ReplicaId, Epoch.Address> askedAt = Map.of();
    Epoch epoch =
        Epoch.of(
            synod.paxos.Members.of(IntStream.rangeClosed(1, 5).mapToObj(ReplicaId::new).toList()));

    @Override
    public Epoch epoch() {
      return epoch;
    }

    @Override
    public int level() {
      return epoch.level();
    }

    @Override
    public Verdict compared(ReplicaId replica) {
      return verdicts.getOrDefault(replica, Verdict.EQUAL);
    }

    @Override
    public Optional<Incarnation> met(ReplicaId replica) {
      return Optional.empty();
    }

    @Override
    public List<Epoch.Address> announced(ReplicaId replica) {
      return announced.getOrDefault(replica, List.of());
    }

    @Override
    public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
      askedAt = Map.copyOf(addresses);
    }
  }

  final List<Envelope<?>> sent = new ArrayList<>();
  final List<Outcome> outcomes = new ArrayList<>();
  final Outbox out =
      Outbox.speaking(new Outbox.Owner(SELF, new MemoryJournal(), sent::add, event -> {}));
  final Members members = new Members();
  final TestHost host = new TestHost();
  final Gateway gateway =
      new Gateway(
          new Gateway.Settings(
              SESSION, 200, 1_000, new Gateway.Settings.Timing(RETRY, GIVE_UP), LIMITS),
          members,
          TestHost.unlimited(),
          host);

  @BeforeEach
  void start() {
    gateway.start(0, out);
  }

  void leader(Ballot ballot) {
    receive(new Message.Leader(ballot));
  }

  void receive(Message.ToGateway message) {
    gateway.receive(new Envelope<>(SELF, SELF, message), out);
    release();
  }

  /** Answers the command that opens the session. Tests count from the next one. */
  void release() {
    out.release();
    if (sent.removeIf(envelope -> arguments(envelope.message()).equals("submit [0]"))) {
      receive(new Message.Applied(0, List.of(new CommandResult(SESSION, 1, AnswerCodec.DONE))));
    }
  }

  void put(String value) {
    gateway.write(command(value), outcomes::add);
    gateway.flush(out);
    release();
  }

  static Command command(String value) {
    return Command.Call.of("set", "k", value);
  }

  void read() {
    gateway.read(outcomes::add);
    gateway.flush(out);
    release();
  }

  static Message.ReadIndex index(long read, long slot) {
    return new Message.ReadIndex(FIRST_READ + read, slot);
  }

  void tick(long now) {
    gateway.tick(now, out);
    release();
  }

  void applied(long slot, long... numbers) {
    List<CommandResult> results = new ArrayList<>();
    for (long number : numbers) {
      results.add(new CommandResult(SESSION, number + 1, AnswerCodec.DONE));
    }
    receive(new Message.Applied(slot, results));
  }

  /** The number of the last question for a receipt among the messages. */
  long question() {
    return sent.stream()
        .map(Envelope::message)
        .filter(Message.AskReceipt.class::isInstance)
        .map(Message.AskReceipt.class::cast)
        .reduce((earlier, later) -> later)
        .orElseThrow()
        .question();
  }

  /** Answers the last question as a leader that has none of the commands. Clears the messages. */
  void commandsAreLost() {
    long question = question();
    sent.clear();
    receive(new Message.Receipt(question, 0, false));
  }

  /** Returns the messages since the last call. Commands appear as their numbers. */
  List<String> sent() {
    List<String> arguments = new ArrayList<>();
    for (Envelope<?> envelope : sent) {
      arguments.add(envelope.to() + " " + arguments(envelope.message()));
    }
    sent.clear();
    return arguments;
  }

  static String arguments(Message message) {
    if (message instanceof Message.Submit submit) {
      return "submit "
          + CommandCodec.decode(submit.commands()).stream().map(c -> c.id().number() - 1).toList();
    }
    if (message instanceof Message.AskReceipt) {
      return "ask";
    }
    return message instanceof Message.Read read
        ? "read " + (read.id() - FIRST_READ)
        : message.toString();
  }

  static CommandResult result(long number, SessionAnswer answer) {
    return new CommandResult(SESSION, number + 1, AnswerCodec.encode(answer));
  }
}
