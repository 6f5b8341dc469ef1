package synod.tools.console;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.base.UserText;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.RawText;
import synod.tools.console.store.Words;

/** Advice for a line that is meant for the launcher or the store. */
final class Hints {
  private Hints() {}

  /** Where a command of the launcher is typed; empty for any other line. */
  static Optional<String> onForeign(Words line) {
    return line.is("exec", "environment") || line.isIn(CommandTable.SHARED)
        ? Optional.empty()
        : onLauncher(line);
  }

  /** Fails for a command of the launcher, and for an option that the store would take for a key. */
  static void refuseIfForeign(Words line) throws ConsoleCommand.Failed {
    Optional<String> foreign = onForeign(line);
    if (foreign.isPresent()) {
      throw new ConsoleCommand.Failed(
          "there is no command '" + line.name() + "'; " + foreign.get());
    }
    if (line.is("del", "unlink", "watch")
        && line.arguments().stream().anyMatch(word -> word.startsWith("--"))) {
      throw new ConsoleCommand.Failed(
          "'"
              + line.name()
              + "' has no options; 'redis "
              + line.name()
              + " ...' takes each word as a key");
    }
  }

  /** For a line that does not fit the syntax of the console's command. */
  static Optional<String> onWrongArguments(Words line) {
    if (line.isIn(CommandTable.SHARED)) {
      return Optional.of("'redis " + line.name() + " ...' is the store's command of this name");
    }
    return line.is("restart", "start") || line.all().equals(List.of("version"))
        ? onLauncher(line)
        : Optional.empty();
  }

  /** The advice keeps the arguments: without them, {@code stop 4} would stop all replicas. */
  private static Optional<String> onLauncher(Words line) {
    String arguments =
        line.arguments().stream()
            .map(word -> " " + UserText.quoteForShell(RawText.decode(word)))
            .collect(Collectors.joining());
    String typed = Launcher.asTyped() + " " + line.name() + arguments;
    return line.isIn(HelpTable.topics())
        ? Optional.of("the launcher has it: type '" + typed + "' in a shell")
        : Optional.empty();
  }
}
