package synod.benchmarks.jmh;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * The time that the state machine needs for both ends of a short queue and of a long one. An
 * operation leaves the length as it was. Each of its writes has a slot of its own, so that none
 * cancels another before it reaches the tables. The percentiles show pauses.
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(
    value = 1,
    jvmArgsAppend = {"-Xms2g", "-Xmx2g", "-Xmn64m"})
public class QueueBenchmark {
  private static final String JOB = "j".repeat(16);

  /** A state machine with the queue {@code q}. */
  @State(Scope.Thread)
  public abstract static class Queue {
    private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

    @Param({"10", "10000000"})
    public int length;

    private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
    private long number;

    /** Applies one slot. A command that fails would be fast, so it ends the benchmark. */
    void apply(List<List<Bytes>> calls) {
      ByteArrayOutputStream payload = new ByteArrayOutputStream();
      long first = number + 1;
      for (List<Bytes> arguments : calls) {
        Command call = new Command.Call(arguments, CallLimits.NONE);
        payload.writeBytes(
            CommandCodec.encode(new CommandId(SESSION, ++number, first), call).array());
      }
      Batch batch = new Batch(1, Bytes.of(payload.toByteArray()));
      for (CommandResult result : machine.apply(machine.applied() + 1, batch)) {
        Answer answer = AnswerCodec.decode(result.answer());
        Invariant.check(answer instanceof Answer.Replied, "a command has failed: %s", answer);
      }
    }

    void write(String... arguments) {
      apply(List.of(arguments(arguments)));
    }

    Reply read(String... arguments) {
      return machine.read(arguments(arguments), CallLimits.NONE);
    }

    void checkLength(String command) {
      Reply found = read(command, "q");
      Invariant.check(found.equals(new Reply.Int(length)), "the length is %s", found);
    }
  }

  /** The queue is a list. */
  public static class OfList extends Queue {
    private static final int AT_ONCE = 1000;

    @Setup
    public void fill() {
      for (int left = length; left > 0; left -= AT_ONCE) {
        List<Bytes> push = new ArrayList<>(arguments("rpush", "q"));
        push.addAll(Collections.nCopies(Math.min(left, AT_ONCE), Bytes.utf8(JOB)));
        apply(List.of(push));
      }
    }

    @TearDown
    public void check() {
      checkLength("llen");
    }
  }

  /** The queue is a stream, and the group {@code g} reads at its old end. */
  public static class OfStream extends Queue {
    private static final int AT_ONCE = 200;

    /** The sequence number in the id of the oldest entry. */
    private long oldest;

    @Setup
    public void fill() {
      write("xgroup", "create", "q", "g", "0", "mkstream");
      List<Bytes> add = arguments("xadd", "q", "1-*", "job", JOB);
      for (int left = length; left > 0; left -= AT_ONCE) {
        apply(Collections.nCopies(Math.min(left, AT_ONCE), add));
      }
    }

    @TearDown
    public void check() {
      checkLength("xlen");
      Reply pending = ((Reply.Array) read("xpending", "q", "g")).items().get(0);
      Invariant.check(pending.equals(new Reply.Int(0)), "entries are pending: %s", pending);
    }
  }

  private static List<Bytes> arguments(String... arguments) {
    return Stream.of(arguments).map(Bytes::utf8).toList();
  }

  /** Two items pass in one direction and one in the other, so the list moves through the table. */
  @Benchmark
  public List<Reply> list(OfList queue) {
    queue.write("rpush", "q", JOB, JOB);
    queue.write("lpop", "q", "2");
    queue.write("lpush", "q", JOB);
    queue.write("rpop", "q");
    return List.of(queue.read("lindex", "q", "0"), queue.read("lindex", "q", "-1"));
  }

  /** A job is added, and the oldest one is delivered, acknowledged and trimmed. */
  @Benchmark
  public List<Reply> stream(OfStream queue) {
    queue.write("xadd", "q", "1-*", "job", JOB);
    queue.write("xreadgroup", "group", "g", "worker", "count", "1", "streams", "q", ">");
    queue.write("xack", "q", "g", "1-" + queue.oldest++);
    queue.write("xtrim", "q", "maxlen", Integer.toString(queue.length));
    return List.of(
        queue.read("xrange", "q", "-", "+", "count", "1"),
        queue.read("xrevrange", "q", "+", "-", "count", "1"));
  }
}
