package synod.benchmarks.jmh;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * What a replica's state machine takes to apply a slot of puts to keys that are there, and to read
 * one key, with few keys and with many.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(1)
public class KvStateMachineBenchmark {

  /** A machine that holds all its keys, and commands for the slots that come next. */
  @State(Scope.Thread)
  public static class Filled {
    private static final int VALUE_BYTES = 100;
    private static final int AT_ONCE = 50;

    /** A prime, so that it comes to all keys, and one that leads far away from key to key. */
    private static final int STRIDE = 7_919;

    private static final Bytes SET = Bytes.utf8("set");
    private static final Bytes GET = Bytes.utf8("get");
    private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

    @Param({"1000", "1000000"})
    public int filled;

    private final List<Bytes> keys = new ArrayList<>();
    private final Random random = new Random(1);
    private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
    private int at;
    private long number;

    @Setup
    public void fill() {
      for (int key = 0; key < filled; key++) {
        keys.add(Bytes.utf8(String.format(Locale.ROOT, "key-%08d", key)));
      }
      for (int put = 0; put < filled; put += AT_ONCE) {
        apply(puts(AT_ONCE));
      }
    }

    List<CommandResult> apply(Batch batch) {
      return machine.apply(machine.applied() + 1, batch);
    }

    Reply get() {
      return machine.read(List.of(GET, nextKey()), CallLimits.NONE);
    }

    /** Of one gateway, which has the answers to all that it sent before. */
    Batch puts(int count) {
      ByteArrayOutputStream payload = new ByteArrayOutputStream();
      long first = number + 1;
      for (int i = 0; i < count; i++) {
        number++;
        Command put = new Command.Call(List.of(SET, nextKey(), value()), CallLimits.NONE);
        payload.writeBytes(CommandCodec.encode(new CommandId(SESSION, number, first), put).array());
      }
      return new Batch(1, Bytes.of(payload.toByteArray()));
    }

    private Bytes nextKey() {
      at = (at + STRIDE) % keys.size();
      return keys.get(at);
    }

    private Bytes value() {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      return Bytes.of(value);
    }
  }

  /**
   * The slot that is applied next. No two are alike, since no command is applied twice, and
   * gateways encode them: so it is made anew outside of what is measured, though the clock that is
   * read for that adds some 50 ns.
   */
  @State(Scope.Thread)
  public static class Slot {
    @Param({"1", "16", "64"})
    public int puts;

    private Batch batch;

    @Setup(Level.Invocation)
    public void next(Filled filled) {
      batch = filled.puts(puts);
    }
  }

  @Benchmark
  public List<CommandResult> apply(Filled filled, Slot slot) {
    return filled.apply(slot.batch);
  }

  @Benchmark
  public Reply get(Filled filled) {
    return filled.get();
  }
}
