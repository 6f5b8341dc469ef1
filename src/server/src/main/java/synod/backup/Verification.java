package synod.backup;

import java.nio.file.Path;
import java.util.List;
import synod.base.UserText;

/**
 * The result of reading all files of a history.
 *
 * @param ranges the slots that can be restored in spite of the damage
 * @param damage at most one entry for a file. A file that is cut is left to {@link
 *     BackupHistory#lossesAfter}
 */
public record Verification(List<Range> ranges, List<Damage> damage) {
  /** A file that cannot be used, or only in part. */
  public record Damage(Path file, String reason) {
    public String describe() {
      return UserText.show(file.toString()) + ": " + reason;
    }
  }
}
