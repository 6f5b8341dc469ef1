package synod.server.admin;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.diagnostics.ReasonText;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.TakeoverOutcome;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.replica.api.Administration;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;

/**
 * The subcommands of {@code SYNOD} that control this replica: elections, its disk, and faults for
 * tests and demonstrations.
 */
public final class AdminCommands {
  private static final String QUARANTINED = "quarantined";

  /** The states of an acceptor that does not count towards any quorum. */
  private static final List<String> WITHOUT_VOTE = List.of("diverged", QUARANTINED, "learning");

  /** With the default suspect timeout, a slower disk counts as hung. */
  private static final long MAX_SYNC_DELAY_MS = 1_000;

  private final Administration replica;

  public AdminCommands(Administration replica) {
    this.replica = replica;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.act("elect", 2, "Starts an election", this::elect),
        CommandSpec.act("lead", 2, "Moves the leadership to this replica", this::lead),
        CommandSpec.act(
            "readmit", 2, "Lets an acceptor with a lost disk answer again, if safe", this::readmit),
        CommandSpec.act(
            "repair",
            2,
            "Ends this replica; its next start sets its state aside, and learns a new one",
            this::repair),
        CommandSpec.act("crash", 3, "role: makes the role throw", this::crash),
        CommandSpec.act("cut", 3, "replica: drops all messages to and from it", this::cut),
        CommandSpec.act("slow", 3, "ms: makes each sync of the log take longer", this::slow),
        CommandSpec.act("heal", -2, "[replica]: ends one cut, or all and slow", this::heal));
  }

  // ---------------------------------------------------------------- elections and disks

  private void elect(Call call) {
    requireVoter("starts no election");
    replica.elect();
    call.answer(Reply.OK);
  }

  private void requireVoter(String otherwise) {
    if (MemberCommands.isNonVoting(replica)) {
      throw CommandError.formatted(
          "replica %s %s: it only learns; 'members' shows the voters", replica.self(), otherwise);
    }
  }

  private void lead(Call call) {
    requireVoter("does not lead");
    replica.lead(outcome -> call.postAnswer(replyTo(outcome)));
  }

  private Reply replyTo(TakeoverOutcome outcome) {
    if (outcome instanceof TakeoverOutcome.Done) {
      return Reply.OK;
    }
    String reason =
        outcome instanceof TakeoverOutcome.NotDone not
            ? ReasonText.of(not.end())
            : "its elector gave no answer in time";
    return Reply.error("replica " + replica.self() + " does not lead: " + reason);
  }

  private void readmit(Call call) {
    String state = replica.status().stateOf(RoleName.ACCEPTOR);
    if (!state.equals(QUARANTINED)) {
      throw CommandError.formatted(
          "nothing to readmit: the disk of replica %s is %s, not %s",
          replica.self(), state, QUARANTINED);
    }
    Epoch now = replica.members();
    MemberPlan.requireMember(now, replica.self());
    replica.change(
        now.next(now.level(), now.members(), now.quorums()),
        Set.of(replica.self()),
        outcome -> call.answer(Outcomes.ofChange(outcome, Reply.OK)));
  }

  /** The first half of the console's {@code repair}. */
  private void repair(Call call) {
    if (!WITHOUT_VOTE.contains(replica.status().stateOf(RoleName.ACCEPTOR))) {
      throw CommandError.formatted(
          "nothing to repair: replica %s is a voter, and no majority has another state",
          replica.self());
    }
    replica.repair(() -> call.postAnswer(Reply.OK));
  }

  // ---------------------------------------------------------------- faults

  private void crash(Call call) {
    RoleName role = RoleName.of(call.text(2)).orElseThrow(() -> unknownRole(call));
    replica.crash(role);
    call.answer(Reply.OK);
  }

  private static CommandError unknownRole(Call call) {
    return CommandError.formatted(
        "unknown role '%s'. Try one of: %s",
        call.quoted(2),
        Arrays.stream(RoleName.values()).map(RoleName::toString).collect(Collectors.joining(", ")));
  }

  private void cut(Call call) {
    replica.cut(peer(call));
    call.answer(Reply.OK);
  }

  private void slow(Call call) {
    long ms = call.integer(2);
    if (ms < 0 || ms > MAX_SYNC_DELAY_MS) {
      throw CommandError.of("SYNOD SLOW ms takes a number from 0 to " + MAX_SYNC_DELAY_MS);
    }
    replica.delaySyncs(Duration.ofMillis(ms));
    call.answer(Reply.OK);
  }

  private void heal(Call call) {
    switch (call.size()) {
      case 2 -> replica.healAll();
      case 3 -> replica.heal(peer(call));
      default -> throw CommandError.of("SYNOD HEAL [replica] takes one replica, or none for all");
    }
    call.answer(Reply.OK);
  }

  private ReplicaId peer(Call call) {
    List<ReplicaId> peers =
        replica.status().ring().stream()
            .map(Status.Peer::id)
            .filter(id -> !id.equals(replica.self()))
            .toList();
    return peers.stream()
        .filter(id -> id.toString().equals(call.text(2)))
        .findFirst()
        .orElseThrow(() ->
            CommandError.formatted(
                "'%s' is no other replica. Try one of: %s",
                call.quoted(2), ReplicaId.join(", ", peers)));
  }
}
