package synod.tools.console.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Screen;

class ExplanationsTest {
  private static final List<Integer> THREE = List.of(1, 2, 3);
  private static final long NOON = 1_796_000_000_000_000L;

  private static ReplicaFields answer(int id, String... fields) {
    Map<String, String> map = new TreeMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      map.put(fields[i], fields[i + 1].replace("T+", String.valueOf(NOON).substring(0, 13)));
    }
    return new ReplicaFields(id, map);
  }

  private static String at(int micros) {
    return Screen.time(NOON + micros);
  }

  private static ReplicaFields leaderOfSlot() {
    return answer(
        1,
        "applied",
        "9",
        "oldest",
        "2",
        "full",
        "no",
        "proposed.at",
        "T+000",
        "proposed.ballot",
        "3.1",
        "proposed.bytes",
        "40",
        "accepted.at",
        "T+100",
        "accepted.ballot",
        "3.1",
        "accepted.sync",
        "90",
        "counted.at",
        "T+200",
        "counted.ballot",
        "3.1",
        "counted.by",
        "1 2",
        "applied.at",
        "T+300",
        "batch.time",
        "1796000000000",
        "batch.commands",
        "1",
        "command.1",
        "replica=2 session=7 number=5 client=- set a=1");
  }

  @Test
  void explainsASlotFromItsClientToEveryReplica() {
    ReplicaFields two =
        answer(
            2,
            "applied",
            "9",
            "oldest",
            "2",
            "accepted.at",
            "T+150",
            "accepted.ballot",
            "3.1",
            "accepted.sync",
            "1500",
            "applied.at",
            "T+350");
    ReplicaFields three = answer(3, "applied", "9", "oldest", "2", "applied.at", "T+400");

    assertEquals(
        List.of(
            "slot 7, chosen at ballot 3.1",
            "  sent      set a=1: by a client through replica 2 (its session 7, number 5)",
            "  proposed  " + at(0) + " by replica 1 at ballot 3.1, 40 bytes",
            "  accepted  " + at(100) + " by replica 1 at ballot 3.1, its disk took 0.1 ms",
            "  accepted  " + at(150) + " by replica 2 at ballot 3.1, its disk took 1.5 ms",
            "  chosen    " + at(200) + " by the quorum 1 2, counted by replica 1",
            "  applied   " + at(300) + " by replica 1",
            "  applied   " + at(350) + " by replica 2",
            "  applied   " + at(400) + " by replica 3",
            "  spared    replica 3 learned it without accepting it: the leader asks a quorum and"
                + " tells the others"),
        SlotExplanation.lines(7, THREE, List.of(leaderOfSlot(), two, three)));
  }

  @Test
  void explainsAdoptionsRetransmissionsNoOpsAndSilentReplicas() {
    ReplicaFields one =
        answer(
            1,
            "applied",
            "9",
            "oldest",
            "2",
            "proposed.at",
            "T+000",
            "proposed.ballot",
            "4.1",
            "proposed.bytes",
            "16",
            "adopted.from",
            "3.2",
            "resent.at",
            "T+050",
            "resent.times",
            "2",
            "batch.commands",
            "0",
            "applied.at",
            "T+300");

    String story = String.join("\n", SlotExplanation.lines(7, THREE, List.of(one)));

    assertTrue(story.contains("for ballot 4.1: an acceptor had it since ballot 3.2"), story);
    assertTrue(story.contains("for the 2. time"), story);
    assertTrue(story.contains("  no-op "), story);
    assertTrue(story.contains("replica 3 did: it does not answer; 'start 3'"), story);
  }

  @Test
  void saysWhyAReplicaDoesNotKnowASlot() {
    ReplicaFields full = answer(1, "applied", "90000", "oldest", "70000", "full", "yes");
    ReplicaFields young = answer(2, "applied", "90000", "oldest", "80000", "full", "no");
    ReplicaFields late = answer(3, "applied", "6", "oldest", "1", "full", "no");

    String story = String.join("\n", SlotExplanation.lines(7, THREE, List.of(full, young, late)));

    assertTrue(story.contains("replica 1 did it: older than the last 16,384 slots"), story);
    assertTrue(story.contains("replica 2 did it: its process began later"), story);
    assertTrue(story.contains("  not yet   replica 3 has applied up to slot 6"), story);
  }

  private static ReplicaFields follower(int id, String reached, String... more) {
    ReplicaFields plain =
        answer(
            id,
            "leader",
            "",
            "acceptor",
            "voting",
            "proposer",
            "idle",
            "reached",
            reached,
            "disk_us",
            "0");
    plain.fields().putAll(answer(id, more).fields());
    return plain;
  }

  @Test
  void explainsALeaderWithItsElection() {
    ReplicaFields one =
        follower(
            1,
            "1 2 3",
            "leader",
            "1",
            "proposer",
            "leading",
            "led.ballot",
            "4.1",
            "last.led.at",
            "T+000",
            "elected.winner",
            "1",
            "elected.round",
            "4",
            "elected.why",
            "no leader was heard by 1 2",
            "last.elected.at",
            "T+000",
            "closed.round",
            "4",
            "closed.path",
            "1 2");
    List<ReplicaFields> all =
        List.of(one, follower(2, "1 2 3", "leader", "1"), follower(3, "1 2 3", "leader", "1"));

    assertEquals(
        List.of(
            "replica 1 leads at ballot 4.1 since " + at(0),
            "  elected   " + at(0) + " in round 4, closed by replica 1: no leader was heard by 1 2",
            "  token     replica 1 started it",
            "            replica 1 passed it to replica 2",
            "            replica 2 passed it to replica 1",
            "            replica 1 had seen it before, and closed the ring",
            "  followed  by replicas 1 2 3"),
        LeaderExplanation.lines(THREE, all));
  }

  @Test
  void namesSilentReplicasAndHowToStartThem() {
    ReplicaFields one =
        follower(1, "1", "last.electionaborted.at", "T+000", "last.electionaborted.text", "no");

    List<String> story = LeaderExplanation.lines(THREE, List.of(one));

    assertEquals(
        List.of(
            "nobody leads",
            "  quorum    none: 1 of 3 replicas answer with a disk that may vote, 2 are needed",
            "  silent    replicas 2 3",
            "  tried     " + at(0) + " 1: no",
            "  do        start 2, start 3; if a process is up,"
                + " it hangs or its port cannot be reached"),
        story);
  }

  /** One replica is cut off by command, and two are dead. */
  @Test
  void saysWhichLinksAreCutAndHowToHealThem() {
    List<ReplicaFields> answers =
        List.of(
            follower(1, "1 2", "cut", "3"),
            follower(2, "1 2", "cut", "3"),
            follower(3, "3", "cut", "1 2"));

    assertEquals(
        List.of(
            "nobody leads",
            "  quorum    none: 2 of 5 replicas reach each other, 3 are needed",
            "  silent    replicas 4 5",
            "  cut       1-3 2-3, by command",
            "  do        heal",
            "  do        start 4, start 5; if a process is up, it hangs or its port cannot be"
                + " reached"),
        LeaderExplanation.lines(List.of(1, 2, 3, 4, 5), answers));
  }

  /** Replicas 1 and 3 have lost their disks. Only they report the refusal. */
  @Test
  void blamesNeitherTheNetworkNorTheSettingsForARefusal() {
    List<ReplicaFields> answers =
        List.of(
            follower(1, "1 3", "acceptor", "fresh", "refused.2", "it has other data"),
            follower(2, "2"),
            follower(3, "1 3", "acceptor", "fresh", "refused.2", "it has other data"));

    List<String> story = LeaderExplanation.lines(THREE, answers);

    assertTrue(story.contains("  refused   2 by 1 3: it has other data"), story::toString);
    assertEquals(
        List.of(
            "  do        remove the cause that 'refused' names (docs/operate/troubleshooting.md)"),
        story.stream().filter(line -> line.matches("  (do|link) .*")).toList());
  }

  @Test
  void saysWhatToDoIfTooManyReplicasRepairTheirState() {
    ReplicaFields one = follower(1, "1 2 3", "acceptor", "repairing");
    ReplicaFields two = follower(2, "1 2 3", "acceptor", "repairing");
    ReplicaFields three = follower(3, "1 2 3");
    String advice = "  do        restore a backup of the replica with the highest 'applied'";

    List<String> stuck = LeaderExplanation.lines(THREE, List.of(one, two, three));
    List<String> passing =
        LeaderExplanation.lines(THREE, List.of(one, follower(2, "1 2 3"), three));

    assertTrue(stuck.getLast().startsWith(advice), stuck::toString);
    assertTrue(passing.stream().noneMatch(line -> line.startsWith(advice)), passing::toString);
  }

  @Test
  void countsNoNonVotingMembersAsVoters() {
    ReplicaFields one = follower(1, "1 2 3 4", "quorums", "2 2", "acceptor", "repairing");
    ReplicaFields two = follower(2, "1 2 3 4", "acceptor", "repairing", "learners", "4 5");
    ReplicaFields learner = follower(4, "1 2 3 4", "acceptor", "learning");

    List<String> story =
        LeaderExplanation.lines(
            List.of(1, 2, 3, 4, 5), List.of(one, two, follower(3, "1 2 3 4"), learner));

    assertTrue(story.get(1).contains("none: 1 of 3 replicas"), story::toString);
    assertTrue(story.getLast().contains("restore a backup"), story::toString);
  }

  /** With quorums of 4 and 2, two replicas keep their leader, but three cannot elect another. */
  @Test
  void usesTheConfiguredQuorums() {
    List<Integer> five = List.of(1, 2, 3, 4, 5);
    ReplicaFields leads =
        follower(
            1, "1 2", "quorums", "4 2", "leader", "1", "proposer", "leading", "led.ballot", "4.1");
    ReplicaFields two = follower(2, "1 2", "quorums", "4 2", "leader", "1");
    ReplicaFields three = follower(3, "2 3", "quorums", "4 2");

    List<String> led = LeaderExplanation.lines(five, List.of(leads, two));
    List<String> lost = LeaderExplanation.lines(five, List.of(follower(1, "1 2 3"), two, three));
    List<String> enough =
        LeaderExplanation.lines(
            five, List.of(follower(1, "1 2 3 5"), two, three, follower(5, "1 2 3 5")));

    assertTrue(led.get(0).startsWith("replica 1 leads at ballot 4.1"), led::toString);
    assertTrue(
        led.contains(
            "  after it  nobody: 2 of 5 replicas answer with a disk that may vote, 4 are needed to"
                + " elect another"),
        led::toString);
    assertEquals("nobody leads", lost.get(0));
    assertEquals(
        "  quorum    none: 3 of 5 replicas answer with a disk that may vote, 4 are needed",
        lost.get(1));
    assertTrue(enough.get(1).contains("4 of 5 replicas could make one, 4"), enough::toString);
  }

  /** With quorums of 2 and 4, a leader needs four acceptors. */
  @Test
  void aLeaderWithoutAPhase2QuorumDoesNotServe() {
    List<Integer> five = List.of(1, 2, 3, 4, 5);
    ReplicaFields alone =
        follower(
            1,
            "1 2 3",
            "quorums",
            "2 4",
            "leader",
            "1",
            "proposer",
            "leading",
            "led.ballot",
            "4.1");

    List<String> story =
        LeaderExplanation.lines(five, List.of(alone, follower(2, "1 2 3"), follower(3, "1 2 3")));

    assertEquals("nobody leads", story.get(0));
    assertTrue(story.get(1).contains("none: 3 of 5") && story.get(1).contains("4 are needed"));
  }

  @Test
  void aReplicaWithAHungDiskDoesNotCountForTheQuorum() {
    ReplicaFields hung = follower(1, "1 2", "disk_us", "3000000");

    String story =
        String.join("\n", LeaderExplanation.lines(THREE, List.of(hung, follower(2, "1 2"))));

    assertTrue(story.contains("none: 1 of 3"), story);
    assertTrue(story.contains("replica 1 has waited for its disk for 3000.0 ms"), story);
    assertTrue(story.contains("look at the disk of replica 1"), story);
  }

  @Test
  void saysHowToStartReplicasIfNoneAnswers() {
    List<String> story = LeaderExplanation.lines(THREE, List.of());

    assertEquals("nobody leads: no replica answers", story.get(0));
    assertTrue(story.get(1).contains("start 3"), story::toString);
  }

  /** The replica of an earlier connection remembers the client as well. */
  @Test
  void namesTheClientThatHasALock() {
    ReplicaFields old =
        answer(1, "left", "28300", "holder.client", "id=3", "holder.at", "1796000000000");
    ReplicaFields now =
        answer(
            2,
            "left",
            "28300",
            "holder.client",
            "id=17 addr=10.0.0.7:40312 user=ann name=worker-3",
            "holder.at",
            "1796000000500",
            "holder.connected",
            "yes");

    assertEquals(
        List.of(
            "  held      by client id=17 addr=10.0.0.7:40312 user=ann name=worker-3, connected to"
                + " replica 2",
            "  since     " + at(500_000) + ", when it took or last renewed it, for 28 s more",
            "  free it   'delete job' lets others have it; its client may still believe that it has"
                + " it"),
        ExplainCommands.holderLines("job", List.of(old, now, answer(3, "left", "28300"))));
  }

  @Test
  void explainsADeletedKeyWithItsLastSlot() {
    ReplicaFields gone =
        answer(
            0,
            "version",
            "0",
            "named.slot",
            "12",
            "named.time",
            "1796000000000",
            "named.command",
            "replica=3 session=7 number=5 client=- delete a");

    List<String> story = ExplainCommands.keyLines("a", gone);

    assertEquals("there is no key a", story.get(0));
    assertTrue(story.get(1).contains("slot 12"), story::toString);
    assertTrue(story.get(2).contains("delete a: by a client through replica 3"), story::toString);
  }

  @Test
  void anEmptiedQueueNamesWhatItsPopsHold() {
    Map<String, String> fields =
        Map.of("version", "0", "held.elements", "12", "held.replicas", "2", "held.ms", "3200");

    List<String> story = ExplainCommands.keyLines("jobs", new ReplicaFields(0, fields));

    assertEquals(
        "  popped    12 elements are held until replica 2 reports on the delivery; the first pop"
            + " was 3200.0 ms ago",
        story.get(1));
  }

  @Test
  void historyMergesTheSameReportOfSeveralReplicas() {
    ExplainCommands.History history = new ExplainCommands.History();
    history.add(2, List.of(NOON + 5000 + " 1 ReachChanged hears nothing any more from 1"));
    history.add(3, List.of(NOON + " 3 ReachChanged hears nothing any more from 1"));
    history.add(3, List.of(NOON - 1000 + " 2 ElectionAborted round 3 ends"));

    assertEquals(
        List.of(
            at(-1000) + "  3          round 3 ends, 2 times in a row",
            at(5000) + "  2 3        hears nothing any more from 1"),
        history.lastLines(9));
  }
}
