package synod.tools.offline.backups;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.commands.table.RedisCommands;
import synod.tools.console.keys.KeySelection;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;

/**
 * What a search looks for. A command of the log must meet all conditions.
 *
 * @param command a name in lower case, with or without that of a subcommand
 * @param onlyDeletions a change of a key counts only if the key is gone
 */
record SearchQuery(
    KeySelection keys,
    Optional<String> command,
    boolean onlyDeletions,
    Optional<Times.Typed> since,
    Optional<Times.Typed> until) {

  /** The log has these as a command of its own, without arguments. */
  static final String SET_USER = "acl setuser";

  static final String DELETE_USER = "acl deluser";

  static SearchQuery of(Options options, Times times) throws WrongUse {
    KeySelection keys = KeySelection.of(options);
    Optional<String> command =
        options.text("--command").map(name -> name.toLowerCase(Locale.ROOT).replace('|', ' '));
    Optional<Times.Typed> since = options.time("--since", times);
    Optional<Times.Typed> until = options.time("--until", times);
    SearchQuery query = new SearchQuery(keys, command, options.flag("--deleted"), since, until);
    if (command.isPresent() && namesInLog().noneMatch(query::isNamed)) {
      throw new WrongUse(
          "the log has no command "
              + UserText.show(command.get())
              + ": name one that changes the store, without arguments, such as FLUSHALL");
    }
    if (since.isPresent() && query.isAfter(since.get().instant())) {
      throw new WrongUse("--since is later than --until");
    }
    return query;
  }

  private static Stream<String> namesInLog() {
    return Stream.concat(
        RedisCommands.all().stream().map(known -> known.usage().name()),
        Stream.of(SET_USER, DELETE_USER));
  }

  void requireSubject() throws WrongUse {
    if (command.isEmpty() && keys.isAll() && !onlyDeletions) {
      throw new WrongUse("what to look for? Add --command, --key, --prefix or --deleted");
    }
  }

  /** Whether a command counts only if it has changed a selected key. */
  boolean needsChange() {
    return command.isEmpty() || keys.hasNames() || onlyDeletions;
  }

  boolean isNamed(String name) {
    return command.filter(wanted -> (name + " ").startsWith(wanted + " ")).isPresent();
  }

  boolean isBefore(Instant time) {
    return since.filter(first -> time.isBefore(first.instant())).isPresent();
  }

  boolean isAfter(Instant time) {
    return until.filter(last -> time.isAfter(last.instant())).isPresent();
  }

  List<Times.Typed> times() {
    return Stream.concat(since.stream(), until.stream()).toList();
  }
}
