package synod.server.general;

import java.time.Instant;
import java.util.List;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.CommandStats;
import synod.server.call.CommandTable;
import synod.server.call.ServerStats;
import synod.server.call.Subcommands;
import synod.server.monitoring.InfoText;
import synod.server.monitoring.ReplicaInfo;

/** The commands about the server: {@code INFO}, {@code CONFIG} and their like. */
public final class ServerCommands {

  private final CommandTable table;
  private final InfoText info;
  private final ServerStats stats;

  public ServerCommands(CommandTable table, InfoText info, ServerStats stats) {
    this.stats = stats;
    this.table = table;
    this.info = info;
  }

  public List<CommandSpec> specs() {
    CommandSpec resetStat =
        CommandSpec.admin("resetstat", 2, "Sets the counters of INFO to 0", this::resetStats);
    CommandSpec modules = CommandSpec.admin("list", 2, "None", call -> call.answer(Reply.array()));
    return List.of(
        CommandSpec.local("info", -1, "The state of the server", info::answer)
            .in(Category.DANGEROUS),
        new Subcommands("config", Category.SLOW, List.of(resetStat.with(Trait.AUDITED)))
            .spec("Settings")
            .with(Trait.HAS_SECRETS),
        CommandSpec.local("lolwut", -1, "The version of Synod", ServerCommands::version)
            .in(Category.READ, Category.FAST),
        CommandSpec.local("time", 1, "Seconds since 1970, and microseconds", ServerCommands::time)
            .with(Trait.IGNORES_DATA)
            .in(Category.FAST),
        new Subcommands("module", Category.SLOW, List.of(modules)).spec("There are no modules"));
  }

  private static void version(Call call) {
    if (call.size() > 2 && call.is(1, "VERSION")) {
      call.integer(2);
    }
    call.answer(new Reply.Verbatim("Synod ver. " + ReplicaInfo.SYNOD_VERSION + "\n"));
  }

  private void resetStats(Call call) {
    stats.reset();
    table.stats().values().forEach(CommandStats::reset);
    call.answer(Reply.OK);
  }

  private static void time(Call call) {
    Instant now = call.connection().loop().timeOfDay();
    call.answer(
        Reply.texts(
            List.of(Long.toString(now.getEpochSecond()), Long.toString(now.getNano() / 1000))));
  }
}
