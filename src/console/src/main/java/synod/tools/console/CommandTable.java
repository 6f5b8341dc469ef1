package synod.tools.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.store.StoreTable;
import synod.tools.console.store.Words;

/** The console's own commands. {@link HelpGroup} has the order in which they are listed. */
final class CommandTable {
  /** In front of a line: sends it to the store, also if the console has such a command. */
  static final String REDIS = "redis";

  /** The names that the store has too. */
  static final Set<String> SHARED =
      Set.of("config", "exists", "expire", "get", "incr", "keys", "restore", "select", "ttl");

  private final Map<String, ConsoleCommand> byName = new LinkedHashMap<>();

  void add(ConsoleCommand command) {
    byName.put(command.name(), command);
  }

  List<String> names() {
    return List.copyOf(byName.keySet());
  }

  List<ConsoleCommand> all() {
    return List.copyOf(byName.values());
  }

  /** {@code name} is in lower case. */
  Optional<ConsoleCommand> find(String name) {
    return Optional.ofNullable(byName.get(name.equals("quit") ? "exit" : name));
  }

  /** Decides whether a line is for the console or for the store. */
  Request resolve(Words line, boolean isInTransaction) {
    if (line.is(REDIS)
        && !line.arguments().isEmpty()
        && !StoreTable.HELP.contains(line.keyword(1))) {
      return new Request(new Words(line.arguments()), Optional.empty(), true);
    }
    boolean isForStore =
        (isInTransaction && line.isIn(SHARED))
            || RedisForm.of(line).filter(form -> form.fits(line)).isPresent();
    return new Request(line, isForStore ? Optional.empty() : find(line.name()), false);
  }
}
