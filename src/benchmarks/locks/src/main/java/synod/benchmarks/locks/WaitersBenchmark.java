package synod.benchmarks.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.Servers;
import synod.benchmarks.redis.SynodStore;
import synod.client.HeldLock;
import synod.client.SynodClient;

/**
 * The hand-over of a lock among few and among many waiters. Each owner releases the lock at once
 * and joins the queue again, so the time from one owner to the next includes all work for a waiter.
 */
final class WaitersBenchmark implements Benchmark {
  private static final int FEW = 30;
  private static final int MANY = 3000;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** No waiter has to renew its place during a run. That work does not depend on hand-overs. */
  private static final Duration TIME_TO_LIVE = Duration.ofMinutes(30);

  private record Owner(SynodClient client, CompletableFuture<HeldLock> lock) {}

  /** One lock, whose waiters share clients of their own: one at each replica. */
  private static final class Waiters {
    private final String key;
    private final BlockingQueue<Owner> owners = new LinkedBlockingQueue<>();

    Waiters(Servers servers, int count) {
      key = "lock-" + count;
      List<SynodClient> clients = new ArrayList<>();
      for (int i = 0; i < Cluster.SIZE; i++) {
        clients.add(SynodClient.connect("127.0.0.1:" + servers.port(i)));
      }
      for (int i = 0; i <= count; i++) {
        join(clients.get(i % clients.size()));
      }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the turn reports a failure
    private void join(SynodClient client) {
      CompletableFuture<HeldLock> lock = client.lock(key, TIME_TO_LIVE).acquire();
      lock.whenComplete((held, failure) -> owners.add(new Owner(client, lock)));
    }

    /** Returns the mean time of a hand-over in ms. */
    double turn(Duration length) throws Exception {
      long start = System.nanoTime();
      int count = 0;
      for (; System.nanoTime() - start < length.toNanos(); count++) {
        Owner owner = owners.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (owner == null) {
          throw new TimeoutException("no waiter got " + key);
        }
        owner.lock().get().release().get();
        join(owner.client());
      }
      return (System.nanoTime() - start) / 1e6 / count;
    }
  }

  public static void main(String[] arguments) {
    new WaitersBenchmark().runAndExit(List.of(arguments));
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    Servers synod = new SynodStore(workspace);
    synod.start();
    Waiters few = new Waiters(synod, FEW);
    Waiters many = new Waiters(synod, MANY);
    awaitWaiters(synod);
    few.turn(options.warmUp(8));
    many.turn(options.warmUp(8));
    List<Double> ofFew = new ArrayList<>();
    List<Double> ofMany = new ArrayList<>();
    for (int round = 0; round < options.rounds(10); round++) {
      // The replicas still get faster, so neither lock may always come second.
      if (round % 2 == 0) {
        ofFew.add(few.turn(options.turn(1)));
      }
      ofMany.add(many.turn(options.turn(1)));
      if (round % 2 == 1) {
        ofFew.add(few.turn(options.turn(1)));
      }
    }
    print(Figures.of(ofFew), Figures.of(ofMany));
  }

  private static void awaitWaiters(Servers synod) throws Exception {
    long start = System.nanoTime();
    while (!synod.call(0, "INFO", "clients").contains("lock_waiters:" + (FEW + MANY))) {
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw new TimeoutException("not all waiters have joined their queues");
      }
      Thread.sleep(200);
    }
  }

  private static void print(Figures few, Figures many) {
    MarkdownTable table =
        MarkdownTable.print("ms for a hand-over", List.of("median turn", "all turns"));
    table.row(FEW + " waiters", List.of(few.median(), few.range()));
    table.row(MANY + " waiters", List.of(many.median(), many.range()));
    table.row("ratio", List.of(many.median() / few.median(), ""));
  }
}
