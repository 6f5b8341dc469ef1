package synod.server.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import synod.base.Level;
import synod.commands.Reply;
import synod.paxos.Epoch;
import synod.replica.api.Administration;
import synod.replica.api.Diagnostics;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;

/**
 * The subcommands of {@code SYNOD} that show and change what an {@link Epoch} holds besides the
 * members.
 *
 * <ul>
 *   <li>{@code LEASES}: whether the cluster reads under leases.
 *   <li>{@code UPGRADE}: the {@link Level} of the log. After an upgrade, replicas of the new
 *       version stay at the level of the previous version, so that a rollback is possible. {@code
 *       UPGRADE FINISH} ends that.
 * </ul>
 */
public final class EpochCommands {

  private final Administration replica;
  private final ReplicatedStore store;

  public EpochCommands(Administration replica, ReplicatedStore store) {
    this.store = store;
    this.replica = replica;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.act(
                "leases",
                -2,
                "[ON|OFF]: whether the leader reads under a lease, or changes that",
                this::leases)
            .onlyAsksIf(arguments -> arguments.size() == 2),
        CommandSpec.act(
                "upgrade",
                -2,
                "[FINISH]: the levels of log and version, or raises that of the log",
                this::upgrade)
            .onlyAsksIf(arguments -> arguments.size() == 2));
  }

  /** The reply to {@code SYNOD LEASES}, which is also a part of the status and of INFO. */
  public static Map<String, String> leaseFields(Diagnostics replica) {
    Diagnostics.LeaseUse use = replica.leaseUse();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("leases", replica.members().leases() ? "on" : "off");
    fields.put("lease_ms", String.valueOf(use.remainingMs()));
    fields.put("lease_reads", String.valueOf(use.reads()));
    return fields;
  }

  /** The field {@code upgrade} of the status. */
  static String upgradeState(Diagnostics replica) {
    int level = replica.level();
    return level == 0 ? "" : Level.awaitsUpgrade(level) ? "unfinished" : "finished";
  }

  private void leases(Call call) {
    String choice = call.size() == 3 ? call.text(2).toLowerCase(Locale.ROOT) : "";
    if (call.size() == 2) {
      call.answer(Reply.fields(leaseFields(replica)));
    } else if (choice.equals("on") || choice.equals("off")) {
      MemberPlan.requireMember(replica.members(), replica.self());
      // A replica that is behind would say OK to a choice that the cluster no longer has.
      store.read(Outcomes.ifDone(call, read -> turn(call, choice.equals("on"))));
    } else {
      call.answer(Reply.error("say LEASES, LEASES ON or LEASES OFF"));
    }
  }

  /** Also succeeds if the cluster has this setting already, so that a script can repeat it. */
  private void turn(Call call, boolean on) {
    Epoch now = replica.members();
    if (now.leases() == on) {
      call.answer(Reply.OK);
    } else {
      change(call, now.next(now.level(), now.members(), now.quorums()).withLeases(on));
    }
  }

  private void upgrade(Call call) {
    if (call.size() == 2) {
      Map<String, String> fields = new LinkedHashMap<>();
      fields.put("log", String.valueOf(replica.level()));
      fields.put("version", String.valueOf(Level.NEWEST));
      call.answer(Reply.fields(fields));
    } else if (call.size() == 3 && call.is(2, "FINISH")) {
      finish(call);
    } else {
      call.answer(Reply.error("say UPGRADE, or UPGRADE FINISH"));
    }
  }

  /** Also succeeds if there is nothing to finish, so that one script works for all upgrades. */
  private void finish(Call call) {
    if (replica.level() >= Level.NEWEST) {
      call.answer(Reply.OK);
      return;
    }
    Epoch now = replica.members();
    MemberPlan.requireMember(now, replica.self());
    change(call, now.next(Level.NEWEST, now.members(), now.quorums()));
  }

  private void change(Call call, Epoch next) {
    replica.change(next, Set.of(), outcome -> call.answer(Outcomes.ofChange(outcome, Reply.OK)));
  }
}
