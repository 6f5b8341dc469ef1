package synod.tools.console.cluster;

import java.util.List;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/** {@code slow}: delays the syncs of a replica, until {@code heal} or the end of its process. */
public record SlowDiskCommand(ClusterClient client, Screen screen) {
  private static final String DEFAULT_MS = "200";
  private static final int MAX_MS = 1_000;

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "slow", List.of("REPLICA", "[MS]"), "make each sync of its disk take longer", this::slow);
  }

  private void slow(List<String> arguments) throws ConsoleCommand.Failed {
    String typed = arguments.size() > 1 ? arguments.get(1) : DEFAULT_MS;
    int ms = typed.matches("[0-9]{1,9}") ? Integer.parseInt(typed) : 0;
    if (ms < 1 || ms > MAX_MS) {
      throw new ConsoleCommand.Failed(
          "the delay is a number of milliseconds from 1 to " + MAX_MS + ", such as: slow 3 200");
    }
    Address replica = client.find(arguments.get(0));
    client.callReplica(replica, "SYNOD", "SLOW", String.valueOf(ms));
    screen.print(
        "ok: each sync of replica "
            + replica.id()
            + " takes "
            + ms
            + " ms longer; 'heal' ends that");
  }
}
