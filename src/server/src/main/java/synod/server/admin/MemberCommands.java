package synod.server.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import synod.base.Level;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.diagnostics.Status;
import synod.gateway.ChangeOutcome;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Member;
import synod.paxos.ReplicaId;
import synod.replica.api.Administration;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.ServerSettings;

/**
 * The subcommands of {@code SYNOD} that show and change the members of the cluster:
 *
 * <pre>
 *   SYNOD MEMBERS                 fields and values, a field member.ID for each member, and one
 *                                 newcomer.ID for each non-member that learns from this replica
 *   SYNOD MEMBER ADD member...    the arguments of a member: see {@link MemberArguments}
 *   SYNOD MEMBER REMOVE id...
 *   SYNOD MEMBER REPLACE id...    they go on with the disks that they have now
 *   SYNOD MEMBER MOVE member...
 *   SYNOD MEMBER SET member...    the whole new list
 *   SYNOD QUORUMS phase1 phase2
 * </pre>
 *
 * <p>A change is answered when it is in force, which takes up to 15 s. The reply has lines that
 * describe the change, and then {@code OK}.
 */
public final class MemberCommands {

  /**
   * Clients ask for the members once a second. A removed member must keep running until they have
   * asked, so the reply is delayed by this time.
   */
  private static final Duration UNTIL_CLIENTS_KNOW = Duration.ofSeconds(2);

  private final Administration replica;
  private final ServerSettings.Discovery discovery;

  public MemberCommands(Administration replica, ServerSettings.Discovery discovery) {
    this.replica = replica;
    this.discovery = discovery;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.basic("members", 2, "The members, and where they are", this::members),
        CommandSpec.act(
                "member",
                -4,
                "ADD|REMOVE|REPLACE|MOVE|SET id... [DRYRUN]: changes the members",
                this::member)
            .onlyAsksIf(MemberArguments::endsWithDryRun),
        CommandSpec.act("quorums", -4, "phase1 phase2 [DRYRUN]: changes the quorums", this::quorums)
            .onlyAsksIf(MemberArguments::endsWithDryRun));
  }

  // ---------------------------------------------------------------- MEMBERS

  private void members(Call call) {
    Epoch epoch = replica.members();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("epoch", String.valueOf(epoch.number()));
    fields.put("first_slot", String.valueOf(epoch.first()));
    fields.put("level", String.valueOf(replica.level()));
    fields.put("quorums", epoch.quorums().phase1() + " " + epoch.quorums().phase2());
    fields.put("self", String.valueOf(replica.self()));
    fields.put("newest_level", String.valueOf(Level.NEWEST));
    Status status = replica.status();
    fields.put("applied", String.valueOf(status.applied()));
    for (Member one : epoch.members()) {
      String hidden = discovery.hides(one) ? " hidden=yes" : "";
      fields.put("member." + one.id(), line(one, status) + announced(one) + hidden);
    }
    replica.newcomers().forEach((id, at) -> fields.put("newcomer." + id, address(at)));
    if (replica.clusterId() != 0) {
      fields.put("cluster_id", HexFormat.of().toHexDigits(replica.clusterId()));
    }
    if (call.client().isInReserve()) {
      fields.put("clients", "full");
    }
    call.answer(Reply.fields(fields));
  }

  private static String address(Epoch.Address at) {
    return String.format(
        Locale.ROOT,
        "host=%s artery=%d link=%d client=%d",
        at.host(),
        at.arteryPort(),
        at.linkPort(),
        at.clientPort());
  }

  /** Empty if clients use the address that replicas use. */
  private String announced(Member member) {
    Epoch.Announced at = replica.announced(member);
    return at.equals(Epoch.Announced.at(member.address()))
        ? ""
        : " announce_host=" + at.host() + " announce_port=" + at.clientPort();
  }

  private static String line(Member member, Status status) {
    return String.format(
        Locale.ROOT,
        "%s priority=%d role=%s disk=%s reached=%s leads=%s votes=%s",
        address(member.address()),
        member.priority(),
        member.votes() ? "voter" : "learner",
        member.disk().map(disk -> HexFormat.of().toHexDigits(disk.directory())).orElse("unknown"),
        status.reaches(member.id()) ? "yes" : "no",
        status.leader().filter(member.id()::equals).isPresent() ? "yes" : "no",
        member.votes() ? "yes" : "no");
  }

  /** Whether this replica has no vote, regardless of the state of its disk. */
  public static boolean isNonVoting(Diagnostics replica) {
    return !replica.members().voters().replicas().contains(replica.self());
  }

  /** The fields of {@code SYNOD STATUS}, with the non-voting members. */
  public static Map<String, String> statusFields(Diagnostics replica, Status status, Instant now) {
    Map<String, String> fields = StatusFields.of(status);
    String nonVoters =
        replica.members().members().stream()
            .filter(member -> !member.votes())
            .map(member -> member.id().toString())
            .collect(Collectors.joining(" "));
    fields.put("non_voting", nonVoters);
    fields.put("learners", nonVoters);
    fields.put("maxmemory_of", ReplicaId.join(" ", replica.minMemory()));
    fields.put("memory_caches", Long.toString(replica.state().caches().bytes()));
    fields.put("sessions", Long.toString(replica.state().clientSessions()));
    fields.put("disk_wait_ms", Long.toString(replica.flightRecorder().waitsForDisk() / 1_000));
    fields.put("progress", String.join("; ", replica.upkeep().progress()));
    fields.put("upgrade", EpochCommands.upgradeState(replica));
    fields.putAll(EpochCommands.leaseFields(replica));
    fields.putAll(BackupFields.of(replica, now));
    fields.putAll(FigureFields.of(replica));
    if (isNonVoting(replica)) {
      fields.computeIfPresent(
          "role.acceptor", (name, line) -> "learning" + line.substring(line.indexOf(' ')));
    }
    return fields;
  }

  // ---------------------------------------------------------------- changes

  private void member(Call call) {
    String what = call.text(2).toUpperCase(Locale.ROOT);
    if (what.equals("QUORUMS")) {
      throw CommandError.of("say SYNOD QUORUMS phase1 phase2, without MEMBER");
    }
    MemberArguments arguments = MemberArguments.parse(call.textsFrom(3));
    if (List.of("ADD", "REPLACE").contains(what) && !arguments.isDryRun()) {
      requireAccepted(arguments);
    }
    change(call, what, arguments);
  }

  /**
   * Fails early for a replica whose link is refused. It cannot report the identity of its disk, so
   * the change would time out.
   */
  private void requireAccepted(MemberArguments arguments) {
    Map<ReplicaId, String> refused = replica.status().refused();
    for (ReplicaId id : arguments.ids()) {
      if (refused.containsKey(id)) {
        throw CommandError.of("replica " + id + " is refused: " + refused.get(id));
      }
    }
  }

  /** The name of the subcommand is also the keyword before the quorums. */
  private void quorums(Call call) {
    change(call, "QUORUMS", MemberArguments.parse(call.textsFrom(1)));
  }

  private void change(Call call, String what, MemberArguments arguments) {
    Status status = replica.status();
    var here = new MemberPlan.Asked(replica.self(), status::reaches);
    MemberPlan plan = MemberPlan.of(replica.members(), here, what, arguments);
    if (arguments.isDryRun()) {
      call.answer(Reply.texts(plan.text()));
    } else {
      List<String> done = new ArrayList<>(plan.text());
      done.add("OK");
      // A silent member would keep the disk that it had.
      Set<ReplicaId> needed = what.equals("REPLACE") ? Set.copyOf(arguments.ids()) : Set.of();
      change(plan, needed, call, Reply.texts(done));
    }
  }

  private void change(MemberPlan plan, Set<ReplicaId> needed, Call call, Reply done) {
    call.profile().setNote(plan.next().describe());
    boolean allStay = plan.next().ids().containsAll(replica.members().ids());
    replica.change(
        plan.next(),
        needed,
        outcome -> {
          boolean waits = !allStay && outcome instanceof ChangeOutcome.Done;
          call.after(
              waits ? UNTIL_CLIENTS_KNOW : Duration.ZERO,
              () -> call.answer(Outcomes.ofChange(outcome, done)));
        });
  }
}
