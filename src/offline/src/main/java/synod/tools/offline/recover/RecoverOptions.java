package synod.tools.offline.recover;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.paxos.ReplicaId;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.OfflineCommand;
import synod.tools.offline.Surroundings;

/**
 * The command line of {@code recover}.
 *
 * @param replica the replica of this machine; empty if all run here
 * @param directories further data directories and backup directories to read
 * @param to where to write the state for the other machines
 * @param from where the first machine has written it
 * @param above the highest fencing token that the operator knows
 */
record RecoverOptions(
    Optional<ReplicaId> replica,
    List<Path> directories,
    Optional<Path> to,
    Optional<Path> from,
    OptionalLong above,
    boolean usesBackups,
    boolean isDryRun) {
  static final String NO_BACKUPS = "--no-backups";

  private static final String USAGE = HelpTable.synopsis("recover");

  static RecoverOptions parse(List<String> arguments, Surroundings around) throws WrongUse {
    Options options = HelpTable.options("recover", arguments);
    boolean isDryRun = options.flag("--dry-run");
    boolean usesBackups = !options.flag(NO_BACKUPS);
    Optional<String> to = options.text("--to");
    Optional<String> from = options.text("--from");
    OptionalLong above = OfflineCommand.above(options);
    List<String> rest = new ArrayList<>(options.operands());
    Optional<ReplicaId> replica =
        !rest.isEmpty() && rest.get(0).matches("[0-9]{1,9}")
            ? Optional.of(new ReplicaId(Integer.parseInt(rest.remove(0))))
            : Optional.empty();
    for (String argument : Stream.concat(to.or(() -> from).stream(), rest.stream()).toList()) {
      if (argument.startsWith("-")) {
        throw wrong("unexpected option " + argument);
      }
    }
    if (from.isPresent() && !rest.isEmpty()) {
      throw wrong("--from takes the state as it is, without further directories");
    }
    if (from.isPresent() && above.isPresent()) {
      throw wrong("--from takes the tokens as they are: give --above on the first machine");
    }
    return new RecoverOptions(
        replica,
        rest.stream().map(around::path).toList(),
        to.map(around::path),
        from.map(around::path),
        above,
        usesBackups,
        isDryRun);
  }

  private static WrongUse wrong(String why) {
    return new WrongUse(UserText.inLine(why) + "; usage: " + USAGE);
  }
}
