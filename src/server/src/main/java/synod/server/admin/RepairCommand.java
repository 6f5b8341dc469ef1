package synod.server.admin;

import java.util.List;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.diagnostics.RoleName;
import synod.replica.api.Administration;
import synod.server.call.Call;
import synod.server.call.CommandSpec;

/** {@code SYNOD REPAIR}: the first half of the console's {@code repair}. */
public final class RepairCommand {

  /** The states of an acceptor whose disk no quorum counts on. */
  private static final List<String> WITHOUT_VOTE = List.of("diverged", "quarantined", "learning");

  private final Administration replica;

  public RepairCommand(Administration replica) {
    this.replica = replica;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.act(
            "repair",
            2,
            "Ends this replica; its next start sets its state aside, and learns a new one",
            this::repair));
  }

  private void repair(Call call) {
    boolean mayVote =
        replica.status().roles().stream()
            .noneMatch(
                role -> role.name() == RoleName.ACCEPTOR && WITHOUT_VOTE.contains(role.state()));
    if (mayVote) {
      throw CommandError.formatted(
          "nothing to repair: replica %s is a voter, and no majority has another state",
          replica.self());
    }
    replica.repair(() -> call.postAnswer(Reply.OK));
  }
}
