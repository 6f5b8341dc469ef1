package synod.commands.usage;

import synod.commands.CommandLimits;

/**
 * How the work of a command grows. No command has a higher complexity than Redis documents for it.
 *
 * <p>N is the number of elements in the keys of the command, or the number of all keys for a
 * command that names none, or of all topics for one about messages. The search for one record by
 * its name counts as one step, and so does the copy of one value.
 */
public enum Complexity {
  /** A fixed number of records. */
  O_1,
  /** A search by rank or by score. */
  O_LOG_N,
  /** A search, and the M elements or keys that the command names, returns or removes. */
  O_M,
  /** The elements of the smallest key, times the number of keys. */
  O_SMALLEST,
  /** All elements. */
  O_N,
  /** The script decides, up to {@link CommandLimits#maxSteps} and the steps that it earns. */
  OF_SCRIPT
}
