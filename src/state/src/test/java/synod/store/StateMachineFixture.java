package synod.store;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Usage;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/** A state machine in memory, with helpers to apply slots. */
public final class StateMachineFixture {
  public static final long NOW = 1_000_000;
  public static final CallLimits LIMITS = new CallLimits(1000, 100_000, true);

  public static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

  public final MemoryState store = new MemoryState();
  private KvStateMachine machine = KvStateMachine.open(store);
  private long number;
  private long time = NOW;
  private int ownLevel = Level.NEWEST;

  public KvStateMachine machine() {
    return machine;
  }

  /** Advances the time in the log. */
  public StateMachineFixture advance(long ms) {
    time += ms;
    return this;
  }

  /** The next slots have this level, unless a call names another one. */
  public void useLevel(int level) {
    ownLevel = level;
  }

  public void reopen() {
    machine = KvStateMachine.open(store);
  }

  /** Applies one slot with these commands and returns their answers. */
  public List<Answer> apply(Command... commands) {
    List<Answer> answers = new ArrayList<>(applyAt(ownLevel, commands));
    while (answers.size() < commands.length) { // as a gateway sends deferred ones again
      number -= commands.length - answers.size();
      answers.addAll(
          applyAt(ownLevel, Arrays.copyOfRange(commands, answers.size(), commands.length)));
    }
    return answers;
  }

  /** The answers of the commands that the slot does not defer. */
  public List<Answer> apply(Batch batch) {
    return machine.apply(machine.applied() + 1, batch).stream()
        .filter(result -> !result.wasDeferred())
        .map(synod.paxos.CommandResult::answer)
        .map(AnswerCodec::decode)
        .toList();
  }

  /** Applies one slot at this level. */
  public List<Answer> applyAt(int level, Command... commands) {
    Batch newest = batch(commands);
    return apply(new Batch(level, newest.time(), newest.timeOfDay(), newest.commands()));
  }

  /** Applies one slot at this level and time of day. An error is a reply too. */
  public Reply applyAt(int level, long timeOfDay, Command command) {
    return replyOf(apply(new Batch(level, time, timeOfDay, batch(command).commands())).get(0));
  }

  /** Applies one slot in which each command comes from another gateway. */
  public List<Answer> applyFromManyGateways(Command... commands) {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (int i = 0; i < commands.length; i++) {
      long session = new SessionId(new ReplicaId(2 + i), 1).value();
      payload.writeBytes(CommandCodec.encode(new CommandId(session, 1, 1), commands[i]).array());
    }
    return apply(new Batch(time, Bytes.of(payload.toByteArray())));
  }

  /** Creates a batch in which every command has a new number. */
  Batch batch(Command... commands) {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (Command command : commands) {
      number++;
      CommandId id = new CommandId(SESSION, number, Math.max(1, number - 50));
      payload.writeBytes(CommandCodec.encode(id, command).array());
    }
    return new Batch(time, Bytes.of(payload.toByteArray()));
  }

  public Answer applyOne(Command command) {
    return apply(command).get(0);
  }

  public void noOp() {
    apply(Batch.noOp(time));
  }

  /** Describes a key: {@code none}, its value, or its value and the ms that it has left. */
  public String describe(String key) {
    String left = shown(read("pttl", key));
    String value = shown(read("get", key));
    return value.equals("-") ? "none" : value + (left.startsWith("-") ? "" : " " + left);
  }

  /** A reply in one line, with {@code -} for nil. */
  public static String shown(Reply reply) {
    if (reply instanceof Reply.Int integer) {
      return Long.toString(integer.value());
    } else if (reply instanceof Reply.Bulk bulk) {
      return bulk.bytes().utf8();
    } else if (reply instanceof Reply.Simple status) {
      return status.text();
    } else if (reply instanceof Reply.Failure failure) {
      return failure.text();
    } else if (reply instanceof Reply.Array array) {
      return array.items().stream()
          .map(StateMachineFixture::shown)
          .collect(Collectors.joining(" ", "[", "]"));
    }
    return reply instanceof Reply.Nil ? "-" : reply.toString();
  }

  Reply read(String... arguments) {
    return machine.read(Stream.of(arguments).map(Bytes::utf8).toList(), LIMITS);
  }

  public long version(String key) {
    return machine.versions(List.of(bytes(key))).get(0);
  }

  /** Does a command as a client sends it. An error is a reply too. */
  public Reply call(String request) {
    return call(argumentsOf(request));
  }

  public Reply call(List<Bytes> arguments) {
    boolean reads =
        RedisCommands.find(new Arguments(arguments))
            .filter(command -> command.usage().kind() == Usage.Kind.READ)
            .isPresent();
    if (reads) {
      return machine.read(arguments, LIMITS);
    }
    return replyOf(applyOne(new Command.Call(arguments, LIMITS)));
  }

  private static Reply replyOf(Answer answer) {
    return answer instanceof Answer.Refused refused
        ? new Reply.Failure(refused.reason())
        : ((Answer.Replied) answer).reply();
  }

  /** The command that a request becomes. */
  public static Command command(String request) {
    return new Command.Call(argumentsOf(request), LIMITS);
  }

  /** The arguments between blanks. {@code ~} is a blank in an argument. */
  public static List<Bytes> argumentsOf(String request) {
    return Arrays.stream(request.split(" ", -1))
        .map(argument -> Bytes.utf8(argument.replace('~', ' ')))
        .toList();
  }

  public static Bytes bytes(String text) {
    return Bytes.utf8(text);
  }

  public static Command arguments(String... arguments) {
    return new Command.Call(Stream.of(arguments).map(Bytes::utf8).toList(), LIMITS);
  }

  public static Command put(String key, String value) {
    return arguments("set", key, value);
  }

  /** Sets a key that expires after this many ms. */
  public static Command putFor(String key, String value, long ms) {
    return arguments("set", key, value, "px", Long.toString(ms));
  }

  public static Command cas(String key, long version, String value) {
    return arguments("synod", "cas", key, Long.toString(version), value);
  }

  public static Command increment(String key, long amount) {
    return arguments("incrby", key, Long.toString(amount));
  }

  public static Command expire(String key, long ms) {
    return arguments("pexpire", key, Long.toString(ms));
  }
}
