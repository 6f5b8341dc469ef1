package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.commands.CommandError;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Epoch.Member;
import synod.paxos.Incarnation;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

public final class MemberPlanTest {
  /** The replica that the one that is asked does not reach. */
  private static final int DOWN = 9;

  /** These voters with majorities, each on a machine and a disk of its own. */
  public static Epoch epoch(int... ids) {
    List<Member> members = IntStream.of(ids).mapToObj(MemberPlanTest::member).toList();
    return new Epoch(0, 1, Level.FIRST, 0, members, Quorums.majority(ids.length));
  }

  private static Member member(int id) {
    return new Member(
        new ReplicaId(id),
        new Address("10.0.0." + id, 2551, 2561, 7001),
        0,
        true,
        Optional.of(new Incarnation(id, 1)));
  }

  private static MemberPlan plan(Epoch now, String line) {
    List<String> arguments = List.of(line.split(" ", -1));
    String change = arguments.get(0);
    List<String> rest = arguments.subList(1, arguments.size());
    return MemberPlan.of(
        now,
        new MemberPlan.Asked(new ReplicaId(1), id -> id.number() != DOWN),
        change,
        MemberArguments.parse(change.equals("QUORUMS") ? arguments : rest));
  }

  private static String refusal(Epoch now, String line) {
    return assertThrows(CommandError.class, () -> plan(now, line)).text();
  }

  // ---------------------------------------------------------------- announced addresses

  @Test
  void anAnnouncedAddressIsInTheLogAndOutlastsOtherChanges() {
    Epoch added =
        plan(
                epoch(1, 2, 3),
                "ADD 4 10.0.0.4 2551 2561 7001 ANNOUNCE DB.example 6004 SENTINEL 26004")
            .next();
    Epoch moved = plan(added, "MOVE 2 ANNOUNCE ::1 6002").next();
    Epoch next = plan(moved, "MOVE 4 10.0.1.4 1 2 3").next();

    assertEquals(
        List.of("", "::1 6002", "", "db.example 6004 sentinel 26004"),
        next.members().stream()
            .map(one -> one.withDisk(one.disk()).announced().map(String::valueOf).orElse(""))
            .toList());
    assertEquals(next, Epoch.decode(next.encode()));
    assertEquals(next.withLeases(true), Epoch.decode(next.withLeases(true).encode()));
  }

  @Test
  void anIpv6AddressMayHaveBrackets() {
    assertEquals(
        MemberArguments.parse(List.of("4 fd00::4 1 2 3 ANNOUNCE fd01::4 6004".split(" "))),
        MemberArguments.parse(List.of("4 [fd00::4] 1 2 3 ANNOUNCE [FD01::4] 6004".split(" "))));
  }

  @ParameterizedTest
  @CsvSource({"ANNOUNCE", "ANNOUNCE db", "ANNOUNCE 0.0.0.0 1", "ANNOUNCE db 0", "ANNOUNCE 7001"})
  void refusesAnAnnouncedAddressThatLeadsNowhere(String arguments) {
    assertThrows(CommandError.class, () -> plan(epoch(1, 2), "MOVE 2 " + arguments));
  }

  // ---------------------------------------------------------------- what a change does

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ADD 4 10.0.0.4 2551 2561 7001 | 1 2 3 4, quorums 3 and 3",
        "add 4 10.0.0.4 2551 2561 7001 5 10.0.0.5 2551 2561 7001 | 1 2 3 4 5, quorums 3 and 3",
        "ADD 4 10.0.0.4 2551 2561 7001 NON-VOTING | 1 2 3 (4), quorums 2 and 2",
        "ADD 4 10.0.0.4 2551 2561 7001 non-voting | 1 2 3 (4), quorums 2 and 2",
        "SET 3 NON-VOTING 2 1 | (3) 2 1, quorums 2 and 2",
        "ADD 4 10.0.0.4 2551 2561 7001 PRIORITY 3 QUORUMS 3 2 | 1 2 3 4, quorums 3 and 2",
        "REMOVE 3 | 1 2, quorums 2 and 2",
        "REMOVE 2 3 | 1, quorums 1 and 1",
        "REPLACE 2 3 | 1 2 3, quorums 2 and 2",
        "MOVE 2 10.0.1.2 1 2 3 | 1 2 3, quorums 2 and 2",
        "SET 1 3 4 10.0.0.4 2551 2561 7001 | 1 3 4, quorums 2 and 2",
        "SET 3 NON-VOTING 2 1 | (3) 2 1, quorums 2 and 2",
        "QUORUMS 3 1 | 1 2 3, quorums 3 and 1",
      })
  void makesTheNextEpoch(String line, String members) {
    Epoch next = plan(epoch(1, 2, 3), line).next();

    assertEquals(members, next.describe());
    assertEquals(1, next.number());
  }

  @Test
  void keepsWhatWasNotSaid() {
    Epoch now = epoch(1, 2, 3);

    Member moved = plan(now, "MOVE 2 New.Host 1 2 3 PRIORITY 9").next().members().get(1);

    assertEquals(
        new Member(new ReplicaId(2), new Address("new.host", 1, 2, 3), 9, true, member(2).disk()),
        moved);
    assertEquals(member(3), plan(now, "SET 1 3").next().members().get(1));
  }

  /** Quorums that an operator has chosen stay as long as the same number votes. */
  @Test
  void keepsQuorumsUntilTheNumberOfVotersChanges() {
    Epoch now = plan(epoch(1, 2, 3, 4), "QUORUMS 3 2").next();

    assertEquals(new Quorums(3, 2), plan(now, "SET 1 2 3 5 10.0.0.5 1 2 3").next().quorums());
    assertEquals(new Quorums(2, 2), plan(now, "REMOVE 4").next().quorums());
  }

  // ---------------------------------------------------------------- what it costs

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 | SET 1 2 3 4 10.0.0.4 1 2 3 5 10.0.0.5 1 2 3 | voters 1 2 3 4 5 in place of 1 2 3:"
            + " two may fail instead of one, and a write waits for three disks instead of two",
        "3 | ADD 4 10.0.0.4 1 2 3 | voters 1 2 3 4 in place of 1 2 3:"
            + " one may fail, and a write waits for three disks instead of two",
        "3 | REPLACE 3 | voters 1 2 3 as before: one may fail, and a write waits for two disks;"
            + " replica 3 goes on with the disk that it has now; an older one never votes again",
        "3 | ADD 4 10.0.0.4 1 2 3 NON-VOTING | voters 1 2 3 as before: one may fail, and a write waits"
            + " for two disks; replica 4 is a non-voting member: it serves clients, and no write waits for it",
        "3 | MOVE 3 b 1 2 3 | voters 1 2 3 as before: one may fail, and a write waits for two"
            + " disks; replica 3 moves to b, ports 1 2 3",
        "2 | REMOVE 2 | voters 1 in place of 1 2: none may fail, and a write waits for one disk"
            + " instead of two; replica 2 leaves: stop it and erase its disk after the OK, not"
            + " before",
        "5 | QUORUMS 4 2 | voters 1 2 3 4 5 as before: one may fail instead of two, and a write"
            + " waits for two disks instead of three; an election needs four voters",
      })
  void saysWhatItCosts(int replicas, String line, String text) {
    Epoch now = epoch(IntStream.rangeClosed(1, replicas).toArray());

    assertEquals(text, String.join("; ", plan(now, line).text()));
  }

  // ---------------------------------------------------------------- refusals

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "QUORUMS 2 1 ; ERR quorums of 2 and 1 among 3 voters need not meet, and writes could be"
            + " lost: neither may be more than 3, and together they must be more",
        "QUORUMS 4 1 ; ERR quorums of 4 and 1 among 3 voters need not meet, and writes could be"
            + " lost: neither may be more than 3, and together they must be more",
        "QUORUMS 0 3 ; ERR a phase-1 quorum is a number from 1 to 1000, not '0'",
        "QUORUMS 2 ; ERR a phase-2 quorum is a number from 1 to 1000, and is missing",
        "QUORUMS 2 2 ; ERR nothing would change: the members are 1 2 3, quorums 2 and 2",
        "SET 1 2 3 ; ERR nothing would change: the members are 1 2 3, quorums 2 and 2",
        "REMOVE 7 ; ERR replica 7 is no member. The members are 1 2 3",
        "REPLACE 7 ; ERR replica 7 is no member. The members are 1 2 3",
        "MOVE 7 a 1 2 3 ; ERR replica 7 is no member. The members are 1 2 3",
        "REMOVE 2 2 ; ERR replica 2 is named twice",
        "REMOVE 2 NON-VOTING ; ERR SYNOD MEMBER REMOVE takes ids only",
        "REMOVE ; ERR SYNOD MEMBER REMOVE names at least one replica",
        "BOIL 2 ; ERR SYNOD MEMBER takes ADD, REMOVE, REPLACE, MOVE or SET, not 'BOIL'",
        "ADD 2 a 1 2 3 ; ERR replica 2 is a member already: REPLACE 2 takes its new disk, MOVE 2"
            + " its new address",
        "ADD 4 ; ERR where is replica 4? Name its host and ports: 4 HOST ARTERY-PORT LINK-PORT"
            + " CLIENT-PORT",
        "ADD 4 a 1 2 ; ERR the client port of replica 4 is a number from 1 to 65535, and is missing",
        "ADD 4 a 1 2 EPOCH 0 DRYRUN ; ERR the client port of replica 4 is a number from 1 to 65535,"
            + " and is missing",
        "SET 1 PRIORITY epoch 0 ; ERR a priority is a number from 0 to 1000, and is missing",
        "ADD 4 a 1 2 99999 ; ERR the client port of replica 4 is a number from 1 to 65535, not"
            + " '99999'",
        "ADD 4 0.0.0.0 1 2 3 ; ERR '0.0.0.0' is no name or address under which other machines find"
            + " replica 4",
        "ADD 4 my_host 1 2 3 ; ERR 'my_host' is no name or address under which other machines find"
            + " replica 4",
        "ADD 4 a 1 2 3 QUICKLY ; ERR 'QUICKLY' is not understood there. A member is: ID [HOST"
            + " ARTERY-PORT LINK-PORT CLIENT-PORT] [VOTER|NON-VOTING] [PRIORITY n] [ANNOUNCE HOST PORT]",
        "ADD 4 10.0.0.2 1 2561 3 ; ERR replica 4 cannot listen at 10.0.0.2 2561: replica 2 does",
        "MOVE 1 10.0.0.2 1 2561 3 ; ERR replica 2 cannot listen at 10.0.0.2 2561: replica 1 does",
        "ADD 4 a 1 2 2 ; ERR replica 4 cannot listen at a 2 for two things: give it three ports",
        "ADD 4 127.0.0.1 1 2 3 ; ERR replica 1 at 10.0.0.1 could not reach replica 4 at 127.0.0.1,"
            + " an address of that machine alone: give all members hosts that the others reach",
        "SET 1 NON-VOTING ; ERR no replica would vote, and the store would stand still. Keep a voter in"
            + " the list",
        "REMOVE 1 2 3 ; ERR no replica would vote, and the store would stand still. Keep a voter in"
            + " the list",
        "REMOVE 1 ; ELSEWHERE replica 1 does not remove itself: ask another member (2, 3)",
        "SET 2 ; ELSEWHERE replica 1 does not remove itself: ask another member (2)",
      })
  void refusesWithTheReasonAndTheNextStep(String line, String reason) {
    assertEquals(reason, refusal(epoch(1, 2, 3), line));
  }

  @Test
  void aReplicaRemovesItselfIfNoMemberInReachStays() {
    String newcomer = " 4 10.0.0.4 2551 2561 7001";

    assertEquals("4, quorums 1 and 1", plan(epoch(1, 2), "SET" + newcomer).next().describe());
    assertEquals(2, plan(epoch(1, 2, DOWN), "SET " + DOWN + newcomer).next().members().size());
  }

  @Test
  void changesOnlyTheEpochThatTheOperatorHasSeen() {
    Epoch second = plan(epoch(1, 2, 3), "QUORUMS 3 1 EPOCH 0").next();

    assertEquals(2, plan(second, "REMOVE 3 EPOCH 1 DRYRUN").next().number());
    assertTrue(refusal(second, "REMOVE 3 EPOCH 0").startsWith("ERR the members have changed"));
    assertTrue(refusal(second, "REMOVE 3 EPOCH 2").startsWith("ELSEWHERE "));
  }

  @Test
  void refusesAtAReplicaThatJoinsWithTheIdOfAMember() {
    Epoch first = epoch(1, 2, 3);
    Epoch unknown = Epoch.unknown(first.members(), first.quorums());

    assertTrue(refusal(unknown, "REPLACE 1").startsWith("ELSEWHERE "));
  }

  /** A removed replica, and one that joins, do not know the members of now. */
  @Test
  void refusesAtAReplicaThatIsNoMember() {
    assertEquals(
        "ELSEWHERE replica 1 is no member now, and cannot change the members: ask another member"
            + " (2, 3)",
        refusal(epoch(2, 3), "REMOVE 3"));
  }
}
