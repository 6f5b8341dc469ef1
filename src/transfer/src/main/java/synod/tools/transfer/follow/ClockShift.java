package synod.tools.transfer.follow;

import java.util.List;
import java.util.Locale;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;

/**
 * Moves the times of day in a command of the source to the clock of the store.
 *
 * @param ms by how much the clock of the store is ahead
 */
record ClockShift(long ms) {
  /** Changes a command whose name is in upper case. */
  void applyTo(List<String> command) {
    switch (ms == 0 ? "" : command.get(0)) {
      case "PEXPIREAT", "HPEXPIREAT" -> shift(command, 2, 1);
      case "EXPIREAT", "HEXPIREAT" -> shift(command, 2, 1000);
      case "SET" -> shiftOption(command, 3, 0);
      case "GETEX" -> shiftOption(command, 2, 0);
      case "HGETEX" -> shiftOption(command, 2, 1);
      case "HSETEX" -> shiftOption(command, 2, 2);
      case "MSETEX" -> shiftOption(command, 2 + 2 * Integer.parseInt(command.get(1)), 0);
      case "XCLAIM" -> shiftOption(command, 6, 0);
      case "RESTORE" -> shiftRestored(command);
      default -> {}
    }
  }

  /** {@code perField}: how many arguments each field has. */
  private void shiftOption(List<String> command, int from, int perField) {
    for (int i = from; i + 1 < command.size(); i++) {
      switch (command.get(i).toUpperCase(Locale.ROOT)) {
        case "PXAT", "TIME" -> shift(command, ++i, 1);
        case "EXAT" -> shift(command, ++i, 1000);
        case "FIELDS" -> i += 1 + perField * Integer.parseInt(command.get(i + 1));
        case "IFEQ", "IFNE", "IFDEQ", "IFDNE" -> i++;
        default -> {}
      }
    }
  }

  private void shiftRestored(List<String> command) {
    boolean isAbsolute =
        command.subList(4, command.size()).stream().anyMatch("ABSTTL"::equalsIgnoreCase);
    if (isAbsolute && !command.get(2).equals("0")) {
      shift(command, 2, 1);
    }
    // The payload tells its own type, and stays as it is unless it has times.
    KeyDump dump = new KeyDump(new KeyReader.Entry("", "hash", 0), 0, command.get(3));
    command.set(3, dump.shifted(ms).payload());
  }

  private void shift(List<String> command, int at, int unitMs) {
    long by = ms / unitMs;
    long time = Math.min(Long.parseLong(command.get(at)), Long.MAX_VALUE - Math.max(0, by));
    command.set(at, String.valueOf(Math.max(1, Math.max(0, time) + by)));
  }
}
