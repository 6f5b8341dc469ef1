package synod.tools.console.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** Shows whether the cluster reads under leases, and turns them on or off. */
public final class LeasesCommand {
  private static final int TIMEOUT_MS = 3000;

  private final ClusterClient client;
  private final Screen screen;

  public LeasesCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "leases", List.of("[on|off]"), "reads without a round trip, which trust clocks", this::run);
  }

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    String choice = String.join(" ", arguments).toLowerCase(Locale.ROOT);
    switch (choice) {
      case "on" ->
          turn(
              "ON",
              "ok: leases are on. A leader whose clock stands still, as in a frozen virtual"
                  + " machine, may answer with old values");
      case "off" -> turn("OFF", "ok: leases are off. A quorum confirms every read");
      default -> show();
    }
  }

  private void turn(String choice, String result) throws ConsoleCommand.Failed {
    new EpochChange(client, screen, List.of("SYNOD", "LEASES", choice)).make();
    screen.print(result);
  }

  private void show() throws ConsoleCommand.Failed {
    Map<Integer, RespReply> answers = client.askAll(TIMEOUT_MS, "SYNOD", "LEASES");
    if (answers.isEmpty()) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    TextTable table = new TextTable("id", "leases", "lease left", "reads under a lease");
    for (Address replica : client.replicas()) {
      table.add(row(replica.id(), Optional.ofNullable(answers.get(replica.id()))));
    }
    screen.print(table);
  }

  private static List<String> row(int id, Optional<RespReply> answer) {
    if (answer.isPresent() && answer.get() instanceof RespReply.Items) {
      ReplicaFields fields = new ReplicaFields(id, answer.get().fields());
      long left = fields.number("lease_ms");
      return List.of(
          String.valueOf(id),
          fields.text("leases"),
          left > 0 ? left + " ms" : "-",
          fields.text("lease_reads"));
    }
    String why =
        answer.orElse(null) instanceof RespReply.Failure failure ? failure.message() : "no answer";
    return List.of(String.valueOf(id), "-", "-", why);
  }
}
