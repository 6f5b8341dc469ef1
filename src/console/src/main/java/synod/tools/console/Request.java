package synod.tools.console;

import java.util.Optional;
import java.util.Set;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Quoting;
import synod.tools.console.store.StoreCommands;
import synod.tools.console.store.Words;

/**
 * A line whose receiver is known.
 *
 * @param words without {@code redis} in front
 * @param own the command of the console; empty if the line goes to the store
 * @param isLiteral whether {@code redis} stood in front, so that a key may look like an option
 */
record Request(Words words, Optional<ConsoleCommand> own, boolean isLiteral) {
  /** The commands that write keys of their own, which are always in database 0. */
  static final Set<String> LOADS = Set.of("load", "bench", "demo");

  private static final Set<String> OWN_WITH_DATABASE =
      Set.of(
          "put", "get", "exists", "count", "incr", "expire", "ttl", "version", "cas", "do", "keys",
          "delete", "import");

  /** Each other command of the store counts as a use of the database, also a future one. */
  private static final Set<String> STORE_WITHOUT_DATABASE =
      Set.of(
          "select", "reset", "exec", "discard", "unwatch", "ping", "echo", "time", "info", "auth",
          "hello", "client", "config", "acl", "command");

  Quoting quoting() {
    if (own.isEmpty()) {
      return Quoting.STORE;
    }
    return words.is("backup", "restore", "import", "export", "trace")
        ? Quoting.FILES
        : Quoting.CONSOLE;
  }

  boolean usesDatabase() {
    if (own.isEmpty()) {
      return !words.isIn(STORE_WITHOUT_DATABASE);
    }
    boolean explainsKey = words.is("explain") && !words.keyword(1).matches("leader|[0-9]+");
    return explainsKey || words.isIn(OWN_WITH_DATABASE) || words.isIn(LOADS);
  }

  /** Whether it deletes without the question that a terminal would ask. */
  boolean skipsQuestion() throws ConsoleCommand.Failed {
    if (words.is("do", "synod do")) {
      return StoreCommands.FLUSHES.contains(words.keyword(words.is("do") ? 3 : 4));
    }
    return own.isPresent()
        ? own.get().parse(words.arguments()).flag(Question.YES)
        : words.isIn(StoreCommands.FLUSHES);
  }
}
