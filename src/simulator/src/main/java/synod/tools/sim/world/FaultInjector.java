package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.Level;
import synod.diagnostics.RoleName;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.replica.api.Replica;
import synod.store.log.Command;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/**
 * Carries out the actions of a {@link synod.tools.sim.script.Script}. An action that is impossible
 * is left out.
 */
public final class FaultInjector {
  private final World world;

  public FaultInjector(World world) {
    this.world = world;
  }

  public void schedule(List<Action> actions) {
    for (Action action : actions) {
      world.timeline().at(action.ms() * 1_000, () -> run(action.words()));
    }
  }

  private void run(List<String> words) {
    world.log(() -> "-- " + String.join(" ", words));
    switch (words.get(0)) {
      case "cut" -> words.subList(1, words.size()).forEach(this::cut);
      case "step-clocks" -> stepClocks(words);
      case "heal" -> world.network().heal();
      case "max-memory" ->
          world
              .alive()
              .forEach(
                  one -> one.process().orElseThrow().limitMemory(Long.parseLong(words.get(1))));
      case "members" -> changeMembers(words);
      case "leases" -> world.leases().turn(words.get(1).equals("on"));
      case "restart-followers" -> restartFollowers(words.get(1));
      case "watch" -> world.publish(observer -> observer.recordingSwitched(true));
      case "look-away" -> world.publish(observer -> observer.recordingSwitched(false));
      case "crash" -> replica(words.get(2)).crash(role(words.get(1)));
      case "trap" -> replica(words.get(2)).crashAt(crashPoint(words));
      default -> run(words, replica(words.get(1)));
    }
  }

  private void run(List<String> words, SimulatedReplica one) {
    switch (words.get(0)) {
      case "kill" -> one.kill("killed");
      case "start" -> start(one, words);
      case "pause" -> one.pause(micros(words));
      case "jump" -> one.jump(Long.parseLong(words.get(2)));
      case "drift" -> one.drift(Long.parseLong(words.get(2)));
      case "wall-clock" -> one.setWallAhead(Long.parseLong(words.get(2)));
      case "isolate" -> world.network().isolate(one.self());
      case "disk" -> one.disk().failNext(trouble(words.get(2)));
      case "commit" -> one.state().cutAtCommit(true);
      case "rot" -> one.state().rot();
      case "forget-changes" -> one.state().forgetChanges();
      case "hang" -> one.hang();
      case "slow" -> one.slow(micros(words));
      case "slow-snapshots" -> one.slowSnapshots(micros(words));
      case "mend" -> one.mend();
      case "wipe" -> spoilDisk(one, one::wipe);
      case "damage" -> spoilDisk(one, () -> one.damage(Integer.parseInt(words.get(2))));
      case "back-up" -> one.backUp();
      case "put-back" -> spoilDisk(one, one::putBack);
      case "replace" -> keepMembers(one, Level.MEMBERS);
      case "upgrade" -> keepMembers(one, Level.NEWEST);
      case "readmit" -> replaceDisk(one);
      case "put" -> put(one, words);
      default -> one.process().ifPresent(running -> request(running, words));
    }
  }

  /** The request of an operator or of the elector to a role. */
  private static void request(SimulatedProcess at, List<String> words) {
    switch (words.get(0)) {
      case "take-over" -> at.request(replica -> replica.lead(outcome -> {}));
      case "elect" -> at.request(Replica::elect);
      case "lead" ->
          at.inject(new Message.Lead(Long.parseLong(words.get(2)), at.machine().state().applied()));
      default -> throw new IllegalArgumentException("no such action: " + words);
    }
  }

  /** Restarts a role, or the whole process, at each replica that does not lead. */
  private void restartFollowers(String part) {
    for (SimulatedReplica one : world.alive().stream().filter(up -> !up.leads()).toList()) {
      if (part.equals("process")) {
        one.kill("it restarts");
        one.start();
      } else {
        one.crash(role(part));
      }
    }
  }

  private void stepClocks(List<String> words) {
    long ms = Long.parseLong(words.get(1));
    words.stream().skip(2).forEach(one -> replica(one).stepWall(ms));
    world.publish(observer -> observer.wallClocksStepped(ms));
  }

  private void cut(String link) {
    int arrow = link.indexOf('>');
    world.network().cut(id(link.substring(0, arrow)), id(link.substring(arrow + 1)));
  }

  /**
   * An empty disk and members of which one is enough would make a new cluster, which the invariants
   * know nothing of.
   */
  private static void start(SimulatedReplica one, List<String> words) {
    if (words.size() == 2) {
      one.start();
      return;
    }
    List<ReplicaId> members = words.stream().skip(5).map(FaultInjector::id).toList();
    Quorums quorums = new Quorums(Integer.parseInt(words.get(3)), Integer.parseInt(words.get(4)));
    if (members.size() > 1 || one.hasVoted()) {
      one.start(new Members(members, quorums));
    }
  }

  /** {@code members AT PHASE1 PHASE2 ID...}: an operator at this replica wants these voters. */
  private void changeMembers(List<String> words) {
    Quorums quorums = new Quorums(Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3)));
    SimulatedReplica at = replica(words.get(1));
    change(at, words.stream().skip(4).map(word -> typed(word, at.epoch())).toList(), quorums);
  }

  /** {@code 3} keeps its address, {@code 3:link} gets a wrong one, {@code 3:real} the right one. */
  private static Epoch.Member typed(String word, Epoch now) {
    String[] parts = word.split(":", -1);
    ReplicaId id = id(parts[0]);
    Epoch.Address address =
        parts.length == 1
            ? now.member(id).map(Epoch.Member::address).orElse(WorldSettings.addressOf(id))
            : SimulatedAddresses.Typed.valueOf(parts[1].toUpperCase(Locale.ROOT)).addressOf(id);
    return new Epoch.Member(id, address, 0, true, Optional.empty());
  }

  private static void keepMembers(SimulatedReplica at, int level) {
    Epoch now = at.epoch();
    at.process()
        .ifPresent(running -> running.change(now.next(level, now.members(), now.quorums())));
  }

  /** An operator wants this replica to vote on the disk that it has now. */
  private void replaceDisk(SimulatedReplica one) {
    if (one.isQuarantined()) {
      changeMembers(one, one.epoch().voters().replicas(), one.epoch().quorums());
    }
  }

  /** An operator wants these voters, at their real addresses. */
  public void changeMembers(SimulatedReplica at, List<ReplicaId> ids, Quorums quorums) {
    change(at, WorldSettings.epochOf(new Members(ids, quorums)).members(), quorums);
  }

  private void change(SimulatedReplica at, List<Epoch.Member> voters, Quorums quorums) {
    List<Epoch.Member> members = new ArrayList<>(voters);
    members.sort(Comparator.comparing(Epoch.Member::id));
    for (ReplicaId other : world.settings().all()) {
      boolean votes = voters.stream().anyMatch(voter -> voter.id().equals(other));
      if (world.settings().is(Knob.LEARNERS) && !votes) {
        members.add(
            new Epoch.Member(other, WorldSettings.addressOf(other), 0, false, Optional.empty()));
      }
    }
    Epoch next = at.epoch().next(Level.MEMBERS, members, quorums);
    at.process().ifPresent(running -> running.change(next));
  }

  private void put(SimulatedReplica one, List<String> words) {
    if (one.isUp()) {
      String put = words.get(2) + "=" + words.get(3);
      world.publish(observer -> observer.clientAsks(one, put));
      one.write(
          Command.Call.of("set", words.get(2), words.get(3)),
          outcome -> world.publish(observer -> observer.clientIsTold(one, put, outcome)));
    }
  }

  /** Spoils the disk of a dead replica, unless fewer whole disks would be left than are needed. */
  private void spoilDisk(SimulatedReplica one, Runnable fault) {
    if (!one.isUp() && world.canSpare(one)) {
      fault.run();
    }
  }

  // ---------------------------------------------------------------- words

  private SimulatedReplica replica(String word) {
    return word.equals("leader")
        ? world.leader().orElseGet(() -> world.replicas().get(0))
        : world.replica(id(word));
  }

  private static ReplicaId id(String word) {
    return new ReplicaId(Integer.parseInt(word));
  }

  private static long micros(List<String> words) {
    return 1_000 * Long.parseLong(words.get(2));
  }

  private static RoleName role(String word) {
    return RoleName.of(word)
        .orElseThrow(() -> new IllegalArgumentException("there is no role " + word));
  }

  private static CrashPoint crashPoint(List<String> words) {
    var moment = CrashPoint.Moment.valueOf(words.get(4).toUpperCase(Locale.ROOT));
    return new CrashPoint(role(words.get(1)), words.get(3), moment);
  }

  private static SimulatedJournal.Trouble trouble(String word) {
    return SimulatedJournal.Trouble.valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
