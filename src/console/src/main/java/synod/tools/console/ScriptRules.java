package synod.tools.console;

import java.util.List;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Typos;
import synod.tools.console.store.Words;

/**
 * A script continues after an error. These rules refuse the lines that would then do harm, because
 * they rely on the line that failed.
 */
final class ScriptRules {
  private static final int NO_DATABASE = -1;

  private final ClusterClient client;
  private boolean hasFailed;

  /** That of the last {@code select}. The client has another if its transaction did not run. */
  private int intendedDatabase;

  ScriptRules(ClusterClient client) {
    this.client = client;
    this.intendedDatabase = client.database();
  }

  /** Fails if the script may not run this line. */
  void check(Request request, boolean isInTransaction) throws ConsoleCommand.Failed {
    String refused = "'" + RawText.decode(request.words().name()) + "' is refused, because ";
    if (!isInTransaction && intendedDatabase != client.database() && request.usesDatabase()) {
      throw new ConsoleCommand.Failed(
          refused + "a 'select' has failed or was discarded: select a database first");
    }
    if (hasFailed && request.skipsQuestion()) {
      throw new ConsoleCommand.Failed(
          refused + "it deletes without a question, and an earlier command has failed");
    }
  }

  void succeeded(Words line) {
    if (line.is("select")) {
      intendedDatabase = Integer.parseInt(line.keyword(1));
    } else if (line.is("reset")) {
      intendedDatabase = client.database();
    }
  }

  void failed(Words line) {
    hasFailed = true;
    // A mistyped select has failed too, but "elect" and "delete" are commands.
    if (line.name().startsWith("s") && Typos.closest(line.name(), List.of("select")).isPresent()) {
      intendedDatabase = NO_DATABASE;
    }
  }
}
