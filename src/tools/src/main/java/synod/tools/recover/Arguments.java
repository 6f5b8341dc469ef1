package synod.tools.recover;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.config.BadSettings;
import synod.paxos.ReplicaId;
import synod.storage.BackupRestore;
import synod.tools.console.shell.CommandTable;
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
record Arguments(
    Optional<ReplicaId> replica,
    List<Path> directories,
    Optional<Path> to,
    Optional<Path> from,
    OptionalLong above,
    boolean usesBackups,
    boolean isDryRun) {
  static final String NO_BACKUPS = "--no-backups";

  private static final String USAGE = CommandTable.synopsis("recover");

  static Arguments parse(List<String> arguments, Surroundings around) throws BadSettings {
    List<String> rest = new ArrayList<>(arguments);
    boolean isDryRun = rest.removeIf("--dry-run"::equals);
    boolean usesBackups = !rest.removeIf(NO_BACKUPS::equals);
    Optional<Path> to = option("--to", "a directory", rest).map(around::path);
    Optional<Path> from = option("--from", "a directory", rest).map(around::path);
    OptionalLong above = token(option("--above", "a fencing token", rest));
    Optional<ReplicaId> replica =
        !rest.isEmpty() && rest.get(0).matches("[0-9]{1,9}")
            ? Optional.of(new ReplicaId(Integer.parseInt(rest.remove(0))))
            : Optional.empty();
    for (String argument : rest) {
      if (argument.startsWith("-")) {
        throw wrong("unexpected option " + argument);
      }
    }
    if (from.isPresent() && (to.isPresent() || !rest.isEmpty())) {
      throw wrong("--from takes the state as it is, without --to and further directories");
    }
    if (from.isPresent() && above.isPresent()) {
      throw wrong("--from takes the tokens as they are: give --above on the first machine");
    }
    return new Arguments(
        replica, rest.stream().map(around::path).toList(), to, from, above, usesBackups, isDryRun);
  }

  private static OptionalLong token(Optional<String> text) throws BadSettings {
    try {
      return text.stream().mapToLong(BackupRestore.Known::parseToken).findAny();
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  /** Removes the option from the arguments. */
  private static Optional<String> option(String name, String value, List<String> arguments)
      throws BadSettings {
    int at = arguments.indexOf(name);
    if (at < 0) {
      return Optional.empty();
    }
    if (at + 1 == arguments.size() || arguments.get(at + 1).startsWith("-")) {
      throw wrong(name + " needs " + value);
    }
    arguments.remove(at);
    return Optional.of(arguments.remove(at));
  }

  private static BadSettings wrong(String why) {
    return new BadSettings(List.of(why + "; usage: " + USAGE));
  }
}
