package synod.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import synod.base.StoreException;

/**
 * The tools that replace the files of a data directory, and the traces by which a replica sees that
 * one was interrupted. Each tool has its own names, and finishes only its own work.
 */
public enum SwapCommand {
  RESTORE("restore", "restoring", "restored"),
  RECOVER("recover", "recovering.tmp", "recovering");

  private final String word;
  private final String draft;
  private final String complete;

  SwapCommand(String word, String draft, String complete) {
    this.word = word;
    this.draft = draft;
    this.complete = complete;
  }

  /** Where the new files are while they are written. */
  public Path draft(Path data) {
    return data.resolve(draft);
  }

  /** Where they are once those of all directories are complete. */
  public Path complete(Path data) {
    return data.resolve(complete);
  }

  /** Whether this command was interrupted in the directory after its new files were complete. */
  public boolean hasCommitted(Path data) {
    return Files.exists(complete(data));
  }

  StoreException interrupted(Path data) {
    return new StoreException("'" + word + "' was interrupted in " + data + ": repeat it");
  }

  /** Such a directory has some old files and some new ones. */
  public static void requireNotInterrupted(Path data) {
    for (SwapCommand command : values()) {
      if (command.hasCommitted(data)) {
        throw command.interrupted(data);
      }
    }
  }
}
