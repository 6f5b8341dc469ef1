package synod.store.sessions;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** A state machine whose slots contain one command each, with helpers for sessions. */
public final class SessionFixture {
  public static final SessionRequest.Limits LIMITS = new SessionRequest.Limits(1_000, 4);

  private final MemoryState store = new MemoryState();
  private KvStateMachine machine = KvStateMachine.open(store);
  private long time = 1;
  private int level = Level.NEWEST;
  private long number;

  public KvStateMachine machine() {
    return machine;
  }

  public Tables tables() {
    return store.tables();
  }

  public long size(Table table) {
    return store.tables().size(table);
  }

  /** Restarts the process. */
  public void reopen() {
    machine = KvStateMachine.open(store);
  }

  /** Applies later commands as a leader of this level has stamped them. */
  public void stampWith(int levelOfLeader) {
    level = levelOfLeader;
  }

  public void advance(long ms) {
    time += ms;
  }

  /** Applies a command of a gateway that sends each command once. */
  public Answer apply(Command command) {
    return AnswerCodec.decode(apply(id(), command).get(0).answer());
  }

  private CommandId id() {
    number++;
    return new CommandId(new SessionId(new ReplicaId(9), 1).value(), number, number);
  }

  /** Applies both commands in one slot. */
  void applyTogether(Command first, Command second) {
    Bytes one = CommandCodec.encode(id(), first);
    Bytes two = CommandCodec.encode(id(), second);
    Bytes both = new ByteWriter(one.size() + two.size()).raw(one).raw(two).done();
    machine.apply(machine.applied() + 1, new Batch(level, time, time, both));
  }

  public List<CommandResult> apply(CommandId id, Command command) {
    Batch batch = new Batch(level, time, time, CommandCodec.encode(id, command));
    return machine.apply(machine.applied() + 1, batch);
  }

  public Answer request(SessionRequest request) {
    return apply(request);
  }

  public long open() {
    return alive(request(new SessionRequest.Open(LIMITS))).session();
  }

  public static SessionAnswer.Alive alive(Answer answer) {
    return (SessionAnswer.Alive) answer;
  }

  public Answer execute(long session, long number, Command command) {
    return execute(session, number, 0, command);
  }

  public Answer execute(long session, long number, long acknowledgedBelow, Command command) {
    return apply(execute(new CommandId(session, number, acknowledgedBelow), command));
  }

  public static Command execute(CommandId id, Command command) {
    return new SessionRequest.Execute(new Command.Numbered(id, command));
  }

  Answer outcome(long session, long number) {
    return request(new SessionRequest.GetOutcome(session, number));
  }

  public static Answer refusal(SessionAnswer.Reason reason) {
    return new SessionAnswer.Refusal(reason);
  }

  static Answer applied(Answer answer) {
    return new SessionAnswer.Applied(answer);
  }

  public static Command increment(String key) {
    return Command.Call.of("incr", key);
  }

  /** Returns how often the key was incremented. */
  long count(String key) {
    Bytes get = Bytes.utf8("get");
    return machine.read(List.of(get, Bytes.utf8(key)), CallLimits.NONE) instanceof Reply.Bulk bulk
        ? Long.parseLong(bulk.bytes().utf8())
        : 0;
  }
}
