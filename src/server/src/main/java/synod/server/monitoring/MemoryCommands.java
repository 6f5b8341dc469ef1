package synod.server.monitoring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.diagnostics.ProcessHeap;
import synod.diagnostics.Status;
import synod.heap.Accounts;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.ServerStats;
import synod.transport.EventLoop;

/** The subcommands of {@code MEMORY} about the whole replica. */
public final class MemoryCommands {
  /** The answer of a Redis whose allocator has no statistics. */
  private static final Reply NO_ALLOCATOR =
      new Reply.Verbatim("Stats not supported for the current allocator");

  /** A snapshot that has just begun shows its progress after this time. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Diagnostics replica;
  private final ServerStats stats;
  private final Accounts clients;
  private boolean isPurging;

  public MemoryCommands(Diagnostics replica, ServerStats stats, Accounts clients) {
    this.replica = replica;
    this.stats = stats;
    this.clients = clients;
  }

  public List<CommandSpec> specs() {
    return List.of(
        spec("stats", "The memory of this replica", this::stats),
        spec("doctor", "How full the store is", this::doctor),
        spec("malloc-stats", "The JVM has none", () -> NO_ALLOCATOR),
        CommandSpec.local("purge", 2, "Gives free memory back to the system", this::purge)
            .in(Category.SLOW));
  }

  /** It keeps its place among the replies, so that it follows a delete in the same pipeline. */
  private void purge(Call call) {
    call.afterAnswer(() -> {
      if (!isPurging) {
        isPurging = true;
        purgeWhenIdle(call.connection().loop());
      }
    });
    call.answer(Reply.OK);
  }

  /** A snapshot keeps deleted keys until it ends, and later slots free those of a database. */
  private void purgeWhenIdle(EventLoop loop) {
    loop.after(
        PAUSE,
        () -> {
          if (replica.upkeep().progress().isEmpty() && !replica.state().hasGarbage()) {
            isPurging = false;
            ProcessHeap.shrinkTo(replica.state().memory());
          } else {
            purgeWhenIdle(loop);
          }
        });
  }

  private static CommandSpec spec(String name, String summary, Supplier<Reply> answer) {
    return CommandSpec.local(name, 2, summary, call -> call.answer(answer.get())).in(Category.SLOW);
  }

  private Reply stats() {
    Status status = replica.status();
    long used = replica.state().footprint();
    long data = status.resources().memory();
    Map<String, Long> fields = new LinkedHashMap<>();
    fields.put("peak.allocated", stats.peakMemory(used));
    fields.put("total.allocated", used);
    fields.put("clients.normal", clients.used());
    fields.put("keys.count", status.keys());
    fields.put("keys.bytes-per-key", status.keys() == 0 ? 0 : data / status.keys());
    fields.put("dataset.bytes", data);
    return Reply.pairs(fields, Reply.Int::new);
  }

  private Reply doctor() {
    Status.Resources resources = replica.status().resources();
    return new Reply.Verbatim(
        String.format(
            Locale.ROOT,
            """
            The data takes %s of %s (store.max-memory). Beyond that, adding data gets OOM.
            Requests and replies take %s of the %s that the heap has for them.
            """,
            ReplicaInfo.forHumans(resources.memory()),
            ReplicaInfo.forHumans(resources.maxMemory()),
            ReplicaInfo.forHumans(clients.used()),
            ReplicaInfo.forHumans(clients.size())));
  }
}
