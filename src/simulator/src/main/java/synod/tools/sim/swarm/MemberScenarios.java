package synod.tools.sim.swarm;

import java.util.List;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios in which operators change members, files and disks. */
final class MemberScenarios {
  private MemberScenarios() {}

  static Script growingCluster(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.SPARES, 2).set(Knob.LEARNERS, 1);
    draft.set(Knob.JITTER, 1_000, 10_000).set(Knob.CLIENTS, 1, 2);
    draft.at(500, "members", draft.anyReplica(), 3, 4, 1, 2, 3, 4, 5);
    draft.at(2_000, "members", draft.anyReplica(), 2, 2, 3, 4, 5);
    return draft.until(3_000);
  }

  static Script mistypedAddresses(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.SPARES, 1).set(Knob.CLIENTS, 1).set(Knob.THINK, 200);
    for (long at = 1_000; at < 5_000; at += 2_000) {
      List<Integer> all = draft.shuffled();
      String typo = all.get(1) + ":" + draft.pick("host", "artery", "link");
      draft.at(at, "members", all.get(0), 2, 2, all.get(0), typo);
    }
    return draft.until(5_000);
  }

  /** A replica starts alone on its own disk, or with a phase-1 quorum of one among new disks. */
  static Script otherMembers(long seed) {
    Draft draft = new Draft(seed, 3);
    int one = draft.anyReplica();
    if (draft.oneIn(2)) {
      draft.at(500, "start", one, "with", 1, 1, one);
    } else {
      draft.set(Knob.VOTED, 0).at(0, "start", one, "with", 1, 3, 1, 2, 3);
    }
    draft.at(1_000, "lead", one, 10);
    draft.at(2_500, "lead", one, 20);
    draft.at(3_000, "start", one);
    return draft.until(3_000);
  }

  /** {@code fault} is an action on the disk of a dead replica. An operator readmits it late. */
  static Script spoiledDisk(long seed, String fault) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.CLIENTS, 1);
    List<Integer> all = draft.shuffled();
    int one = all.get(0);
    draft.restart(500, one, 2);
    draft.at(501, "back-up", one);
    draft.at(2_500, "kill", one);
    if (fault.equals("damage")) {
      draft.at(2_501, fault, one, draft.between(1, 6));
    } else {
      draft.at(2_501, fault, one);
    }
    draft.at(2_502, "start", one);
    // One replica that knows the disk's past hears of its return late.
    draft.at(2_502, "cut", one + ">" + all.get(1));
    draft.at(3_000, "heal");
    draft.at(4_500, "readmit", one);
    return draft.until(4_500);
  }

  static Script restore(long seed) {
    return new Draft(seed, 3, 5).set(Knob.RESTORE, 1).set(Knob.SESSIONS, 50, 100).until(1_000);
  }

  /** The cluster begins with one, two or three machines. */
  static Script mistakes(long seed) {
    return mistake(seed, 1, 1 + Math.max(0, (int) (seed % 4) - 1), 30_000);
  }

  /** One kind of {@link Knob#MISTAKES}, in a cluster that begins with so many of four machines. */
  static Script mistake(long seed, int kind, int first, long ms) {
    Draft draft = new Draft(seed, first).set(Knob.SPARES, 4 - first);
    return draft.set(Knob.MISTAKES, kind).set(Knob.VOTED, 0).until(ms);
  }
}
