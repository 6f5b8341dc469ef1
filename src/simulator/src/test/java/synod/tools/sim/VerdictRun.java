package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import synod.base.Invariant;
import synod.diagnostics.RoleName;
import synod.diagnostics.StatusBoard;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.swarm.Swarm;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.ReplicaStatus.Presence;
import synod.tools.top.Verdict;

/**
 * Judges the {@link Verdict} of {@code status} by what the cluster then does (I31). Some faults
 * begin and last. When the cluster has settled, the replicas report to a console, which some of
 * them refuse or do not reach.
 */
public class VerdictRun implements LongFunction<List<String>> {
  private static final long SETTLED = 12_000_000;

  @Override
  public List<String> apply(long seed) {
    try {
      run(new Trial(seed), seed);
      return List.of();
    } catch (RuntimeException | Error e) {
      Simulation.Failure failure = Simulation.Failure.of(e);
      return List.of(failure.name(), failure.message());
    }
  }

  void run(Trial trial, long seed) {
    trial.run();
  }

  /** One replica loses its disk, or a majority refuses the console. Nothing else fails. */
  public static final class OneFault extends VerdictRun {
    @Override
    void run(Trial trial, long seed) {
      trial.runWith(seed % 2 == 0 ? Trial.FULL : Trial.LOST_DISK);
    }
  }

  static final class Trial implements Observer {
    private static final int LOST_DISK = 1;
    private static final int FULL = 3;

    private final SplittableRandom random;
    private final World world;
    private final Map<ReplicaId, StatusBoard> boards = new TreeMap<>();

    /** Replicas that run, and how they look to the console. */
    private final Map<ReplicaId, Presence> hidden = new TreeMap<>();

    private final Set<ReplicaId> isolated = new TreeSet<>();

    Trial(long seed) {
      random = new SplittableRandom(seed);
      int replicas = (int) Swarm.pick(random, 3, 5, 5);
      boolean isFlexible = replicas == 5 && random.nextInt(3) == 0;
      WorldSettings settings =
          new WorldSettings(seed)
              .with(Knob.REPLICAS, replicas)
              .with(Knob.PHASE1, isFlexible ? 4 : replicas / 2 + 1)
              .with(Knob.PHASE2, isFlexible ? 2 : replicas / 2 + 1);
      world = new World(settings, List.of(this));
    }

    @Override
    public void processStarted(SimulatedReplica at) {
      boards.put(at.self(), new StatusBoard(at.self()));
    }

    @Override
    public void happened(SimulatedReplica at, Event event) {
      boards.get(at.self()).accept(event);
    }

    Verdict run() {
      world.start();
      pass(2_000_000);
      for (int faults = random.nextInt(4); faults > 0; faults--) {
        begin(any(world.replicas()), random.nextInt(6));
        pass(random.nextLong(3_000_000));
      }
      return settleAndJudge();
    }

    void runWith(int fault) {
      world.start();
      pass(2_000_000);
      int affected = fault == FULL ? world.replicas().size() / 2 + 1 : 1;
      world.replicas().stream().limit(affected).forEach(one -> begin(one, fault));
      settleAndJudge();
    }

    private Verdict settleAndJudge() {
      pass(SETTLED);
      Verdict verdict = verdict();
      judge(verdict);
      return verdict;
    }

    private void begin(SimulatedReplica one, int fault) {
      switch (fault) {
        case 0 -> one.kill("it ends");
        case LOST_DISK -> {
          one.kill("its disk is lost");
          one.wipe();
          one.start();
        }
        case 2 -> one.erase(world.epoch());
        case FULL -> hidden.put(one.self(), Presence.FULL);
        case 4 -> hidden.put(one.self(), Presence.SILENT);
        default -> {
          isolated.add(one.self());
          world.network().isolate(one.self());
        }
      }
    }

    private Verdict verdict() {
      Map<Integer, ReplicaStatus> statuses = new TreeMap<>();
      for (SimulatedReplica one : world.replicas()) {
        Presence presence =
            one.isUp() ? hidden.getOrDefault(one.self(), Presence.UP) : Presence.DOWN;
        statuses.put(
            one.self().number(),
            presence == Presence.UP
                ? ReplicaStatus.up(fields(one), 0)
                : ReplicaStatus.withoutAnswer(presence, 0));
      }
      return new Verdict(statuses, Set.of());
    }

    /** Those fields of {@code SYNOD STATUS} that a simulated replica has. */
    private Map<String, String> fields(SimulatedReplica one) {
      StatusBoard board = boards.get(one.self());
      Epoch epoch = one.epoch();
      Map<String, String> fields = new TreeMap<>();
      fields.put("leader", board.leader().map(ReplicaId::toString).orElse(""));
      fields.put("ballot", board.ballot().toString());
      fields.put("applied", Long.toString(one.state().applied()));
      fields.put("quorums", epoch.quorums().phase1() + " " + epoch.quorums().phase2());
      fields.put(
          "learners",
          epoch.members().stream()
              .filter(member -> !member.votes())
              .map(member -> member.id().toString())
              .collect(Collectors.joining(" ")));
      board.roles().forEach(role -> fields.put("role." + role.name(), role.state()));
      epoch
          .ids()
          .forEach(
              id -> fields.put("peer." + id, "reachable=" + (board.reaches(id) ? "yes" : "no")));
      return fields;
    }

    private void judge(Verdict verdict) {
      String said = String.join("\n", verdict.lines());
      boolean allVote = world.voters().stream().allMatch(SimulatedReplica::votes);
      boolean isWhole = allVote && hidden.isEmpty() && isolated.isEmpty();
      check(isWhole == (verdict.service() == Verdict.Service.WHOLE), "whole", said);
      if (!hidden.containsValue(Presence.SILENT) && verdict.service() != Verdict.Service.UNKNOWN) {
        check(verdict.serves() == serves(), "serves", said);
      }
      if (said.contains("'recover'")) {
        world.network().heal();
        pass(SETTLED);
        check(!canElect(), "needs recover", said);
      } else if (verdict.serves()) {
        judgeReserve(verdict.reserve(), said);
      }
    }

    private void judgeReserve(int reserve, String said) {
      for (int failed = 0; failed < reserve; failed++) {
        world.leader().filter(this::counts).orElseGet(() -> any(counting())).kill("it fails");
      }
      pass(SETTLED);
      check(serves(), "survives so many", said);
      if (hidden.isEmpty()) {
        any(counting()).kill("one too many");
        check(!canElect(), "survives no more", said);
      }
    }

    private boolean counts(SimulatedReplica one) {
      return one.votes() && !isolated.contains(one.self());
    }

    private List<SimulatedReplica> counting() {
      return world.voters().stream().filter(this::counts).toList();
    }

    /** A leader may go on with fewer voters than its successor needs. */
    private boolean canElect() {
      world.leader().ifPresent(leader -> leader.crash(RoleName.PROPOSER));
      pass(SETTLED);
      return serves();
    }

    private boolean serves() {
      List<Outcome> outcomes = new ArrayList<>();
      world.alive().forEach(one -> one.write(Command.Call.of("set", "k", "v"), outcomes::add));
      pass(1_000_000);
      return outcomes.stream().anyMatch(Outcome.Done.class::isInstance);
    }

    private void check(boolean holds, String claim, String said) {
      Invariant.check(
          holds,
          "I31: wrong about '%s': %s: %s",
          claim,
          said,
          world.replicas() + " " + hidden + isolated);
    }

    private void pass(long micros) {
      world.timeline().run(world.timeline().now() + micros);
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }
  }
}
