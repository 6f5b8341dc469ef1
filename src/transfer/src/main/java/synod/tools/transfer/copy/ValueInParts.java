package synod.tools.transfer.copy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.KeyReader;
import synod.tools.transfer.values.ValueComparison;

/** Takes a value that is too large for one command. */
interface ValueInParts {
  /** Writes the value, or compares it with a key that must stay, or only counts it in a survey. */
  static ValueInParts open(Destination to, KeyReader.Entry key) throws ConsoleCommand.Failed {
    RespReply exists = to.store().callOne("EXISTS", key.name());
    if (exists.number() > 0 && !to.mayReplace(key.name())) {
      return new Unwritten(to, key, Optional.of(new ValueComparison(to.store())));
    }
    return to.isSurvey()
        ? new Unwritten(to, key, Optional.empty())
        : new LargeValue(to, key, exists);
  }

  /** The key to which the commands for {@link #add} write. */
  String unfinished();

  /** Whether the rest of the value will be discarded. */
  boolean isRefused();

  void add(List<String> command) throws ConsoleCommand.Failed;

  /** Writes the commands that wait for others. */
  default void flush() throws ConsoleCommand.Failed {}

  /**
   * Ends the value. Returns false if the tally has not counted the key: it has no elements, or has
   * expired.
   *
   * @param expiry as in {@link ExpiryTimes#read}. If the key has gone, a part of it may be missing
   */
  boolean finish(OptionalLong expiry) throws ConsoleCommand.Failed;

  /** Removes what was written. */
  default void discard() throws ConsoleCommand.Failed {}

  /** A value that is only counted, after a comparison if the store has a key that must stay. */
  record Unwritten(Destination to, KeyReader.Entry key, Optional<ValueComparison> comparison)
      implements ValueInParts {
    @Override
    public String unfinished() {
      return key.name();
    }

    @Override
    public boolean isRefused() {
      return comparison.isEmpty();
    }

    @Override
    public void add(List<String> command) throws ConsoleCommand.Failed {
      comparison.orElseThrow().add(command);
    }

    @Override
    public boolean finish(OptionalLong expiry) throws ConsoleCommand.Failed {
      if (expiry.isEmpty()) {
        return false;
      }
      if (comparison.isEmpty()) {
        to.tally().addCopied();
      } else if (comparison.get().isSame(key, expiry.getAsLong())) {
        to.tally().addSame();
      } else {
        to.keep(key.name());
      }
      return true;
    }
  }
}
