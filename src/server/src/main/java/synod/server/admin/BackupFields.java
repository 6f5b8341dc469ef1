package synod.server.admin;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import synod.diagnostics.BackupState;
import synod.replica.api.Diagnostics;

/**
 * The fields of {@code SYNOD STATUS} and {@code INFO} about the backup directory. A replica without
 * one has none of them.
 *
 * <pre>
 *   backup_directory   /var/backups/synod
 *   backup             right                      or why the directory is not kept current
 *   restorable_slot    4711                       the newest; these three are empty without one
 *   restorable_time    2026-03-01T12:00:00.250Z
 *   restorable_age_ms  830
 * </pre>
 */
public final class BackupFields {
  private BackupFields() {}

  public static Map<String, String> of(Diagnostics replica, Instant now) {
    return replica.backupState().map(state -> of(state, now)).orElseGet(Map::of);
  }

  static Map<String, String> of(BackupState state, Instant now) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("backup_directory", state.directory());
    fields.put("backup", state.problem().orElse("right"));
    fields.put("restorable_slot", state.time().isPresent() ? String.valueOf(state.slot()) : "");
    fields.put("restorable_time", state.time().map(Instant::toString).orElse(""));
    fields.put("restorable_age_ms", state.age(now).map(age -> "" + age.toMillis()).orElse(""));
    return fields;
  }
}
