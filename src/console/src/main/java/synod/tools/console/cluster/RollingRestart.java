package synod.tools.console.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Levels;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * Restarts one replica after another while the store serves. The next one follows only when the
 * last one votes again, so a majority is there all the time. The leader is the last voter, and
 * first hands over. Non-voting members follow: in an upgrade from an old level, they serve only
 * once a voter has raised it.
 */
public final class RollingRestart {
  private static final int TIMEOUT_MS = 2000;
  private static final int POLL_MS = 200;

  /** A replica that was away for long first fetches a snapshot. */
  private static final Duration VOTES_WITHIN = Duration.ofMinutes(10);

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;

  public RollingRestart(ClusterClient client, Screen screen, Launcher launcher) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
  }

  public void run() throws ConsoleCommand.Failed {
    requireLines();
    requireCompatibleVersions();
    ClusterStatus status = ClusterStatus.queryAfterElection(client.replicas());
    int leader =
        status
            .leader()
            .orElseThrow(() ->
                new ConsoleCommand.Failed(
                    "there is no leader, so nothing was restarted: 'status'"));
    for (Address replica : client.replicas()) {
      Optional<String> reason = whyNotVoting(replica);
      if (reason.isPresent()) {
        throw new ConsoleCommand.Failed(
            "nothing was restarted, since replica "
                + replica.id()
                + " does not vote: "
                + reason.get());
      }
    }
    List<Address> others = new ArrayList<>(client.replicas());
    others.removeIf(replica -> replica.id() == leader);
    Address last = client.find(String.valueOf(leader));
    for (Address replica : others) {
      if (!status.isNonVoting(replica.id())) {
        restart(replica);
      }
    }
    Optional<Address> successor = successor(others, status);
    if (successor.isPresent()) {
      Address next = successor.get();
      client.callWithoutTimeout(next, "SYNOD", "LEAD");
      screen.print("replica " + next.id() + " leads in the place of replica " + leader);
    }
    restart(last);
    for (Address replica : others) {
      if (status.isNonVoting(replica.id())) {
        restart(replica);
      }
    }
    screen.print(
        others.isEmpty()
            ? "ok: the replica runs anew"
            : "ok: all " + client.replicas().size() + " replicas have restarted, and vote");
  }

  /** Empty if the leader is the only voter. */
  static Optional<Address> successor(List<Address> others, ClusterStatus status) {
    return others.stream().filter(other -> !status.isNonVoting(other.id())).findFirst();
  }

  /** The launcher takes each replica from the configuration file. */
  private void requireLines() throws ConsoleCommand.Failed {
    for (Address member : client.replicas()) {
      if (client.configured().stream().noneMatch(line -> line.id() == member.id())) {
        throw new ConsoleCommand.Failed(
            "nothing was restarted, since the configuration file does not list "
                + member
                + ", which is a member: add its line, with the ports that 'members' shows");
      }
    }
  }

  /** The first restarted replica would refuse its peers, and never vote. */
  private void requireCompatibleVersions() throws ConsoleCommand.Failed {
    if (client.replicas().size() == 1) {
      return;
    }
    for (ReplicaFields replica : UpgradeCommand.levels(client).values()) {
      if (replica.has("version") && replica.number("version") < Levels.SPOKEN.oldest()) {
        throw new ConsoleCommand.Failed(
            "nothing was restarted, since replica " + replica.id() + " " + Levels.OUTDATED);
      }
    }
  }

  private void restart(Address replica) throws ConsoleCommand.Failed {
    launcher.run("restart", replica);
    Optional<String> reason =
        new Await(VOTES_WITHIN, POLL_MS).answer(() -> whyNotVoting(replica), Optional::isEmpty);
    if (reason.isPresent()) {
      Await.failIfInterrupted("interrupted");
      throw new ConsoleCommand.Failed(
          "replica "
              + replica.id()
              + " does not vote again, so no other one is restarted: "
              + reason.get());
    }
  }

  /** Empty if the replica has caught up and votes. */
  private static Optional<String> whyNotVoting(Address replica) {
    RespReply reply = Poll.ask(replica, TIMEOUT_MS, "SYNOD", "READY", "VOTER");
    if (reply instanceof RespReply.Nil) {
      return Optional.of("it does not answer");
    }
    return reply instanceof RespReply.Failure failure
        ? Optional.of(failure.message())
        : Optional.empty();
  }
}
