package synod.server.general;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.script.ReadOnlyScripts;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Guards.Guard;
import synod.server.call.Hold;
import synod.server.call.Holds;
import synod.transport.EventLoop;

/**
 * Holds back the requests of this server's clients for a time: {@code CLIENT PAUSE}. As in Redis, a
 * later pause neither shortens nor loosens an earlier one.
 */
public final class Pause implements Hold {
  static final long MAX_MS = TimeUnit.DAYS.toMillis(365);

  private final Holds holds;
  private final ReplicatedStore store;
  private final EventLoop loop;
  private final Connections connections;

  /**
   * The ids of the clients that had left before the pause began. Redis would have run their
   * requests by then, so the pause neither holds nor drops them.
   */
  private final Set<Long> exempt = new HashSet<>();

  /** The pause lasts until then, by the clock of the loop. */
  private long end;

  private boolean isOfWrites;

  /** As in Redis, {@code PUBLISH} counts as a write, and so does a script that may write. */
  private boolean mayWrite(Call call) {
    if (call.has(Trait.RUNS_QUEUED)) {
      return call.client().transaction().calls().stream().anyMatch(this::isWriteOfStore);
    }
    return writes(call.command().usage(), call.arguments());
  }

  private boolean isWriteOfStore(List<Bytes> request) {
    return writes(RedisCommands.find(new Arguments(request)).orElseThrow().usage(), request);
  }

  private boolean writes(Usage usage, List<Bytes> request) {
    return usage.kind().isWrite()
        && !store
            .state()
            .inspect(0, keys -> ReadOnlyScripts.includes(new Arguments(request), keys));
  }

  /** {@code holds} contains this one during a pause. */
  public Pause(Holds holds, ReplicatedStore store, EventLoop loop, Connections connections) {
    this.store = store;
    this.loop = loop;
    this.end = loop.now();
    this.holds = holds;
    this.connections = connections;
  }

  /** The commands that show or end a pause are never held. */
  @Override
  public boolean admits(Call call) {
    return call.answered()
        || passes(call)
        || (isOfWrites && !mayWrite(call))
        || exempt.contains(call.client().id())
        || remainingNanos() <= 0;
  }

  @Override
  public Optional<Guard> blocks(Call call) {
    return admits(call) ? Optional.empty() : Optional.of(Guard.BLOCKED);
  }

  private static boolean passes(Call call) {
    return call.has(Trait.PASSES_PAUSE)
        || (call.kind() == Kind.LOCAL && call.command().name().startsWith("synod|"));
  }

  /** Names the pause in the status of this replica; empty if there is none. */
  String describe() {
    long left = remainingNanos();
    if (left <= 0) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "%s of its clients wait for another %d s, as CLIENT PAUSE asked for; CLIENT UNPAUSE"
            + " ends that",
        isOfWrites ? "writes" : "all commands",
        TimeUnit.NANOSECONDS.toSeconds(left));
  }

  private long remainingNanos() {
    return end - loop.now();
  }

  /** {@code ms}: from 0 to {@link #MAX_MS}. */
  void begin(Client caller, long ms, boolean onlyWrites) {
    if (remainingNanos() <= 0) {
      connections.all().stream()
          .filter(Connection::hasEnded)
          .forEach(left -> exempt.add(left.client().id()));
    }
    exempt.remove(caller.id());
    isOfWrites = onlyWrites && (isOfWrites || remainingNanos() <= 0);
    end += Math.max(0, TimeUnit.MILLISECONDS.toNanos(ms) - remainingNanos());
    holds.add(this);
    loop.after(Duration.ofMillis(ms + 1), this::endIfOver);
  }

  private void endIfOver() {
    if (remainingNanos() <= 0) {
      end();
    }
  }

  void end() {
    end = loop.now();
    holds.remove(this);
    exempt.clear();
    connections.all().forEach(Connection::wake);
  }
}
