package synod.commands;

/**
 * What the scripts of one request may take beyond the {@link CommandLimits}. These limits end a
 * script that would never end. A script that clears a backlog ends by itself, so it earns more by
 * the data that it works on.
 *
 * <p>The methods that lend return the bytes that were asked for or more, or else 0. If only the
 * heap lacks them, they end the request with an exception that no script can catch.
 */
public interface ScriptCredit {
  /** A script begins. Scripts call no scripts. */
  void begin();

  void end();

  /**
   * An argument or a command of the script has taken so many steps. Returns those it has earned.
   */
  long earn(long work);

  /** For the strings and tables of the script. */
  long lendForValues(long bytes);

  /** For its reply. */
  long lendForReply(long bytes);

  /** For what a command gathers. Outside a script it gets nothing. */
  long lendForCall(long bytes);
}
