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
import synod.store.log.Outcome;

/**
 * {@code SYNOD LEASES}: shows whether the cluster reads under leases, and turns them on or off. The
 * choice is a part of the {@link Epoch}, so it changes as the members do.
 */
public final class LeaseCommands {

  private final Administration replica;
  private final ReplicatedStore store;

  public LeaseCommands(Administration replica, ReplicatedStore store) {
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
            .onlyAsksIf(arguments -> arguments.size() == 2));
  }

  /** The reply to {@code SYNOD LEASES}, which is also a part of the status and of INFO. */
  public static Map<String, String> fields(Diagnostics replica) {
    Diagnostics.LeaseUse use = replica.leaseUse();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("leases", replica.members().leases() ? "on" : "off");
    fields.put("lease_ms", String.valueOf(use.remainingMs()));
    fields.put("lease_reads", String.valueOf(use.reads()));
    return fields;
  }

  private void leases(Call call) {
    String choice = call.size() == 3 ? call.text(2).toLowerCase(Locale.ROOT) : "";
    if (call.size() == 2) {
      call.answer(Reply.fields(fields(replica)));
    } else if (choice.equals("on") || choice.equals("off")) {
      MemberPlan.requireMember(replica.members(), replica.self());
      // A replica that is behind would say OK to a choice that the cluster no longer has.
      store.read(outcome -> call.run(() -> turnAfter(outcome, call, choice.equals("on"))));
    } else {
      call.answer(Reply.error("say LEASES, LEASES ON or LEASES OFF"));
    }
  }

  private void turnAfter(Outcome read, Call call, boolean on) {
    if (read instanceof Outcome.NotDone refusal) {
      call.answer(Outcomes.notDone(refusal));
    } else {
      turn(call, on);
    }
  }

  /** It succeeds if the cluster has the choice already, so that a script can repeat it. */
  private void turn(Call call, boolean on) {
    Epoch now = replica.members();
    int level = replica.level();
    if (now.leases() == on) {
      call.answer(Reply.OK);
    } else if (level < Level.LEASES) {
      call.answer(
          Reply.error(
              "leases are new in this version: 'upgrade finish' in the console permits them"));
    } else {
      replica.change(
          now.next(level, now.members(), now.quorums()).withLeases(on),
          Set.of(),
          outcome -> call.answer(Outcomes.ofChange(outcome, Reply.OK)));
    }
  }
}
