package synod.server.general;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Connections;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.server.call.Subcommands;
import synod.server.discovery.SentinelCommands;
import synod.server.monitoring.InfoText;
import synod.server.monitoring.ReplicaInfo;
import synod.transport.EventLoop;

/**
 * The commands with which a client greets the port that is only a sentinel. Many libraries send the
 * password of the master there as well, so every password is accepted, and none is checked.
 */
public final class SentinelPortCommands {
  private final String cluster;
  private final InfoText info = new InfoText();

  public SentinelPortCommands(
      Diagnostics replica,
      ServerSettings settings,
      SentinelCommands sentinel,
      Connections connections,
      EventLoop loop) {
    this.cluster = settings.cluster();
    info.add(
        "Server", new ReplicaInfo(replica, settings, new ServerStats(loop), loop)::sentinelServer);
    info.add("Clients", () -> Map.of("connected_clients", connections.presentCount()));
    info.add("Sentinel", sentinel::info);
  }

  public List<CommandSpec> specs() {
    List<CommandSpec> specs = new ArrayList<>(ConnectionCommands.basicSpecs());
    specs.addAll(
        List.of(
            CommandSpec.local("auth", -2, "Accepts every password", SentinelPortCommands::auth),
            CommandSpec.exclusive("hello", -1, "Chooses RESP2 or RESP3", LoginCommands::ofSentinel)
                .with(Trait.GREETS),
            CommandSpec.local("info", -1, "The state of the sentinel", info::answer),
            CommandSpec.local("role", 1, "sentinel, and the name of the master", this::role),
            new Subcommands("client", Category.CONNECTION, ClientCommands.ownSpecs())
                .spec("About this connection")));
    return specs;
  }

  private static void auth(Call call) {
    if (call.size() > 3) {
      throw CommandError.syntax();
    }
    call.answer(Reply.OK);
  }

  private void role(Call call) {
    call.answer(Reply.array(Reply.text("sentinel"), Reply.texts(List.of(cluster))));
  }
}
