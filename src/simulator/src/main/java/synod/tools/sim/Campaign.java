package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.Swarm;

/** Runs many seeds on one or more threads, until all are done or one fails. */
final class Campaign {
  private final AtomicLong next;
  private final long end;
  private final TreeMap<String, Long> events = new TreeMap<>();
  private final List<FailedSeed> failed = new ArrayList<>();
  private long runs;
  private long empty;
  private long chosen;
  private long answered;
  private long outcomes;
  private long notDone;
  private long excused;

  /** A seed whose run failed. */
  record FailedSeed(long seed, Simulation.Failure failure) {
    /** The smallest script that was found to fail in the same way. */
    Script shrunk(int trials) {
      return new Shrinker(Simulation::of, failure.name(), trials).shrink(Swarm.draw(seed));
    }

    /** With the version of the sources: the same seed means another run in another version. */
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "seed %d of %s: %s", seed, sourceVersion(), failure);
    }
  }

  /** Runs the seeds {@code first} to {@code first + count - 1}. */
  Campaign(long first, long count) {
    this.next = new AtomicLong(first);
    this.end = first + count;
  }

  /** Runs seeds on this thread. */
  void work(BooleanSupplier stop) {
    while (!stop.getAsBoolean() && failed().isEmpty()) {
      long seed = next.getAndIncrement();
      if (seed >= end) {
        return;
      }
      add(seed, Simulation.of(Swarm.draw(seed)));
    }
  }

  private synchronized void add(long seed, Simulation.Result result) {
    runs++;
    empty += result.isEmpty() ? 1 : 0;
    chosen += result.chosen();
    answered += result.answered();
    outcomes += result.outcomes();
    notDone += result.notDone();
    excused += result.excused() ? 1 : 0;
    result.events().forEach((name, count) -> events.merge(name, count, Long::sum));
    result.failure().ifPresent(failure -> failed.add(new FailedSeed(seed, failure)));
  }

  synchronized List<FailedSeed> failed() {
    return List.copyOf(failed);
  }

  synchronized long runs() {
    return runs;
  }

  /** Unknown outcomes that turned out to be done. */
  synchronized long outcomes() {
    return outcomes;
  }

  /** Unknown outcomes that turned out to be not done. */
  synchronized long notDone() {
    return notDone;
  }

  /** Runs that ended early: see {@link Simulation.Result#excused}. */
  synchronized long excused() {
    return excused;
  }

  /** How often each kind of event happened. */
  synchronized Map<String, Long> events() {
    return new TreeMap<>(events);
  }

  @Override
  public synchronized String toString() {
    return String.format(
        Locale.ROOT,
        "%d histories (%d empty, %d excused), %d slots chosen, %d requests done, %d strays",
        runs,
        empty,
        excused,
        chosen,
        answered,
        events.getOrDefault(Simulation.STRAY, 0L));
  }

  /** The commit in the working directory, and whether files have changed since. */
  private static String sourceVersion() {
    String unknown = "an unknown commit";
    try {
      Process git = new ProcessBuilder("git", "describe", "--always", "--dirty").start();
      git.getOutputStream().close();
      String commit = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
      boolean ended = git.waitFor(10, TimeUnit.SECONDS);
      return ended && git.exitValue() == 0 ? "commit " + commit : unknown;
    } catch (IOException e) {
      return unknown;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown;
    }
  }
}
