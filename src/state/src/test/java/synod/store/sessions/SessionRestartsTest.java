package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.encoding.ByteWriter;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * Two replicas apply the same random requests to sessions, and one of them restarts now and then.
 * They must give the same answers and hold the same state, which adds up (I7). Sessions expire
 * together, gateways give up commands, and old requests come again. {@code -Dsessions.seed=N} runs
 * one seed.
 */
@Tag("slow")
class SessionRestartsTest {
  private static final int SEEDS = 100;
  private static final int SLOTS = 250;
  private static final int GATEWAYS = 3;
  private static final int CLIENTS = 40;

  @Test
  void aRestartChangesNoAnswerAndNoState() {
    int only = Integer.getInteger("sessions.seed", -1);
    for (int seed = Math.max(only, 0); seed < (only < 0 ? SEEDS : only + 1); seed++) {
      try {
        new Run(seed).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /** The present process of a replica, which numbers its requests. */
  private static final class Gateway {
    private final ReplicaId replica;
    private long incarnation = 1;
    private long last;

    Gateway(int replica) {
      this.replica = new ReplicaId(replica);
    }

    void restart() {
      incarnation++;
      last = 0;
    }

    long session() {
      return new SessionId(replica, incarnation).value();
    }
  }

  private static final class Run {
    private final SplittableRandom random;
    private final SessionRequest.Limits limits;
    private final KvStateMachine steady = KvStateMachine.open(new MemoryState());
    private final MemoryState disk = new MemoryState();
    private final List<Gateway> gateways = new ArrayList<>();
    private final List<Bytes> sent = new ArrayList<>();
    private KvStateMachine restarting = KvStateMachine.open(disk);
    private long time = 1;

    Run(int seed) {
      random = new SplittableRandom(seed);
      limits = new SessionRequest.Limits(500, 5 + random.nextInt(60));
      for (int replica = 1; replica <= GATEWAYS; replica++) {
        gateways.add(new Gateway(replica));
      }
    }

    void run() {
      for (int slot = 1; slot <= SLOTS; slot++) {
        boolean expires = random.nextInt(30) == 0;
        time += expires ? limits.timeoutMs() : random.nextInt(10);
        Batch batch = new Batch(Level.NEWEST, time, time, requests());
        assertEquals(steady.apply(slot, batch), restarting.apply(slot, batch), "slot " + slot);
        assertEquals(steady.summary(), restarting.summary(), "slot " + slot);
        if (random.nextInt(20) == 0) {
          assertEquals(steady.audit().counted(), steady.summary(), "slot " + slot);
          restarting = KvStateMachine.open(disk);
        }
      }
    }

    private Bytes requests() {
      List<Bytes> all = new ArrayList<>();
      for (int count = random.nextInt(4); count > 0; count--) {
        boolean again = !sent.isEmpty() && random.nextInt(5) == 0;
        all.add(again ? sent.get(random.nextInt(sent.size())) : next());
      }
      ByteWriter joined = new ByteWriter(all.stream().mapToInt(Bytes::size).sum());
      all.forEach(joined::raw);
      return joined.done();
    }

    private Bytes next() {
      Gateway from = gateways.get(random.nextInt(GATEWAYS));
      if (random.nextInt(60) == 0) {
        from.restart();
      }
      boolean retries = from.last > 0 && random.nextInt(6) == 0;
      long number = retries ? from.last : ++from.last;
      long below = Math.max(0, number - random.nextInt(6));
      Bytes request = CommandCodec.encode(new CommandId(from.session(), number, below), request());
      sent.add(request);
      return request;
    }

    private SessionRequest request() {
      Gateway other = gateways.get(random.nextInt(GATEWAYS));
      long session = random.nextInt(4) == 0 ? other.session() : 1L + random.nextInt(CLIENTS);
      long number = 1L + random.nextInt(12);
      return switch (random.nextInt(10)) {
        case 0, 1, 2 -> new SessionRequest.Open(limits);
        case 3 -> new SessionRequest.Resume(session);
        case 4 -> new SessionRequest.Close(session);
        case 5 -> new SessionRequest.GetOutcome(session, number);
        case 6 -> new SessionRequest.GiveUp(limits);
        case 7 -> SessionRequest.Refuse.of(numbered(session, number), "OOM no room");
        default -> new SessionRequest.Execute(numbered(session, number));
      };
    }

    private Command.Numbered numbered(long session, long number) {
      long below = random.nextInt(3) == 0 ? random.nextLong(number + 1) : 0;
      Command add = SessionFixture.increment("k" + random.nextInt(5));
      return new Command.Numbered(new CommandId(session, number, below), add);
    }
  }
}
