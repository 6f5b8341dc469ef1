package synod.commands;

import java.util.function.LongSupplier;

/**
 * What the scripts of one request may take in place of the {@link CommandLimits}, which are too
 * small for a script that clears a backlog.
 *
 * <p>The methods that lend return the bytes that were asked for or more, or else 0. If only the
 * heap lacks them, they end the request with an exception that no script can catch.
 */
public interface ScriptCredit {
  /**
   * A script begins, and gets the returned number of steps. Scripts call no scripts.
   *
   * @param steps what the limit of a command leaves to it
   * @param memory the most bytes that its values have taken so far
   */
  long begin(long steps, LongSupplier memory);

  /** The script has ended after so many steps. */
  void end(long steps);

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
