package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.client.ErrorCode;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

final class MemberCommandsTest extends ConsoleFixture {
  private static final String REFUSED = "-ELSEWHERE replica 1 does not remove itself\r\n";

  private static String members(int epoch, Address... members) {
    return items(
        Stream.concat(
                Stream.of(
                    "epoch", "" + epoch, "first_slot", "9", "applied", "90", "quorums", "2 1"),
                Stream.of(members)
                    .flatMap(at ->
                        Stream.of(
                            "member." + at.id(),
                            "host="
                                + at.host()
                                + " artery=1 link=2 client="
                                + at.port()
                                + " priority=0 role=voter disk=0f reached=yes leads=no")))
            .toArray(String[]::new));
  }

  /** The sentence tells nothing: the lists of members decide whether another replica is asked. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void asksAnotherReplicaOnlyIfTheBusyOneHasLeft(boolean hasLeft) throws Exception {
    AtomicReference<String> list = new AtomicReference<>(members(0));
    try (FakeReplica one =
            new FakeReplica(
                asked -> asked.contains("MEMBERS") ? list.get() : "-BUSY in any words\r\n");
        FakeReplica two =
            new FakeReplica(asked -> asked.contains("MEMBERS") ? list.get() : ":2\r\n")) {
      list.set(members(1, one.address(1), two.address(2)));
      ClusterClient client = new ClusterClient(List.of(one.address(1), two.address(2)));
      client.replicas();

      if (hasLeft) {
        list.set(members(2, two.address(2)));
        assertEquals(new RespReply.Whole(2), client.callOnce("INCR", "k"));
      } else {
        var failed = assertThrows(ConsoleCommand.Failed.class, () -> client.callOnce("INCR", "k"));
        assertEquals(Optional.of(ErrorCode.BUSY), failed.code());
        assertFalse(two.requests().contains(List.of("INCR", "k")));
      }
    }
  }

  /** The operator reads the cost before the wait, and the change is made once. */
  @Test
  void tellsTheCostAndThenChanges() throws IOException {
    try (FakeReplica replica =
        new FakeReplica(arguments ->
            arguments.get(1).equals("MEMBERS")
                ? members(0)
                : arguments.contains("DRYRUN") ? items("one may fail") : items("x", "OK"))) {
      Commands commands = commands(replica.address(1));

      assertTrue(commands.run("member remove 3"), this::output);
      assertTrue(commands.run("quorums 3 1 dryrun"), this::output);

      assertEquals(List.of("one may fail", "ok: this is in force", "one may fail"), outputLines());
      assertEquals(
          List.of(
              "SYNOD MEMBER remove 3 EPOCH 0 DRYRUN",
              "SYNOD MEMBER remove 3 EPOCH 0",
              "SYNOD QUORUMS 3 1 EPOCH 0 DRYRUN"),
          replica.requests().stream().map(arguments -> String.join(" ", arguments)).toList());
    }
  }

  @Test
  void asksAnotherReplicaThanTheOneThatLeaves() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> REFUSED);
        FakeReplica two = new FakeReplica(arguments -> items("none may fail", "OK"))) {
      assertTrue(
          commands(one.address(1), FakeReplica.closed(9), two.address(2)).run("member remove 1"),
          this::output);

      assertTrue(two.requests().contains(List.of("SYNOD", "MEMBER", "remove", "1")));
    }
  }

  /** Refuses so many changes for this reason, and makes the next one. */
  private static FakeReplica refusing(int times, String reason) throws IOException {
    AtomicInteger asked = new AtomicInteger();
    return new FakeReplica(arguments ->
        arguments.contains("replace")
                && !arguments.contains("DRYRUN")
                && asked.incrementAndGet() <= times
            ? "-" + reason + "\r\n"
            : items());
  }

  @Test
  void waitsForAReplicaThatIsStarting() throws IOException {
    try (FakeReplica replica = refusing(3, "TRYAGAIN replica 2 does not answer: start it")) {
      assertTrue(commands(replica.address(1)).run("member replace 2"), this::output);

      assertEquals(
          List.of(
              "trying for up to 30 s: replica 2 does not answer: start it", "ok: this is in force"),
          outputLines());
    }
  }

  @Test
  void givesUpAReplicaThatStaysSilent() throws IOException {
    String reason = "TRYAGAIN replica 2 does not answer: start it";
    try (FakeReplica replica = refusing(Integer.MAX_VALUE, reason)) {
      var client = new ClusterClient(List.of(replica.address(1)));
      List<String> request = List.of("SYNOD", "MEMBER", "replace", "2");
      var change = new EpochChange(client, screen, request, Duration.ZERO);

      assertEquals(reason, assertThrows(ConsoleCommand.Failed.class, change::make).getMessage());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void sendsARefusedChangeThatNamesItsEpochASecondTime(int refusals) throws IOException {
    try (FakeReplica replica = refusing(refusals, "ERR the store would stand still")) {
      assertEquals(refusals == 1, commands(replica.address(1)).run("member replace 2 EPOCH 0"));
    }
  }

  @Test
  void neverRepeatsAChangeThatMayStillCome() throws IOException {
    try (FakeReplica replica = refusing(1, "ERR no leader has taken the change in time")) {
      assertFalse(commands(replica.address(1)).run("member replace 2"));
    }
  }

  @Test
  void saysThatTheOutcomeIsUnknown() throws IOException {
    try (FakeReplica unsure = refusing(1, "UNKNOWN epoch=4 it may still come");
        FakeReplica dying =
            new FakeReplica(arguments -> arguments.contains("FINISH") ? "" : items())) {
      assertFalse(commands(unsure.address(1)).run("member replace 2"));
      assertFalse(commands(dying.address(1), unsure.address(2)).run("upgrade finish"));

      assertEquals("error: the outcome is unknown: it may still come", outputLines().get(0));
      assertTrue(outputLines().get(1).startsWith("error: the outcome is unknown: "), this::output);
      assertFalse(unsure.requests().contains(List.of("SYNOD", "UPGRADE", "FINISH")));
    }
  }

  /** Another operator's change between the two requests would make this one another change. */
  @Test
  void changesOnlyTheEpochForWhichItHasToldTheCost() throws IOException {
    AtomicInteger epoch = new AtomicInteger();
    try (FakeReplica replica =
        new FakeReplica(arguments -> {
          if (arguments.get(1).equals("MEMBERS")) {
            return items("epoch", "" + epoch.get());
          }
          epoch.incrementAndGet();
          return items("one may fail");
        })) {
      assertTrue(commands(replica.address(1)).run("member remove 3"), this::output);

      assertEquals(
          List.of("SYNOD MEMBER remove 3 EPOCH 0 DRYRUN", "SYNOD MEMBER remove 3 EPOCH 0"),
          replica.requests().stream().map(arguments -> String.join(" ", arguments)).toList());
    }
  }

  /** The first replica of the file has left, and knows only the epoch that came next. */
  @ParameterizedTest
  @ValueSource(strings = {"upgrade finish", "get a", "elect"})
  void followsTheEpochsToAPresentMember(String line) throws IOException {
    List<Address> present = new CopyOnWriteArrayList<>();
    try (FakeReplica three =
            new FakeReplica(arguments ->
                arguments.contains("MEMBERS") ? members(2, present.get(0)) : "+OK\r\n");
        FakeReplica two = new FakeReplica(arguments -> members(2, three.address(3)));
        FakeReplica one = new FakeReplica(arguments -> members(1, two.address(2)))) {
      present.add(three.address(3));

      assertTrue(commands(one.address(1)).run(line), this::output);

      assertEquals(1, three.requests().size());
      assertEquals(List.of(), one.requests());
      assertEquals(List.of(), two.requests());
    }
  }

  /** The old cluster had changed its members, and the recovered one has not. */
  @ParameterizedTest
  @ValueSource(strings = {"upgrade finish", "get a"})
  void passesOverAMemberFromBeforeARecovery(String line) throws IOException {
    String after =
        items("epoch", "0", "applied", "" + (1L << 35), "member.1", "-", "member.2", "-");
    List<Address> old = new CopyOnWriteArrayList<>();
    try (FakeReplica one = new FakeReplica(arguments -> members(3, old.toArray(Address[]::new)));
        FakeReplica two =
            new FakeReplica(arguments -> arguments.contains("MEMBERS") ? after : "+OK\r\n")) {
      old.addAll(List.of(one.address(1), two.address(2)));

      assertTrue(commands(one.address(1), two.address(2)).run(line), this::output);

      assertEquals(List.of(), one.requests());
    }
  }

  /** The old replica would say OK, and not raise the level. */
  @Test
  void anOldReplicaIsNotAskedToFinishAnUpgrade() throws IOException {
    String members = items("epoch", "0", "member.1", "reached=yes leads=yes", "member.2", "-");
    try (FakeReplica old =
            new FakeReplica(
                arguments -> arguments.contains("MEMBERS") ? members : items("version", "13"));
        FakeReplica next =
            new FakeReplica(arguments -> arguments.contains("MEMBERS") ? members : items())) {
      assertFalse(commands(old.address(1), next.address(2)).run("upgrade finish"));

      assertEquals(
          "error: replica 1 runs an older version: upgrade it first", outputLines().get(0));
      assertEquals(List.of(), old.requests());
    }
  }

  @Test
  void printsTheReasonOfARefusal() throws IOException {
    // A replica that refuses the status as well does not let the console in.
    try (FakeReplica replica =
        new FakeReplica(arguments ->
            arguments.contains("STATUS") ? "*0\r\n" : "-ERR replica 7 is no member\r\n")) {
      assertFalse(commands(replica.address(1)).run("member remove 7"));
      assertEquals(List.of("error: ERR replica 7 is no member"), outputLines());
    }
  }

  @Test
  void aRollingRestartNeedsALineForEachMember() throws IOException {
    Address[] now = {new Address(1, "127.0.0.1", 1), new Address(4, "127.0.0.1", 1)};
    try (FakeReplica one = new FakeReplica(arguments -> members(3, now))) {
      var restart =
          new RollingRestart(
              new ClusterClient(List.of(one.address(1))),
              screen,
              new Launcher(Path.of("nowhere"), screen));

      String reason =
          String.valueOf(assertThrows(ConsoleCommand.Failed.class, restart::run).getMessage());

      assertTrue(reason.startsWith("nothing was restarted"), reason);
      assertTrue(reason.contains("does not list replica 4 (127.0.0.1:1)"), reason);
    }
  }

  /** The configuration has the initial members of the cluster. */
  @Test
  void findsTheMembersOfNow() throws IOException {
    try (FakeReplica four = new FakeReplica(arguments -> "+OK\r\n")) {
      Address[] now = {four.address(4)};
      try (FakeReplica one = new FakeReplica(arguments -> members(3, now))) {
        Commands commands = commands(one.address(1), FakeReplica.closed(2));

        assertTrue(commands.run("lead 4"), this::output);
        assertFalse(commands.run("lead 2"));

        assertEquals(
            List.of("ok: replica 4 leads", "error: there is no replica '2'; there are 4"),
            outputLines());
      }
    }
  }

  @Test
  void showsTheMembersAsATable() throws IOException {
    try (FakeReplica replica =
        new FakeReplica(arguments -> members(3, new Address(7, "h", 7007)))) {
      assertTrue(commands(replica.address(1)).run("members"));

      assertEquals(
          List.of(
              "id role reached host artery link client priority disk",
              "7 voter yes h 1 2 7007 0 0f",
              "epoch 3 from slot 9; quorums of 2 and 1"),
          outputLines().stream().map(line -> line.strip().replaceAll(" +", " ")).toList());
    }
  }

  @Test
  void explainsAndCompletesChanges() throws IOException {
    Commands commands = commands(FakeReplica.closed(1), FakeReplica.closed(2));

    assertTrue(commands.run("member"));
    assertTrue(outputLines().get(0).startsWith("member add ID HOST"), this::output);
    assertEquals(
        List.of("list", "add", "remove", "replace", "move", "set"),
        commands.completions(List.of("member")));
    assertEquals(List.of("1", "2", "leader"), commands.completions(List.of("member", "remove")));
    assertEquals(
        List.of("1", "2", "leader"), commands.completions(List.of("member", "remove", "1")));
  }

  @Test
  void memberListPrintsTheMembers() throws IOException {
    AtomicReference<String> list = new AtomicReference<>(members(0));
    try (FakeReplica replica = new FakeReplica(asked -> list.get())) {
      list.set(members(1, replica.address(1)));
      Commands commands = commands(replica.address(1));
      assertTrue(commands.run("members"), this::output);
      List<String> once = outputLines();

      assertTrue(commands.run("member list"), this::output);

      assertEquals(Stream.concat(once.stream(), once.stream()).toList(), outputLines());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "member promote 3",
        "member list 3",
        "member remove",
        "member dryrun",
        "member remove dryrun",
        "quorums 3 3 now",
        "quorums 3 dryrun"
      })
  void sendsNothingOfALineThatItDoesNotUnderstand(String line) throws IOException {
    try (FakeReplica replica = new FakeReplica(asked -> items())) {
      assertFalse(commands(replica.address(1)).run(line));

      assertTrue(output().contains("usage: "), this::output);
      assertEquals(List.of(), replica.requests());
    }
  }
}
