package synod.server.settings;

import java.util.ArrayList;
import java.util.List;
import synod.config.LiveSettings;

/**
 * What {@code CONFIG SET} or a reload has done.
 *
 * @param isInFile whether the new values are those of the file, and so outlast a restart
 * @param needRestart keys that differ in the file, and have not changed
 */
public record Change(
    LiveSettings before,
    LiveSettings after,
    boolean isInFile,
    List<String> needRestart,
    List<String> warnings) {

  boolean changesMemory() {
    return !before.maxMemory().equals(after.maxMemory());
  }

  boolean changesCommands() {
    return !before.commands().equals(after.commands());
  }

  /** The same with one more line at its end. */
  Change with(String line) {
    List<String> more = new ArrayList<>(warnings);
    more.add(line);
    return new Change(before, after, isInFile, needRestart, more);
  }

  /** For the log and the console. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (var now : after.values().entrySet()) {
      String old = before.values().get(now.getKey());
      if (!now.getValue().equals(old)) {
        lines.add(now.getKey() + " = " + now.getValue() + " (was " + old + "), " + span());
      }
    }
    if (!needRestart.isEmpty()) {
      lines.add("needs a restart: " + String.join(", ", needRestart));
    }
    lines.addAll(warnings);
    return lines.isEmpty() ? List.of("nothing has changed") : lines;
  }

  private String span() {
    return isInFile ? "as in the file" : "until a restart or a reload";
  }
}
