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
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;

/**
 * The subcommands of {@code SYNOD} about the {@link Level} of the log. After an upgrade, replicas
 * of the new version keep to the level of the one before, so that it can return. {@code UPGRADE
 * FINISH} ends that.
 */
public final class UpgradeCommands {

  private final Administration replica;

  public UpgradeCommands(Administration replica) {
    this.replica = replica;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.act(
                "upgrade",
                -2,
                "[FINISH]: the levels of log and version, or raises that of the log",
                this::upgrade)
            .onlyAsksIf(arguments -> arguments.size() == 2));
  }

  private void upgrade(Call call) {
    if (call.size() == 2) {
      Map<String, String> fields = new LinkedHashMap<>();
      fields.put("log", String.valueOf(replica.level()));
      fields.put("version", String.valueOf(Level.NEWEST));
      call.answer(Reply.fields(fields));
    } else if (call.size() == 3 && call.text(2).toLowerCase(Locale.ROOT).equals("finish")) {
      finish(call);
    } else {
      call.answer(Reply.error("say UPGRADE, or UPGRADE FINISH"));
    }
  }

  /** With nothing to finish it succeeds too, so that one script serves for all upgrades. */
  private void finish(Call call) {
    if (replica.level() >= Level.NEWEST) {
      call.answer(Reply.OK);
      return;
    }
    Epoch now = replica.members();
    MemberPlan.requireMember(now, replica.self());
    replica.change(
        now.next(Level.NEWEST, now.members(), now.quorums()),
        Set.of(),
        outcome -> call.answer(Outcomes.ofChange(outcome, Reply.OK)));
  }
}
