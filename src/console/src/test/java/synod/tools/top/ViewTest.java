package synod.tools.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.diagnostics.EventLine;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

/** The text of the view in the situations that its users need to understand. */
final class ViewTest {
  private static final String NOON = "12:00:00";
  private static final long SECOND = 1_000_000_000L;

  private final View view = new View(List.of(1, 2, 3, 4, 5), ViewLine.Symbols.UNICODE);

  private static Map<String, String> status(int id, int leader) {
    Map<String, String> fields = new TreeMap<>();
    fields.put("leader", leader == 0 ? "" : "" + leader);
    fields.put("ballot", "7.3");
    fields.put("promised", "7.3");
    fields.put("chosen", "120");
    fields.put("applied", "120");
    fields.put("commands", "50");
    fields.put("quorums", "3 3");
    fields.put("cut", "");
    fields.put("incarnation", "1");
    fields.put("role.proposer", (id == leader ? "leading" : "idle") + " restarts=0");
    fields.put("role.acceptor", "voting restarts=0");
    fields.put("role.learner", "following restarts=0");
    fields.put("role.elector", "following restarts=0");
    for (int peer = 1; peer <= 5; peer++) {
      fields.put("peer." + peer, "host=h port=1 reachable=yes member=up");
    }
    return fields;
  }

  /** A poll that began before the change may end after it. */
  @Test
  void followsAChangeOfTheMembers() {
    allUp();
    view.select(5);

    view.follow(List.of(1, 2, 6));
    up(5, status(5, 3), 0);
    up(6, status(6, 1), 0);

    assertTrue(
        text().contains("ring    (1) > (2) > 6 > 1") || text().contains("1 > 2 > 6"), text());
    assertEquals(1, view.selected());
  }

  @Test
  void showsTheLimitOfTheClusterAndTheSlowFollowers() {
    allUp();
    for (int id : List.of(2, 3)) {
      Map<String, String> slow = status(id, 3);
      slow.putAll(Map.of("bottleneck", "disk", "bottleneck_text", "its disk is slow"));
      up(id, slow, 0);
    }

    assertTrue(
        text().contains("limit   the cluster is limited by leader 3: its disk is slow"), text());
    assertTrue(text().contains("slow    2  its disk is slow"), text());
  }

  private void up(int id, Map<String, String> fields, long atNs) {
    view.update(id, ReplicaStatus.up(fields, atNs), NOON);
  }

  private void allUp() {
    for (int id = 1; id <= 5; id++) {
      up(id, status(id, 3), 0);
    }
  }

  private void unreachable(int id, ReplicaStatus.Presence how) {
    view.update(id, ReplicaStatus.withoutAnswer(how, SECOND), NOON);
  }

  private List<String> frame(int width, int height) {
    return view.lines(new View.Moment(width, height, NOON, 2 * SECOND)).stream()
        .map(ViewLine::toString)
        .toList();
  }

  private String text() {
    return String.join("\n", frame(80, 24));
  }

  private String row(int id) {
    return frame(80, 24).get(3 + id);
  }

  /** The view gets the event as the console does: from the fields on a line. */
  private void report(int id, Event event) {
    report(id, EventLine.parse(EventLine.write(EventText.happened(event))));
  }

  private void report(int id, Fact.Happened event) {
    view.handle(id, event, new View.Moment(0, 0, NOON, 2 * SECOND));
  }

  private static Ballot ballot(long round, int replica) {
    return new Ballot(round, new ReplicaId(replica));
  }

  private static List<ReplicaId> ids(Integer... ids) {
    return Stream.of(ids).map(ReplicaId::new).toList();
  }

  @Test
  void theSlotsOfARestoredClusterShowTheirLastDigitsBelowTheirHeads() {
    Map<String, String> restored = status(1, 3);
    restored.put("chosen", "1608940841123");
    restored.put("applied", "1608940841120");

    up(1, restored, 0);

    String head = frame(80, 24).get(3);
    assertEquals(head.indexOf(" chosen applied"), row(1).indexOf("…841123 …841120"), text());
  }

  @Test
  void doesNotAdviseToStartReplicasThatRefuseTheConsole() {
    for (int id = 1; id <= 5; id++) {
      unreachable(id, ReplicaStatus.Presence.FORBIDDEN);
    }

    assertTrue(text().contains("the replicas refuse this console"), text());
  }

  @Test
  void showsAHealthyCluster() {
    allUp();

    List<String> lines = frame(80, 24);

    assertEquals(
        "Synod  serving: leader 3, quorum 5 of 5" + " ".repeat(32) + "12:00:00", lines.get(0));
    assertEquals("> 1  up     up 4/4   ○  ●  ●  ●", lines.get(4).substring(0, 31));
    assertTrue(lines.get(6).startsWith("  3♛ up     up 4/4   ●  ●  ●  ●  "), lines.get(6));
    assertTrue(lines.get(6).matches(".* 7\\.3 +7\\.3 +120 +120 \\. .*"), lines.get(6));
    assertEquals("ring    1 > 2 > 3♛ > 4 > 5 > 1", lines.get(10));
    assertEquals("links   none is cut", lines.get(11));
  }

  @Test
  void aRestartedReplicaIsNotShownInTheStateOfItsPreviousProcess() {
    allUp();
    Map<String, String> first = status(1, 3);
    first.put("peer.2", "host=h port=1 reachable=yes member=down");
    up(1, first, SECOND);
    assertTrue(row(2).startsWith("  2  up     join 4/4"), row(2));

    unreachable(2, ReplicaStatus.Presence.DOWN);
    assertTrue(row(2).startsWith("  2  down   down 4/4"), row(2));
  }

  @Test
  void showsADeadLeaderBeforeItIsSuspected() {
    allUp();
    unreachable(3, ReplicaStatus.Presence.DOWN);

    assertTrue(text().contains("no leader: 4 of 5 answer, 3 are needed"), this::text);
    assertTrue(text().contains("Replica 3 led and is not heard"), this::text);
    assertTrue(row(3).startsWith("  3  down   up 4/4"), row(3));
    assertTrue(text().contains("1 > 2 > (3) > 4"), this::text);
    assertTrue(text().contains("3  its process is GONE"), this::text);
  }

  @Test
  void showsTheTokenAndASentenceForEachStepOfAnElection() {
    allUp();
    unreachable(5, ReplicaStatus.Presence.DOWN);
    for (int id = 1; id <= 4; id++) {
      up(id, status(id, 0), SECOND);
    }

    report(1, new Event.Suspected(ballot(7, 5), 1200));
    report(2, new Event.Suspected(ballot(7, 5), 1200));
    report(1, new Event.TokenStarted(4));
    report(2, new Event.TokenForwarded(4, new ReplicaId(1), new ReplicaId(3), 2));

    assertTrue(text().contains("A token goes round the ring"), this::text);
    assertTrue(
        text().contains("1 > 2 > [3] > 4 > (5) > 1   round 4: the token goes from 2 to 3"),
        this::text);
    assertTrue(
        text().contains("1 2  suspects replica 5, the leader at ballot 7.5: silent for 1200 ms"),
        this::text);
    assertTrue(
        text()
            .replaceAll("\\s+", " ")
            .contains(
                "2 passes the round-4 token of replica 1 to replica 3; it has visited 2 replicas"),
        this::text);

    report(1, new Event.RingClosed(4, new ReplicaId(1), ids(1, 2, 3, 4)));
    report(4, new Event.TokenForwarded(4, new ReplicaId(1), new ReplicaId(2), 4));
    assertTrue(
        text().contains("[1] > 2 > 3 > 4 > (5) > 1   round 4: replica 1 has closed the ring"));

    report(4, new Event.Led(ballot(8, 4), 121));
    assertTrue(text().contains("4  leads at ballot 8.4: its no-op is chosen in slot 121"));
  }

  @Test
  void leavesOutEventsOfEverySlotAndWhatTheTableShows() {
    allUp();
    List<String> before = frame(80, 24);

    report(1, new Event.Applied(121, 3));
    report(1, new Event.ReadsRide(ballot(7, 3), 3632, 1));
    report(1, new Event.ReadRound(ballot(7, 3), 5, 1));
    report(1, new Event.ReachChanged(ids(1, 2)));
    report(1, new Event.RoleStarted("learner", 0));
    report(1, new Event.LeaderChanged(Ballot.NONE));

    assertEquals(before, frame(80, 24));
  }

  @Test
  void breaksLongEventsAndMessagesIntoLinesAndShowsAllOfTheLatest() {
    allUp();
    report(2, new Fact.Happened("elector", "Unknown", "", 0, "an earlier event"));
    String reason = "the highest id of 4 equally up-to-date candidates, at slot 96";
    String event = "round 8 names replica 4: no leader was heard by 1 2 3 4; " + reason;
    report(1, new Fact.Happened("elector", "Unknown", "", 0, event));
    String message =
        "error: replica 4 cannot start: port 7004 is taken by another process; end that";
    view.showMessage(message + ", or change the ports");

    String shown = text().replaceAll("\\s+", " ");

    assertTrue(shown.contains("12:00:00 2 an earlier event 12:00:00 1 " + event), this::text);
    assertTrue(shown.contains(message + ", or change the ports"), this::text);
    assertEquals(24, frame(80, 24).size());
    frame(80, 24).forEach(line -> assertTrue(line.length() < 80, line));

    for (int i = 0; i < 9; i++) {
      report(1, new Fact.Happened("elector", "Unknown", "", 0, i + " " + event));
    }
    assertTrue(text().replaceAll("\\s+", " ").contains("8 " + event), this::text);
  }

  @Test
  void saysHowManyReplicasAreMissingForAQuorum() {
    allUp();
    List.of(1, 2, 3).forEach(id -> unreachable(id, ReplicaStatus.Presence.DOWN));

    assertTrue(text().contains("no leader: 2 of 5 answer, 3 are needed"), this::text);
    assertTrue(text().contains("Start replicas (s)"), this::text);
  }

  @Test
  void usesTheConfiguredQuorums() {
    for (int id = 1; id <= 5; id++) {
      Map<String, String> fields = status(id, 3);
      fields.put("quorums", "4 2");
      up(id, fields, 0);
    }
    List.of(1, 2, 5).forEach(id -> unreachable(id, ReplicaStatus.Presence.DOWN));
    assertTrue(text().contains("serving: leader 3, quorum 2 of 5"), this::text);
    assertTrue(text().contains("when 2 acceptors have it on disk"), this::text);

    unreachable(3, ReplicaStatus.Presence.DOWN);
    assertTrue(text().contains("no leader: 1 of 5 answer, 4 are needed"), this::text);
  }

  @Test
  void showsSilentReplicasAndCutLinks() {
    allUp();
    unreachable(2, ReplicaStatus.Presence.SILENT);
    Map<String, String> cut = status(3, 3);
    cut.put("cut", "4");
    cut.put("peer.4", "host=h port=1 reachable=no member=unreachable");
    up(3, cut, SECOND);

    assertTrue(row(2).startsWith("  2  silent"), row(2));
    assertTrue(text().contains("serving: leader 3, quorum 3 of 5"), this::text);
    assertTrue(text().contains("cut     3-4"), this::text);
    assertTrue(view.isCut(4, 3));
    assertFalse(view.isCut(4, 2));
    assertTrue(view.isSilent(2));
  }

  @Test
  void aLeaderWithoutAQuorumDoesNotServe() {
    allUp();
    Map<String, String> alone = status(3, 3);
    for (int peer : List.of(1, 2, 4)) {
      alone.put("peer." + peer, "host=h port=1 reachable=no member=up");
    }
    up(3, alone, SECOND);

    assertTrue(text().contains("not serving: leader 3 has 2 of 5, 3 are needed"), this::text);
  }

  /** One is cut off by command, two are dead: no election can succeed, however long it takes. */
  @Test
  void saysWhyNoElectionCanComeAndWhichKeysHelp() {
    List.of(4, 5).forEach(id -> unreachable(id, ReplicaStatus.Presence.DOWN));
    for (int id = 1; id <= 3; id++) {
      Map<String, String> fields = status(id, 0);
      fields.put("cut", id == 3 ? "1 2" : "3");
      up(id, fields, SECOND);
    }

    assertTrue(text().contains("no leader: 2 of 5 reach each other, 3 are needed"), this::text);
    assertTrue(text().contains("Heal all (h), start (s), resume (z)."), this::text);
    assertTrue(text().contains("cut     1-3 2-3"), this::text);
    frame(80, 24).forEach(line -> assertTrue(line.length() <= 80, line));
  }

  @Test
  void namesReplicasThatRefuseWritesOrDidNotRun() {
    allUp();
    Map<String, String> full = status(2, 3);
    full.put("full", "disk");
    full.put("disk", "only 30 MiB are left; its directory is /data, where old-logs.tar lies");
    full.put("pauses", "did not run 12 times in the last 5 minutes");
    up(2, full, SECOND);

    assertTrue(row(2).startsWith("  2  r/o "), row(2));
    assertTrue(text().contains("disk    2  refuses to store more: only 30 MiB"), this::text);
    assertTrue(text().contains("           where old-logs.tar lies"), this::text);
    assertTrue(text().contains("pauses  2  did not run 12 times"), this::text);
    assertEquals(24, frame(80, 24).size());
  }

  @Test
  void marksACrashedRoleForSomeSecondsAndCountsItsRestarts() {
    allUp();
    Map<String, String> crashed = status(3, 3);
    crashed.put("role.proposer", "leading restarts=1");
    up(3, crashed, SECOND);
    report(3, new Event.RoleCrashed("proposer", "CrashedOnPurpose: crashed on purpose"));

    assertTrue(row(3).contains("✖1 ●  ●  ●"), row(3));
    assertTrue(text().contains("3  proposer crashed: CrashedOnPurpose"), this::text);

    String later =
        view.lines(new View.Moment(80, 24, NOON, 60 * SECOND)).stream()
            .map(ViewLine::toString)
            .collect(Collectors.joining("\n"));
    assertTrue(later.contains("●1 ●  ●  ●"), later);
  }

  @Test
  void drawsTheLagAsABarAndThePutsAsAChart() {
    allUp();
    Map<String, String> behind = status(4, 3);
    behind.put("applied", "20");
    up(4, behind, SECOND);
    Map<String, String> busy = status(1, 3);
    busy.put("commands", "1050");
    up(1, busy, SECOND);

    assertTrue(row(4).contains(" 20 ███"), row(4));
    assertTrue(row(1).matches(".* 1000 ▁?█"), row(1));
    assertTrue(text().contains("puts/s  "), this::text);
    assertTrue(text().contains("█  1000"), this::text);
  }

  @Test
  void drawsNoLagForTheSlotsThatAReplicaAppliesBetweenTwoAnswers() {
    allUp();
    Map<String, String> polledEarly = status(4, 3);
    polledEarly.put("applied", "20");
    polledEarly.put("slots_per_second", "900");
    up(4, polledEarly, SECOND);

    assertTrue(row(4).contains(" 20 . "), row(4));
  }

  @Test
  void fillsTheScreenExactlyAndRefusesASmallOne() {
    allUp();
    report(1, new Fact.Happened("elector", "Unknown", "", 0, "an unknown event ".repeat(9)));
    view.showMessage("long ".repeat(40));

    for (List<Integer> size : List.of(List.of(80, 24), List.of(120, 40), List.of(200, 60))) {
      List<ViewLine> lines =
          view.lines(new View.Moment(size.get(0), size.get(1), NOON, 2 * SECOND));
      assertEquals(size.get(1), lines.size());
      lines.forEach(line -> assertTrue(shown(line, size.get(0)) <= size.get(0), line::toString));
    }
    view.toggleHelp();
    assertEquals(24, frame(80, 24).size());
    assertTrue(text().contains("P proposer"), this::text);
    assertEquals(List.of("79x24 is too small: 80x24, please (q quits)"), frame(79, 24));
  }

  private static int shown(ViewLine line, int columns) {
    return line.spans(columns).stream().mapToInt(span -> span.text().length()).sum();
  }

  @Test
  void keysAndHelpFitEightyColumns() {
    allUp();
    view.toggleHelp();

    frame(80, 24).forEach(line -> assertTrue(line.length() <= 80, line));
    List.of(1, 2, 4).forEach(id -> unreachable(id, ReplicaStatus.Presence.DOWN));
    frame(80, 24).forEach(line -> assertTrue(line.length() <= 80, line));
  }

  @Test
  void allSymbolsDifferAlsoInAscii() {
    for (ViewLine.Symbols symbols : ViewLine.Symbols.values()) {
      assertEquals(
          6,
          List.of(
                  symbols.leader,
                  symbols.working,
                  symbols.idle,
                  symbols.busy,
                  symbols.crashed,
                  symbols.bar)
              .stream()
              .distinct()
              .count());
    }
  }

  @Test
  void theSelectionWrapsRound() {
    view.moveSelection(-1);
    assertEquals(5, view.selected());
    view.moveSelection(1);
    view.select(9);
    assertEquals(1, view.selected());
    view.select(4);
    assertEquals(4, view.selected());
  }
}
