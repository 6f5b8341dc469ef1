package synod.diagnostics;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Event.ClockState;
import synod.paxos.ReplicaId;

/**
 * The current state of the roles, derived from their events. It never asks a role, so it answers
 * while a role hangs. Each field is written by one role, and any thread may read it.
 */
public final class StatusBoard implements Consumer<Event> {
  private final Map<RoleName, Integer> restarts = new ConcurrentHashMap<>();
  private final Map<ReplicaId, String> members = new ConcurrentHashMap<>();
  private final LongAdder commands = new LongAdder();
  private final ReplicaId self;

  private volatile Ballot leader = Ballot.NONE;
  private volatile Ballot heard = Ballot.NONE;
  private volatile Ballot promised = Ballot.NONE;
  private volatile String proposer = "starting";
  private volatile String acceptor = "starting";
  private volatile String learner = "starting";
  private volatile String elector = "starting";
  private volatile List<ReplicaId> reach = List.of();
  private volatile String clock = "right";
  private volatile boolean behind;
  private volatile long proposed;
  private volatile long chosen;

  public StatusBoard(ReplicaId self) {
    this.self = self;
  }

  @Override
  public void accept(Event event) {
    switch (event) {
      case Event.Applied e -> {
        chosen = Math.max(chosen, e.slot());
        commands.add(e.commands());
      }
      case Event.Proposed e -> proposed = e.slot();
      case Event.Promised e -> promised = e.ballot();
      case Event.RoleStarted e ->
          RoleName.of(e.role()).ifPresent(role -> started(role, e.restarts()));
      case Event.RoleCrashed e ->
          RoleName.of(e.role()).ifPresent(role -> setState(role, "crashed"));
      default -> acceptRare(event);
    }
  }

  private void acceptRare(Event event) {
    switch (event) {
      case Event.LeaderChanged e -> leaderChanged(e.ballot());
      case Event.Stands e -> acceptor = e.status().kind().name().toLowerCase(Locale.ROOT);
      case Event.Listens _ -> acceptor = "learning";
      case Event.SnapshotBegun _, Event.SnapshotResumed _ -> learner = "receiving";
      case Event.SnapshotInstalled _, Event.SnapshotAbandoned _ ->
          learner = behind ? "catching-up" : "following";
      case Event.EpochBegan began -> {
        forgetLeaderOutside(began.epoch());
        proposer = "idle";
        proposed = 0;
        behind = false;
        learner = "following";
      }
      case Event.BallotMade _ -> proposer = "preparing";
      case Event.Recovered e -> {
        proposer = "recovering";
        proposed = e.from() - 1;
      }
      case Event.Led _ -> proposer = "leading";
      case Event.StoodDown _ -> proposer = "idle";
      case Event.FellBehind e -> {
        chosen = Math.max(chosen, e.chosen());
        behind = true;
        learner = "catching-up";
      }
      case Event.CaughtUp _ -> {
        behind = false;
        learner = "following";
      }
      case Event.Suspected _ -> elector = "suspecting";
      case Event.TokenStarted _ -> elector = "electing";
      case Event.ReachChanged e -> reach = e.reach();
      case Event.ClockCompared e ->
          clock = e.state() == ClockState.RIGHT ? "right" : EventText.of(e);
      default -> {}
    }
  }

  /** The elector of a removed replica is on no ring, and never learns of another leader. */
  private void forgetLeaderOutside(Epoch epoch) {
    if (!leader.equals(Ballot.NONE) && !epoch.voters().replicas().contains(leader.replica())) {
      leaderChanged(Ballot.NONE);
    }
  }

  private void leaderChanged(Ballot ballot) {
    leader = ballot;
    if (ballot.equals(Ballot.NONE)) {
      elector = "suspecting";
    } else {
      heard = ballot;
      elector = ballot.replica().equals(self) ? "leading" : "following";
    }
  }

  private void started(RoleName role, int times) {
    restarts.put(role, times);
    setState(role, role == RoleName.LEARNER ? "following" : times == 0 ? "starting" : "ready");
    if (role == RoleName.PROPOSER) {
      proposer = "idle";
      proposed = 0;
    }
  }

  private void setState(RoleName role, String state) {
    switch (role) {
      case PROPOSER -> proposer = state;
      case ACCEPTOR -> acceptor = state;
      case LEARNER -> learner = state;
      case ELECTOR -> elector = state;
    }
  }

  /** Sets the state of a replica in Akka Cluster, for display only. */
  public void member(ReplicaId replica, String state) {
    members.put(replica, state);
  }

  public String member(ReplicaId replica) {
    return members.getOrDefault(replica, "absent");
  }

  public boolean reaches(ReplicaId replica) {
    return replica.equals(self) || reach.contains(replica);
  }

  public Optional<ReplicaId> leader() {
    Ballot current = leader;
    return current.equals(Ballot.NONE) ? Optional.empty() : Optional.of(current.replica());
  }

  /** See {@link Status#clock}. */
  public String clock() {
    return clock;
  }

  public Ballot ballot() {
    return heard;
  }

  public Ballot promised() {
    return promised;
  }

  public long chosen() {
    return chosen;
  }

  public long commands() {
    return commands.sum();
  }

  public int openSlots() {
    boolean proposing = proposer.equals("leading") || proposer.equals("recovering");
    return proposing ? (int) Math.max(0, proposed - chosen) : 0;
  }

  public List<Status.Role> roles() {
    Map<RoleName, String> states = new EnumMap<>(RoleName.class);
    states.put(RoleName.PROPOSER, proposer);
    states.put(RoleName.ACCEPTOR, acceptor);
    states.put(RoleName.LEARNER, learner);
    states.put(RoleName.ELECTOR, elector);
    List<Status.Role> roles = new ArrayList<>();
    states.forEach(
        (role, state) -> roles.add(new Status.Role(role, state, restarts.getOrDefault(role, 0))));
    return roles;
  }
}
