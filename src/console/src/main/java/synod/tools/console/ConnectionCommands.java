package synod.tools.console;

import java.util.List;
import synod.diagnostics.Fact;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.EventStream;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/** The commands that choose the replicas to talk to and to listen to. */
record ConnectionCommands(ClusterClient client, Screen screen, ConsoleCommand.Waiter waiter) {
  List<ConsoleCommand> all() {
    return List.of(
        new ConsoleCommand(
            "events",
            List.of("[REPLICA|all]"),
            "follow events, 'all' with every slot; Enter ends",
            this::events),
        new ConsoleCommand(
            "use",
            List.of("REPLICA|any"),
            "talk to that replica only; 'any' undoes it",
            this::use));
  }

  private void events(List<String> arguments) throws ConsoleCommand.Failed {
    boolean all = arguments.equals(List.of("all"));
    List<Address> replicas =
        arguments.isEmpty() || all ? client.replicas() : List.of(client.find(arguments.get(0)));
    try (EventStream events =
        new EventStream(
            replicas,
            (id, event) -> {
              if (all || event.severity() != Fact.Severity.DEBUG) {
                screen.print(id + "  " + event.text());
              }
            })) {
      waiter.await(events.ended());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void use(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.get(0).equals("any")) {
      client.useAny();
      screen.print("ok: commands go to any replica that answers");
    } else {
      Address replica = client.find(arguments.get(0));
      client.useOnly(replica);
      screen.print("ok: commands go to " + replica);
    }
  }
}
