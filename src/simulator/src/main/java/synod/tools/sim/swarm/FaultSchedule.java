package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/** Draws the actions of a run: its faults, and what operators ask for. */
final class FaultSchedule {
  private static final List<String> ROLES = List.of("acceptor", "learner", "elector", "proposer");
  private static final List<String> DISK_TROUBLES =
      List.of(
          "cut-at-write", "cut-before-sync", "cut-after-sync", "fail-write", "fail-sync", "full");
  private static final List<String> MOMENTS = List.of("before", "midway", "after");

  /** An hour and ten years, ahead and behind, in ms. */
  private static final List<Long> WALL_CLOCK_ERRORS =
      List.of(3_600_000L, -3_600_000L, 315_000_000_000L, -315_000_000_000L);

  /** Roles, each followed by messages at which it can crash. */
  private static final List<List<String>> CRASH_MESSAGES =
      List.of(
          List.of("acceptor", "Prepare", "Accept", "Confirm", "Hello", "Met", "Known"),
          List.of("learner", "Accepted", "Journaled", "Proposed", "Chosen", "Fetch", "Learned"),
          List.of("learner", "SnapshotOffer", "FetchSnapshot", "SnapshotPiece"),
          List.of("elector", "Heard", "Leading", "StoodDown", "Token", "TokenAck", "Coordinator"),
          List.of("proposer", "Promise", "Rejected", "Confirmed", "SlotChosen", "Submit", "Read"),
          List.of("proposer", "Lead", "StepDown"));

  /** A kind of fault, which a run has or has not. */
  private enum Fault {
    KILL,
    KILL_MANY,
    CRASH,
    CRASH_AT_MESSAGE,
    PAUSE,
    CUT,
    ISOLATE,
    SPLIT,
    DISK,
    COMMIT,
    ROT,
    HANG,
    WIPE,
    DAMAGE,
    PUT_BACK,
    ELECT,
    JUMP
  }

  private final WorldSettings settings;
  private final long ms;
  private final SplittableRandom random;
  private final int replicas;
  private final List<Action> actions = new ArrayList<>();

  /** The faults of the first {@code ms} of a run. */
  FaultSchedule(WorldSettings settings, long ms, SplittableRandom random) {
    this.settings = settings;
    this.ms = ms;
    this.random = random;
    this.replicas = settings.number(Knob.REPLICAS);
  }

  List<Action> actions() {
    return actions;
  }

  private void add(long at, Object... words) {
    actions.add(Action.at(at, words));
  }

  private long pick(long... values) {
    return Swarm.pick(random, values);
  }

  private SplittableRandom ownRandom(int feature) {
    return new SplittableRandom(settings.seed() + feature);
  }

  // ---------------------------------------------------------------- faults of all kinds

  void addFaults(boolean manyElections) {
    List<Fault> faults = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      boolean often = manyElections && fault == Fault.ELECT;
      if (random.nextInt(often ? 2 : 4) == 0) {
        faults.add(fault);
      }
    }
    long every = pick(150, 300, 600, 1_500);
    if (!faults.isEmpty()) {
      for (long at = random.nextLong(every); at < ms; at += 1 + random.nextLong(2 * every)) {
        schedule(faults.get(random.nextInt(faults.size())), at);
      }
    }
  }

  private void schedule(Fault fault, long at) {
    String one = leaderOrAny();
    long later = at + 1 + random.nextLong(pick(20, 500, 2_000));
    switch (fault) {
      case KILL -> kill(at, later, one);
      case KILL_MANY -> {
        int many = 2 + random.nextInt(replicas - 1);
        for (int i = 0; i < many; i++) {
          kill(at + random.nextInt(20), later + random.nextInt(200), leaderOrAny());
        }
      }
      case CRASH -> crash(at, ROLES.get(random.nextInt(ROLES.size())), one);
      case CRASH_AT_MESSAGE -> crashAtMessage(at, one);
      case PAUSE -> add(at, "pause", one, pick(50, 700, 3_000));
      case CUT -> {
        add(at, "cut", link());
        heal(later);
      }
      case ISOLATE -> {
        add(at, "isolate", one);
        heal(later);
      }
      case SPLIT -> {
        split(at);
        heal(later);
      }
      case DISK -> {
        add(at, "disk", one, DISK_TROUBLES.get(random.nextInt(DISK_TROUBLES.size())));
        add(later, "mend", one);
        add(later + 1, "start", one);
      }
      case COMMIT -> {
        add(at, "commit", one);
        add(later, "start", one);
      }
      case ROT -> {
        for (int i = 1; i <= replicas; i++) {
          add(at, "rot", i);
        }
      }
      case HANG -> {
        if (random.nextBoolean()) {
          add(at, "hang", one);
        } else {
          add(at, "slow", one, 50);
        }
        add(later, "mend", one);
      }
      case WIPE -> spoilDisk(at, later, List.of("wipe", any()));
      case DAMAGE -> spoilDisk(at, later, List.of("damage", any(), "" + (1 + random.nextInt(6))));
      case PUT_BACK -> putBack(at, later);
      case ELECT -> elect(at);
      case JUMP -> add(at, "jump", one, pick(100, 2_000));
      default -> throw new IllegalStateException("unknown fault " + fault);
    }
  }

  /** Often the leader, whose faults matter most. */
  private String leaderOrAny() {
    return random.nextInt(3) == 0 ? "leader" : any();
  }

  private String any() {
    return Integer.toString(1 + random.nextInt(replicas));
  }

  private String link() {
    return (1 + random.nextInt(replicas)) + ">" + (1 + random.nextInt(replicas));
  }

  /** Kills a process and starts it again. Nothing tells later which one was the leader. */
  private void kill(long at, long back, String one) {
    add(at, "kill", one);
    if (one.equals("leader")) {
      for (int i = 1; i <= replicas; i++) {
        add(back, "start", i);
      }
    } else {
      add(back, "start", one);
    }
  }

  /**
   * The proposer that crashes is the leader's. It may crash again while the answers to its last
   * incarnation still arrive.
   */
  private void crash(long at, String role, String one) {
    if (!role.equals("proposer")) {
      add(at, "crash", role, one);
      return;
    }
    long next = at;
    for (int crashes = 1 + random.nextInt(3); crashes > 0; crashes--) {
      add(next, "crash", role, "leader");
      next += 1 + random.nextInt(30);
    }
  }

  private void crashAtMessage(long at, String one) {
    List<String> messages = CRASH_MESSAGES.get(random.nextInt(CRASH_MESSAGES.size()));
    String message = messages.get(1 + random.nextInt(messages.size() - 1));
    String moment = MOMENTS.get(random.nextInt(MOMENTS.size()));
    add(at, "trap", messages.get(0), one, message, moment);
  }

  /** Cuts the cluster into two parts. One replica may still reach both. */
  private void split(long at) {
    int bridge = random.nextInt(2) == 0 ? random.nextInt(replicas) + 1 : 0;
    int border = 1 + random.nextInt(replicas - 1);
    List<Object> words = new ArrayList<>(List.of("cut"));
    for (int a = 1; a <= replicas; a++) {
      for (int b = 1; b <= replicas; b++) {
        if (a != bridge && b != bridge && (a <= border) != (b <= border)) {
          words.add(a + ">" + b);
        }
      }
    }
    add(at, words.toArray());
  }

  /** Seldom the links stay cut until all faults end. */
  private void heal(long later) {
    if (random.nextInt(8) > 0) {
      add(later, "heal");
    }
  }

  /** Spoils the disk of a dead replica, starts the replica, and has an operator readmit it. */
  private void spoilDisk(long at, long back, List<String> how) {
    String one = how.get(1);
    add(at, "kill", one);
    actions.add(new Action(at + 1, how));
    add(back + 1, "start", one);
    add(back + pick(200, 2_000), "readmit", one);
  }

  /** A process uses the disk after the copy was made, and then the copy is put back. */
  private void putBack(long at, long later) {
    String one = any();
    add(at, "kill", one);
    add(at + 1, "back-up", one);
    add(at + 2, "start", one);
    spoilDisk(later + 300, later + 600, List.of("put-back", one));
    if (random.nextBoolean()) {
      add(later + 602, "kill", one);
      add(later + 650, "start", one);
    }
  }

  /** Some acceptors may have crashed just before, and know only what their disks hold. */
  private void elect(long at) {
    if (random.nextBoolean()) {
      for (int i = 1; i <= replicas; i++) {
        if (random.nextBoolean()) {
          add(at, "crash", "acceptor", i);
        }
      }
    }
    add(at + pick(0, 1, 20), "elect", any());
  }

  // ---------------------------------------------------------------- scenarios of some runs

  /** In one run of three some wall clocks are wrong at first, and are corrected later. */
  void addWrongWallClocks() {
    SplittableRandom own = ownRandom(14);
    if (own.nextInt(3) > 0) {
      return;
    }
    int wrong = 1 + own.nextInt((replicas - 1) / 2);
    for (int i = 0; i < wrong; i++) {
      int one = 1 + own.nextInt(replicas);
      long ahead = WALL_CLOCK_ERRORS.get(own.nextInt(WALL_CLOCK_ERRORS.size()));
      add(0, "wall-clock", one, ahead);
      add(own.nextLong(2 * ms), "wall-clock", one, 0);
    }
  }

  /**
   * In one run of eight a replica is started with wrong members or quorums for a while: on its own
   * disk, on an empty one, or where all disks are new.
   */
  void addOtherMembers() {
    SplittableRandom own = ownRandom(11);
    if (own.nextInt(8) > 0) {
      return;
    }
    boolean voted = settings.is(Knob.VOTED);
    int one = 1 + own.nextInt(replicas);
    long at = voted ? own.nextLong(ms) : 0;
    add(at, "kill", one);
    if (voted && own.nextInt(4) == 0) {
      add(at, "wipe", one);
    }
    List<Object> words = new ArrayList<>(List.of("start", one, "with"));
    words.addAll(otherMembers(one, own.nextInt(4)));
    add(at, words.toArray());
    add(at + 100 + own.nextLong(ms), "start", one);
  }

  /** Both quorums, and then the members. */
  private List<Integer> otherMembers(int one, int choice) {
    int count =
        switch (choice) {
          case 0 -> 1;
          case 1 -> replicas + 2;
          case 2 -> replicas - 1;
          default -> replicas;
        };
    boolean unequalQuorums = choice == 3;
    List<Integer> words = new ArrayList<>();
    words.add(unequalQuorums ? count : count / 2 + 1);
    words.add(unequalQuorums ? 1 : count / 2 + 1);
    int first = count > replicas ? 1 : one;
    for (int id = first; id < first + count; id++) {
      words.add(count > replicas || id <= replicas ? id : id - replicas);
    }
    return words;
  }

  /**
   * Operators change the members again and again: more or fewer, others, or the same with new
   * disks. Some changes come twice, or two at once.
   */
  void addChanges() {
    SplittableRandom own = ownRandom(31);
    int all = replicas + settings.number(Knob.SPARES);
    for (long at = own.nextLong(1_000);
        at < ms;
        at += own.nextInt(4) == 0 ? 1 : own.nextLong(1_500)) {
      List<Integer> ids = new ArrayList<>();
      for (int id = 1; id <= all; id++) {
        ids.add(own.nextInt(ids.size() + 1), id);
      }
      int voters = 1 + own.nextInt(Math.min(5, all));
      boolean flexible = voters > 2 && own.nextInt(3) == 0;
      List<Object> words = new ArrayList<>(List.of("members", 1 + own.nextInt(all)));
      words.add(flexible ? voters - 1 : voters / 2 + 1);
      words.add(flexible ? 2 : voters / 2 + 1);
      words.addAll(ids.subList(0, voters));
      add(at, words.toArray());
    }
  }

  /** In one run of four operators ask one replica after the other to lead. */
  void addTakeOvers() {
    SplittableRandom own = ownRandom(13).split();
    if (own.nextInt(4) == 0) {
      for (long at = own.nextLong(ms); at < ms; at += 1 + own.nextLong(1_000)) {
        add(at, "take-over", 1 + own.nextInt(replicas));
      }
    }
  }

  /**
   * In few runs the disk of one replica is replaced by an older copy, while half of the others were
   * away during the last life of that disk. The replicas that know better come back with these, or
   * a little later. One that was away may lose its disk as well.
   *
   * @return when the scenario is over, in ms; 0 if the run has none
   */
  long addOldCopy() {
    SplittableRandom own = ownRandom(12);
    if (own.nextInt(25) > 0) {
      return 0;
    }
    List<String> others = new ArrayList<>();
    for (int i = 1; i <= replicas; i++) {
      others.add(own.nextInt(others.size() + 1), Integer.toString(i));
    }
    String old = others.remove(0);
    List<String> know = others.subList(0, replicas / 2);
    List<String> away = others.subList(replicas / 2, others.size());
    long back = 3_500L + own.nextInt(2_000);
    long late = List.of(0, 20, 200, 1_500, 3_500).get(own.nextInt(5));
    add(100, "kill", old);
    add(101, "back-up", old);
    away.forEach(one -> add(102, "kill", one));
    add(103, "start", old);
    add(back, "kill", old);
    add(back + 1, "put-back", old);
    know.forEach(one -> add(back + 2, "kill", one));
    if (own.nextInt(3) == 1) {
      add(back + 2, "wipe", away.get(0));
    }
    add(back + 3, "start", old);
    away.forEach(one -> add(back + 3, "start", one));
    know.forEach(one -> add(back + 4 + late, "start", one));
    return back + late + 1_000;
  }
}
