package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** The commands that show the replicas, control them, and inject faults. */
public final class ReplicaCommands {
  public static final List<String> ROLES = List.of("proposer", "acceptor", "learner", "elector");

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;
  private final Predicate<Address> printImports;

  /** {@code printImports}: see {@link ClusterStatus#printTo}. */
  public ReplicaCommands(
      ClusterClient client, Screen screen, Launcher launcher, Predicate<Address> printImports) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
    this.printImports = printImports;
  }

  public List<ConsoleCommand> all() {
    List<String> replica = List.of("REPLICA");
    return List.of(
        new ConsoleCommand("status", List.of(), "all replicas in one table", arguments -> status()),
        new ConsoleCommand("leader", List.of(), "the replica that leads", arguments -> leader()),
        new ConsoleCommand(
            "log",
            List.of("[FROM]", "[COUNT]"),
            "applied slots; the last 20 unless given",
            this::log),
        ConsoleCommand.ofLauncher(
            "costs",
            "the most expensive clients, commands and keys",
            arguments -> new CostsCommand(client, screen).run(arguments)),
        new ConsoleCommand(
            "metrics",
            List.of("[REPLICA]"),
            "metrics for Prometheus, of all replicas unless given",
            arguments -> new MetricsCommand(client, screen).run(arguments)),
        new ConsoleCommand(
            "verify", List.of(), "compare all stores while they serve", w -> verify()),
        new ConsoleCommand("lead", replica, "hand the leadership over to that replica", this::lead),
        new ConsoleCommand("elect", List.of(), "start an election", arguments -> elect()),
        new ConsoleCommand(
            "crash",
            List.of("REPLICA", String.join("|", ROLES)),
            "make a role throw; supervision restarts it",
            this::crash),
        new ConsoleCommand("kill", replica, "kill -9 a replica's process", w -> launch("kill", w)),
        new ConsoleCommand("start", replica, "start a replica's process", w -> launch("start", w)),
        new ConsoleCommand(
            "restart",
            List.of("[REPLICA]"),
            "restart that replica, or all one after the other",
            this::restart),
        new ConsoleCommand("pause", replica, "stop a process where it is", w -> launch("pause", w)),
        new ConsoleCommand(
            "resume", replica, "let a paused process continue", w -> launch("resume", w)),
        new ConsoleCommand(
            "readmit",
            replica,
            "let a replica that lost its disk vote again, if safe",
            this::readmit));
  }

  // ---------------------------------------------------------------- what the replicas do

  private void status() throws ConsoleCommand.Failed {
    ClusterStatus status = ClusterStatus.querySettled(client.replicas());
    status.printTo(screen, printImports);
    if (status.up().isEmpty()) {
      Poll.requireAdmission(client.replicas());
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
  }

  private void leader() throws ConsoleCommand.Failed {
    if (!(client.callRepeatable("SYNOD", "LEADER") instanceof RespReply.Whole leader)) {
      throw new ConsoleCommand.Failed(
          "no leader is known at the moment; 'events' shows the election");
    }
    screen.print("leader", leader.number(), "replica " + leader.number());
  }

  private void log(List<String> arguments) throws ConsoleCommand.Failed {
    List<String> request = new ArrayList<>(List.of("SYNOD", "LOG"));
    request.addAll(arguments);
    TextTable table = new TextTable("slot", "time", "commands", "");
    if (client.callRepeatable(request.toArray(String[]::new)) instanceof RespReply.Items lines) {
      lines.items().forEach(line -> table.add(logRow(line.text())));
    }
    screen.print(table);
  }

  /** Splits a line of {@code SYNOD LOG}: slot, time in ms, number of commands, text. */
  static List<String> logRow(String line) {
    String[] parts = line.split(" ", 4);
    if (parts.length < 4 || !parts[1].matches("[0-9]{1,18}")) {
      return List.of("", "", "", line);
    }
    long micros = TimeUnit.MILLISECONDS.toMicros(Long.parseLong(parts[1]));
    return List.of(parts[0], Screen.time(micros), parts[2], parts[3]);
  }

  private void restart(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.isEmpty()) {
      launcher.run(List.of("restart", "--rolling"));
    } else {
      launch("restart", arguments);
    }
  }

  private void verify() throws ConsoleCommand.Failed {
    new StoreComparison(client.replicas(), screen).run();
  }

  // ---------------------------------------------------------------- control

  private void lead(List<String> arguments) throws ConsoleCommand.Failed {
    Address replica = client.find(arguments.get(0));
    client.callWithoutTimeout(replica, "SYNOD", "LEAD");
    screen.print("ok: replica " + replica.id() + " leads");
  }

  private void elect() throws ConsoleCommand.Failed {
    client.callOnce("SYNOD", "ELECT");
    screen.print(
        "ok: an election starts; another replica leads if it knows as much, see 'history'");
  }

  private void crash(List<String> arguments) throws ConsoleCommand.Failed {
    Address replica = client.find(arguments.get(0));
    String role = arguments.get(1).toLowerCase(Locale.ROOT);
    client.callReplica(replica, "SYNOD", "CRASH", role);
    screen.print(
        "ok: the " + role + " of replica " + replica.id() + " crashes; 'status' counts restarts");
  }

  private void launch(String command, List<String> arguments) throws ConsoleCommand.Failed {
    launcher.run(command, client.find(arguments.get(0)));
  }

  private void readmit(List<String> arguments) throws ConsoleCommand.Failed {
    Address replica = client.find(arguments.get(0));
    new EpochChange(client, screen, List.of("SYNOD", "READMIT")).make(replica);
    screen.print("ok: 'status' shows when replica " + replica.id() + " is voting");
  }
}
