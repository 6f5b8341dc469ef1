package synod.tools.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.ReplicaStatus.Presence;

/**
 * Prepares the cluster for {@link Demo}: every replica answers, and one on this machine leads. It
 * refuses at once if waiting cannot help.
 */
record DemoSetup(List<Address> replicas, Screen screen, Launcher launcher) {
  private static final int TIMEOUT_MS = 1000;
  private static final Duration ELECTION = Duration.ofSeconds(30);
  private static final long POLL_MS = 100;

  void run() throws ConsoleCommand.Failed {
    List<Address> missing = missing();
    if (launcher.script().equals(Launcher.NONE)) {
      throw new ConsoleCommand.Failed(
          "the demo kills and starts replicas, so it needs a console on their machine, without a URL"
              + (missing.isEmpty() ? "" : ". It also needs an answer from " + names(missing)));
    }
    if (!missing.isEmpty()) {
      start(missing);
    }
    int leader = awaitLeader();
    if (replicas.stream().anyMatch(one -> one.id() == leader && !one.isOnThisMachine())) {
      throw new ConsoleCommand.Failed(
          "the demo kills the leader, and replica "
              + leader
              + " leads on another machine: run the demo there, or move the leadership with 'lead'");
    }
  }

  static boolean isReady(ClusterStatus status, List<Address> replicas) {
    return status.up().size() == replicas.size() && status.leader().isPresent();
  }

  /** The replicas that are down or paused. */
  private List<Address> missing() throws ConsoleCommand.Failed {
    Map<Integer, ReplicaStatus> statuses = Poll.status(replicas, TIMEOUT_MS);
    List<Address> missing = new ArrayList<>();
    for (Address replica : replicas) {
      ReplicaStatus status = Objects.requireNonNull(statuses.get(replica.id()));
      if (status.presence() == Presence.DOWN || status.presence() == Presence.SILENT) {
        missing.add(replica);
      } else if (status.presence() != Presence.UP) {
        throw new ConsoleCommand.Failed(
            "the demo needs every replica, and "
                + replica
                + " refuses this console: "
                + (status.presence() == Presence.FULL
                    ? "it has too many clients"
                    : status.reason()));
      }
    }
    return missing;
  }

  /** Starts all in one call, because the launcher waits for a quorum. It resumes paused ones. */
  void start(List<Address> missing) throws ConsoleCommand.Failed {
    List<Address> elsewhere =
        missing.stream().filter(Predicate.not(Address::isOnThisMachine)).toList();
    if (!elsewhere.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "the demo needs every replica, and can start only those of this machine: start "
              + names(elsewhere));
    }
    List<Integer> ids = missing.stream().map(Address::id).toList();
    screen.print("The demo needs every replica, and starts " + ReplicaFields.replicas(ids));
    List<String> command = new ArrayList<>(List.of("start"));
    ids.forEach(id -> command.add(String.valueOf(id)));
    launcher.run(command);
  }

  private int awaitLeader() throws ConsoleCommand.Failed {
    ClusterStatus status = ClusterStatus.query(replicas);
    if (!isReady(status, replicas)) {
      screen.print(
          "The demo waits up to " + ELECTION.toSeconds() + " s for every replica and a leader");
      status =
          new Await(ELECTION, POLL_MS)
              .answer(() -> ClusterStatus.query(replicas), now -> isReady(now, replicas));
    }
    if (!isReady(status, replicas)) {
      Await.failIfInterrupted("interrupted");
      throw new ConsoleCommand.Failed(
          "the demo needs every replica and a leader; 'explain leader' tells what is missing");
    }
    return status.leader().orElseThrow();
  }

  private static String names(List<Address> replicas) {
    return replicas.stream().map(Address::toString).collect(Collectors.joining(", "));
  }
}
