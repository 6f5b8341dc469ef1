package synod.server.monitoring;

import java.util.List;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Subcommands;

/**
 * {@code SLOWLOG}, and Valkey's {@code COMMANDLOG}. Of its three logs, those of large requests and
 * large replies are off, and so empty.
 */
public final class SlowLogCommands {
  private static final int DEFAULT_SLOW = 10;

  private final CommandMonitor monitor;

  public SlowLogCommands(CommandMonitor monitor) {
    this.monitor = monitor;
  }

  public List<CommandSpec> specs() {
    return List.of(slowlog().spec("Slow commands"), commandLog().spec("Slow commands"));
  }

  private Subcommands slowlog() {
    return new Subcommands(
        "slowlog",
        Category.SLOW,
        List.of(
            CommandSpec.admin("get", -2, "[count]: slow commands, the last 10", this::slow),
            CommandSpec.admin("len", 2, "The number of entries", this::slowCount),
            CommandSpec.admin("reset", 2, "Removes all entries", this::clearSlow)
                .with(Trait.AUDITED)));
  }

  private Subcommands commandLog() {
    return new Subcommands(
        "commandlog",
        Category.SLOW,
        List.of(
            CommandSpec.admin("get", 4, "count type: the last entries", this::entries),
            CommandSpec.admin("len", 3, "type: the number of entries", this::length),
            CommandSpec.admin("reset", 3, "type: removes all entries", this::reset)
                .with(Trait.AUDITED)));
  }

  // ---------------------------------------------------------------- SLOWLOG

  private void slow(Call call) {
    if (call.size() > 3) {
      throw new Arguments(call.arguments()).wrongSubcommand();
    }
    call.answer(latest(call.size() == 2 ? DEFAULT_SLOW : count(call)));
  }

  private Reply latest(long count) {
    return new Reply.Array(monitor.latestSlow(count).stream().map(SlowLogCommands::reply).toList());
  }

  private static long count(Call call) {
    long count = Decimal.parse(call.argument(2)).orElse(Long.MIN_VALUE);
    if (count < -1) {
      throw CommandError.of("count should be greater than or equal to -1");
    }
    return count == -1 ? Long.MAX_VALUE : count;
  }

  private static Reply reply(CommandMonitor.SlowCommand slow) {
    return Reply.array(
        new Reply.Int(slow.id()),
        new Reply.Int(slow.unixSeconds()),
        new Reply.Int(slow.micros()),
        new Reply.Array(slow.arguments().stream().<Reply>map(Reply.Bulk::new).toList()),
        Reply.text(slow.client().address()),
        Reply.text(slow.client().name()));
  }

  private void slowCount(Call call) {
    call.answer(new Reply.Int(monitor.slowCount()));
  }

  private void clearSlow(Call call) {
    monitor.clearSlow();
    call.answer(Reply.OK);
  }

  // ---------------------------------------------------------------- COMMANDLOG

  private void entries(Call call) {
    long wanted = count(call);
    call.answer(latest(isSlow(call, 3) ? wanted : 0));
  }

  private void length(Call call) {
    call.answer(new Reply.Int(isSlow(call, 2) ? monitor.slowCount() : 0));
  }

  private void reset(Call call) {
    if (isSlow(call, 2)) {
      monitor.clearSlow();
    }
    call.answer(Reply.OK);
  }

  private static boolean isSlow(Call call, int type) {
    if (call.is(type, "large-request") || call.is(type, "large-reply")) {
      return false;
    }
    if (!call.is(type, "slow")) {
      throw CommandError.of(
          "type should be one of the following: slow, large-request, large-reply");
    }
    return true;
  }
}
