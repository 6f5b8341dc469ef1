package synod.tools.console.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import synod.base.Level;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** Shows which versions run, and ends an upgrade. */
public final class UpgradeCommand {
  private static final int TIMEOUT_MS = 3000;
  private static final Pattern VERSION = Pattern.compile("(?m)^synod_version:(\\S+)");

  private final ClusterClient client;
  private final Screen screen;

  public UpgradeCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "upgrade",
        List.of("[finish]"),
        "levels of log and versions; 'finish' ends an upgrade",
        this::run);
  }

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.isEmpty()) {
      show();
    } else {
      requireNoOldVersion();
      new EpochChange(client, screen, List.of("SYNOD", "UPGRADE", "FINISH")).make();
      screen.print("ok: the log has the newest level, and versions without it cannot return");
    }
  }

  /** A replica of an older version would answer OK: it knows no higher level than the log has. */
  private void requireNoOldVersion() throws ConsoleCommand.Failed {
    for (ReplicaFields replica : levels(client).values()) {
      if (replica.has("version") && replica.number("version") < Level.NEWEST) {
        throw new ConsoleCommand.Failed(
            "replica " + replica.id() + " runs an older version: upgrade it first");
      }
    }
  }

  private void show() throws ConsoleCommand.Failed {
    Map<Integer, ReplicaFields> answers = levels(client);
    Map<Integer, RespReply> infos = client.askAll(TIMEOUT_MS, "INFO", "server");
    TextTable table =
        new TextTable("id", "level of the log", "newest level of the version", "version");
    for (Address replica : client.replicas()) {
      Optional<ReplicaFields> levels = Optional.ofNullable(answers.get(replica.id()));
      table.add(
          List.of(
              String.valueOf(replica.id()),
              levels.map(one -> one.text("log")).orElse("-"),
              levels.map(one -> one.text("version")).orElse("no answer"),
              Optional.ofNullable(infos.get(replica.id()))
                  .flatMap(UpgradeCommand::version)
                  .orElse("-")));
    }
    screen.print(table);
  }

  private static Optional<String> version(RespReply info) {
    return VERSION.matcher(info.raw()).results().map(line -> line.group(1)).findFirst();
  }

  /** Of the members that answer, by their ids. */
  static Map<Integer, ReplicaFields> levels(ClusterClient client) throws ConsoleCommand.Failed {
    Map<Integer, ReplicaFields> levels = new TreeMap<>();
    client
        .askAll(TIMEOUT_MS, "SYNOD", "UPGRADE")
        .forEach((id, reply) -> {
          if (reply instanceof RespReply.Items) {
            levels.put(id, new ReplicaFields(id, reply.fields()));
          }
        });
    return levels;
  }
}
