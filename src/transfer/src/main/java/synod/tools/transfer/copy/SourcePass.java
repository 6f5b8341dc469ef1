package synod.tools.transfer.copy;

import java.util.Optional;
import java.util.function.Consumer;
import synod.tools.console.shell.ConsoleCommand;

/** A source that an import reads from its first key to its last. */
interface SourcePass {
  /** Whether a survey may precede the copy. */
  boolean canRepeat();

  /**
   * Copies each database into the one with its number, or the only one into the selected one.
   *
   * @param lines for the user
   */
  Result read(Destination to, Consumer<String> lines) throws ConsoleCommand.Failed;

  /** Whether keys that the store has with the same value must be written too. */
  default boolean rewritesEqualKeys() {
    return false;
  }

  /**
   * The end of a pass.
   *
   * @param unsteady names a server that was written meanwhile
   * @param mayHaveDeleted whether keys that the pass has read may have been deleted since
   */
  record Result(Leftovers.Source keys, Optional<String> unsteady, boolean mayHaveDeleted) {}
}
