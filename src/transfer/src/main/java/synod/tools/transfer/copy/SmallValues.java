package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import synod.commands.RefusalCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;

/** Writes many small values into the store at once. A key that is the same there is left alone. */
record SmallValues(CommandSender store, ImportTally tally) {
  /** A batch has about this many bytes. */
  static final int BATCH_BYTES = 256 << 10;

  /** Returns the keys that {@code RESTORE} refuses, and that a {@link LargeValue} may take. */
  List<KeyDump> write(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    return writeAll(different(dumps));
  }

  /** The same without a look at what the store has. */
  List<KeyDump> writeAll(List<KeyDump> wanted) throws ConsoleCommand.Failed {
    List<KeyDump> inParts = new ArrayList<>();
    List<RespReply> replies = wanted.isEmpty() ? List.of() : restoreAll(wanted);
    for (int i = 0; i < wanted.size(); i++) {
      KeyReader.Entry key = wanted.get(i).key();
      if (!(replies.get(i) instanceof RespReply.Failure failure)) {
        tally.addCopied();
      } else if (ErrorSentences.refusedData(failure)
          .filter(why -> fitsInParts(why, key))
          .isPresent()) {
        inParts.add(wanted.get(i));
      } else {
        tally.refuse(failure, key.name());
      }
    }
    return inParts;
  }

  /** A key that the store refuses to read is different: {@code RESTORE} then tells the reason. */
  private List<KeyDump> different(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    ExpiryTimes times = ExpiryTimes.ofStore();
    List<List<String>> commands = times.withDumps(dumps.stream().map(KeyDump::key).toList());
    List<RespReply> replies = dumps.isEmpty() ? List.of() : store.call(commands);
    List<KeyDump> different = new ArrayList<>();
    for (int i = 0; i < dumps.size(); i++) {
      KeyDump dump = dumps.get(i);
      RespReply time = replies.get(2 * i);
      OptionalLong expiry =
          time instanceof RespReply.Failure ? OptionalLong.empty() : times.read(time);
      String payload = replies.get(2 * i + 1).raw();
      if (refusesName(time)) {
        tally.refuse(ImportTally.LONG_NAMES, dump.key().name());
      } else if (expiry.isPresent()
          && !payload.isEmpty()
          && dump.isSameAs(new KeyDump(dump.key(), expiry.getAsLong(), payload))) {
        tally.addSame();
      } else {
        different.add(dump);
      }
    }
    return different;
  }

  /** Whether a command with no argument but a key was refused for the length of that key. */
  static boolean refusesName(RespReply reply) {
    return reply instanceof RespReply.Failure failure
        && ErrorSentences.refusedData(failure).isPresent();
  }

  /**
   * A transaction is one command of the log, however many keys it stores. If one of them is
   * refused, or they are too much together, each goes alone.
   */
  private List<RespReply> restoreAll(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    List<List<String>> transaction = new ArrayList<>(List.of(List.of("MULTI")));
    dumps.forEach(dump -> transaction.add(dump.restored()));
    transaction.add(List.of("EXEC"));
    List<RespReply> replies = store.call(transaction);
    return replies.get(replies.size() - 1) instanceof RespReply.Items done
        ? done.items()
        : store.call(transaction.subList(1, transaction.size() - 1));
  }

  /** Whether the commands for elements may store a value that RESTORE has refused. */
  private static boolean fitsInParts(RefusalCode refusal, KeyReader.Entry key) {
    return switch (refusal) {
      case DUMP_VERSION, BAD_FORMAT, NEWER_STREAM, PAYLOAD_MEMORY -> true;
      case LONG_ARGUMENT -> !key.type().equals("string");
      default -> false;
    };
  }
}
