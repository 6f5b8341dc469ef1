package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import synod.commands.Imports;
import synod.commands.dump.ForeignProperty;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.ForeignKeys;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;

/** Copies keys from a running Redis into the store. */
public final class KeyCopier {
  /** How keys begin in which large values are gathered before they get their names. */
  public static final String UNFINISHED = Imports.UNFINISHED;

  private final CommandSender source;
  private final Destination to;
  private final KeyReader reader;
  private final ForeignKeys foreign;
  private final ExpiryTimes times;
  private final ImportTally tally;
  private boolean rewritesEqualKeys;

  /** For a store whose databases the import holds. */
  public KeyCopier(
      CommandSender source, CommandSender store, ExpiryTimes times, ImportTally tally) {
    this(source, times, Destination.held(store, tally));
  }

  KeyCopier(CommandSender source, ExpiryTimes times, Destination to) {
    this.source = source;
    this.to = to;
    this.times = times;
    this.tally = to.tally();
    this.reader = new KeyReader(source, times.clockShift());
    this.foreign = new ForeignKeys(source);
  }

  ImportTally tally() {
    return tally;
  }

  /** From now on a key that the store has with the same value is written too. */
  void rewriteEqualKeys() {
    rewritesEqualKeys = true;
  }

  /** Copies keys with these names. The tally lists each key that either side refuses. */
  public void copy(List<String> names) throws ConsoleCommand.Failed {
    List<KeyReader.Entry> batch = new ArrayList<>();
    long bytes = 0;
    List<KeyReader.Entry> keys = reader.describe(names, this::unreadable);
    for (KeyReader.Entry key : foreign.sift(keys, tally::refuse, this::unreadable)) {
      if (key.isLarge()) {
        copyLarge(key);
      } else {
        batch.add(key);
        bytes += key.bytes();
      }
      if (bytes > SmallValues.BATCH_BYTES) {
        copySmall(batch);
        batch.clear();
        bytes = 0;
      }
    }
    if (!batch.isEmpty()) {
      copySmall(batch);
    }
  }

  private void copySmall(List<KeyReader.Entry> keys) throws ConsoleCommand.Failed {
    SmallValues values = new SmallValues(to);
    List<KeyDump> dumps = dump(keys);
    for (KeyDump refused : rewritesEqualKeys ? values.writeAll(dumps) : values.write(dumps)) {
      copyLarge(refused.key());
    }
  }

  private void unreadable(String name, ConsoleCommand.Failed failure) throws ConsoleCommand.Failed {
    tally.refuse(KeyReader.problemOfKey(failure), name);
  }

  /** Leaves out keys that have gone meanwhile, and lists those that the store cannot keep whole. */
  private List<KeyDump> dump(List<KeyReader.Entry> keys) throws ConsoleCommand.Failed {
    List<RespReply> replies;
    try {
      replies = source.call(times.withDumps(keys));
    } catch (ConsoleCommand.Failed e) {
      return dumpEach(keys, e);
    }
    List<KeyDump> dumps = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      RespReply reply = replies.get(2 * i + 1);
      RespReply worst = replies.get(2 * i) instanceof RespReply.Failure time ? time : reply;
      if (worst instanceof RespReply.Failure failure) {
        unreadable(
            keys.get(i).name(), new ConsoleCommand.Failed(failure.message(), failure.code()));
        continue;
      }
      String payload = reply.raw();
      // A key that was created between the two commands has a time that nobody knows.
      OptionalLong expiry = times.read(replies.get(2 * i));
      if (expiry.isPresent() && !payload.isEmpty()) {
        KeyDump dump = new KeyDump(keys.get(i), expiry.getAsLong(), payload);
        dump.foreignProperty()
            .ifPresentOrElse(
                property -> tally.refuse(property.description(), dump.key().name()),
                () -> dumps.add(dump.shifted(times.clockShift())));
      }
    }
    return dumps;
  }

  /** One of the keys has made all of them fail. */
  private List<KeyDump> dumpEach(List<KeyReader.Entry> keys, ConsoleCommand.Failed failure)
      throws ConsoleCommand.Failed {
    String problem = KeyReader.problemOfKey(failure);
    List<KeyDump> dumps = new ArrayList<>();
    for (KeyReader.Entry key : keys) {
      if (keys.size() == 1) {
        tally.refuse(problem, key.name());
      } else {
        dumps.addAll(dump(List.of(key)));
      }
    }
    return dumps;
  }

  private void copyLarge(KeyReader.Entry key) throws ConsoleCommand.Failed {
    if (key.type().equals("string") && key.bytes() > KeyDump.MAX_VALUE_BYTES) {
      tally.refuse(ImportTally.LONG_VALUES, key.name());
      return;
    }
    try {
      if (foreign.hasExpiringMembers(key)) {
        tally.refuse(ForeignProperty.EXPIRING_MEMBERS.description(), key.name());
        return;
      }
    } catch (ConsoleCommand.Failed e) {
      unreadable(key.name(), e);
      return;
    }
    ValueInParts value = ValueInParts.open(to, key);
    OptionalLong expiry;
    try {
      if (!value.isRefused()) {
        reader.readInPieces(key, value.unfinished(), value::add);
        value.flush();
      }
      expiry = times.read(source.callOne(times.command(), key.name()));
    } catch (ConsoleCommand.Failed e) {
      unreadable(key.name(), e);
      value.discard();
      return;
    }
    value.finish(expiry);
  }
}
