package synod.tools.console.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.top.ReplicaStatus;

/**
 * Gives a replica whose state is wrong the state of the others, and its vote. The replica ends, and
 * starts again as a newcomer.
 */
public final class RepairCommand {
  private static final int TIMEOUT_MS = 3_000;
  private static final long POLL_MS = 200;

  /** Long enough for a service manager, or for a person in another terminal. */
  private static final long START_SECONDS = 120;

  private static final long END_SECONDS = 30;
  private static final long LEARN_SECONDS = 3_600;

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;
  private final Path run;
  private final ConsoleCommand.Action member;

  /**
   * @param run the directory in which the launcher notes the replicas that it has started
   * @param member the console's command {@code member}
   */
  public RepairCommand(
      ClusterClient client,
      Screen screen,
      Launcher launcher,
      Path run,
      ConsoleCommand.Action member) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
    this.run = run;
    this.member = member;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "repair",
        List.of("REPLICA"),
        "give a diverged replica the state of the others",
        arguments -> repair(client.find(arguments.get(0))));
  }

  private void repair(Address replica) throws ConsoleCommand.Failed {
    String id = String.valueOf(replica.id());
    ClusterStatus cluster = ClusterStatus.queryAfterElection(client.replicas());
    if (!cluster.serves()) {
      throw new ConsoleCommand.Failed(
          "the store does not serve, so no replica can give replica "
              + id
              + " a state: 'status' says what to do");
    }
    long slot = Long.parseLong(cluster.field(cluster.leader().orElseThrow(), "applied"));
    String old = status(replica).text("incarnation");
    askToEnd(replica, old);
    screen.print("replica " + id + " has ended; its next start sets its state aside");
    start(replica);
    await(
        replica,
        START_SECONDS,
        status -> status.has("incarnation") && !status.text("incarnation").equals(old),
        "has not started: start it, and then type 'member replace " + id + "'");
    screen.print("replica " + id + " learns the state of the others");
    await(
        replica,
        LEARN_SECONDS,
        status -> status.number("applied") >= slot,
        "is still learning: type 'member replace " + id + "' when it has caught up");
    giveVote(replica);
  }

  /** Only a leader tells whether the replica is a member. */
  private void giveVote(Address replica) throws ConsoleCommand.Failed {
    String id = String.valueOf(replica.id());
    ClusterStatus cluster = ClusterStatus.queryAfterElection(client.replicas());
    if (!cluster.serves()) {
      throw new ConsoleCommand.Failed(
          "the store does not serve: type 'member replace " + id + "' when it does");
    }
    if (cluster.isMember(replica.id())) {
      member.run(List.of("replace", id));
    } else {
      screen.print("ok: replica " + id + " has the state of the others");
    }
  }

  /** The replica may end before its answer has left. */
  private void askToEnd(Address replica, String incarnation) throws ConsoleCommand.Failed {
    if (incarnation.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "replica " + replica.id() + " does not answer: start it first");
    }
    Poll.ask(replica, TIMEOUT_MS, "SYNOD", "REPAIR").orFail();
    await(
        replica,
        END_SECONDS,
        status -> !status.text("incarnation").equals(incarnation),
        "has not ended: see its log");
  }

  private void start(Address replica) throws ConsoleCommand.Failed {
    String id = String.valueOf(replica.id());
    if (Files.exists(run.resolve("pids").resolve(id + ".pid"))) {
      launcher.run(List.of("restart", id, "--no-wait"));
    } else {
      screen.print("systemd or Kubernetes starts it again; if neither runs it, start it now");
    }
  }

  private static void await(
      Address replica, long seconds, Predicate<ReplicaFields> done, String otherwise)
      throws ConsoleCommand.Failed {
    if (!new Await(Duration.ofSeconds(seconds), POLL_MS).until(() -> done.test(status(replica)))) {
      Await.failIfInterrupted("interrupted: type 'repair " + replica.id() + "' again");
      throw new ConsoleCommand.Failed("replica " + replica.id() + " " + otherwise);
    }
  }

  /** Without fields if the replica does not answer. */
  private static ReplicaFields status(Address replica) {
    ReplicaStatus status = Poll.status(List.of(replica), TIMEOUT_MS).values().iterator().next();
    return new ReplicaFields(replica.id(), status.fields());
  }
}
