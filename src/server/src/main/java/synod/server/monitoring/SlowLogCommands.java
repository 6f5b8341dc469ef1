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
            CommandSpec.admin("get", -2, "[count]: slow commands, the last 10", this::entries),
            CommandSpec.admin("len", 2, "The number of entries", this::length),
            CommandSpec.admin("reset", 2, "Removes all entries", this::reset).with(Trait.AUDITED)));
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

  private void entries(Call call) {
    if (call.is(0, "slowlog") && call.size() > 3) {
      throw new Arguments(call.arguments()).wrongSubcommand();
    }
    long wanted = call.size() == 2 ? DEFAULT_SLOW : count(call);
    var latest = monitor.latestSlow(isSlow(call, 3) ? wanted : 0);
    call.answer(new Reply.Array(latest.stream().map(SlowLogCommands::reply).toList()));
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
    boolean isSlow = type >= call.size() || call.is(type, "slow");
    if (!isSlow && !call.is(type, "large-request") && !call.is(type, "large-reply")) {
      throw CommandError.of(
          "type should be one of the following: slow, large-request, large-reply");
    }
    return isSlow;
  }
}
