package synod.tools.offline.replay;

import java.util.Optional;
import java.util.OptionalLong;
import synod.backup.RestorePoint;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;

/** The moment that the operator asks for. */
public sealed interface RestoreTarget {
  /** The options that {@link #of} takes. */
  String USAGE = "[--until TIME | --until-slot N]";

  /** The error for these options with a file. */
  String NEEDS_DIRECTORY =
      "a backup file has one moment only: --until and --until-slot need a backup directory";

  /** Negative if the point is before the target, positive if it is after it. */
  int compare(RestorePoint point);

  /** Whether it means the same slot on each machine, whatever its zone and its copy of the log. */
  boolean isExact();

  /** The last slot that the directory has. */
  record Newest() implements RestoreTarget {
    @Override
    public int compare(RestorePoint point) {
      return -1;
    }

    @Override
    public boolean isExact() {
      return false;
    }
  }

  /** The state after this slot. */
  record Slot(long slot) implements RestoreTarget {
    @Override
    public int compare(RestorePoint point) {
      return Long.compare(point.slot(), slot);
    }

    @Override
    public boolean isExact() {
      return true;
    }
  }

  /** The state before the first slot that has a later time. */
  record Time(Times.Typed time) implements RestoreTarget {
    @Override
    public int compare(RestorePoint point) {
      return point.time().compareTo(time.instant());
    }

    @Override
    public boolean isExact() {
      return time.assumed().isEmpty();
    }
  }

  /** Takes {@code --until} or {@code --until-slot}. */
  static RestoreTarget of(Options options, Times times) throws WrongUse {
    OptionalLong slot = options.number("--until-slot", Long.MAX_VALUE);
    Optional<Times.Typed> time = options.time("--until", times);
    if (slot.isPresent()) {
      return new Slot(slot.getAsLong());
    }
    return time.<RestoreTarget>map(Time::new).orElseGet(Newest::new);
  }
}
