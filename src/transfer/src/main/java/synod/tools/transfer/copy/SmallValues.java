package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
record SmallValues(Destination to) {
  /** A batch has about this many bytes. */
  static final int BATCH_BYTES = 256 << 10;

  /** A key of the source, and what the store has of that name. */
  private record Pair(KeyDump wanted, Optional<KeyDump> found) {
    String name() {
      return wanted.key().name();
    }
  }

  /** Returns the keys that {@code RESTORE} refuses, and that a {@link LargeValue} may take. */
  List<KeyDump> write(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    List<Pair> different = new ArrayList<>();
    for (Pair pair : look(dumps)) {
      if (pair.found().filter(pair.wanted()::isSameAs).isPresent()) {
        to.tally().addSame();
      } else {
        different.add(pair);
      }
    }
    return restore(different);
  }

  /** The same, but also for keys that the store has with the same value. */
  List<KeyDump> writeAll(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    return restore(look(dumps));
  }

  private List<KeyDump> restore(List<Pair> pairs) throws ConsoleCommand.Failed {
    List<KeyDump> inParts = new ArrayList<>();
    List<KeyDump> kept = new ArrayList<>();
    List<RespReply> replies = pairs.isEmpty() ? List.of() : restoreAll(pairs);
    for (int i = 0; i < pairs.size(); i++) {
      KeyDump wanted = pairs.get(i).wanted();
      if (!(replies.get(i) instanceof RespReply.Failure failure)) {
        to.tally().addCopied();
      } else if (failure.equals(GuardedStore.KEPT)) {
        (wanted.isReadable() ? kept : inParts).add(wanted);
      } else if (ErrorSentences.refusedData(failure)
          .filter(why -> fitsInParts(why, wanted.key()))
          .isPresent()) {
        inParts.add(wanted);
      } else {
        to.tally().refuse(failure, wanted.key().name());
      }
    }
    // A write that was repeated after an unknown outcome finds its own value.
    for (Pair pair : look(kept)) {
      if (pair.found().filter(pair.wanted()::isLike).isPresent()) {
        to.tally().addSame();
      } else {
        to.keep(pair.name());
      }
    }
    return inParts;
  }

  /** A key that the store refuses to read counts as missing: {@code RESTORE} tells the reason. */
  private List<Pair> look(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    List<Pair> pairs = new ArrayList<>();
    if (lacksAll(dumps)) {
      dumps.forEach(dump -> pairs.add(new Pair(dump, Optional.empty())));
      return pairs;
    }
    ExpiryTimes times = ExpiryTimes.ofStore();
    List<List<String>> commands = times.withDumps(dumps.stream().map(KeyDump::key).toList());
    List<RespReply> replies = to.store().call(commands);
    for (int i = 0; i < dumps.size(); i++) {
      KeyDump dump = dumps.get(i);
      RespReply time = replies.get(2 * i);
      OptionalLong expiry = time.isError() ? OptionalLong.empty() : times.read(time);
      String payload = replies.get(2 * i + 1).raw();
      if (refusesName(time)) {
        to.tally().refuse(ImportTally.LONG_NAMES, dump.key().name());
      } else if (expiry.isPresent() || !payload.isEmpty()) {
        pairs.add(new Pair(dump, Optional.of(new KeyDump(dump.key(), expiry.orElse(0), payload))));
      } else {
        pairs.add(new Pair(dump, Optional.empty()));
      }
    }
    return pairs;
  }

  /** Asks for all keys in one command. False also if the store refuses that command. */
  private boolean lacksAll(List<KeyDump> dumps) throws ConsoleCommand.Failed {
    List<String> exists = new ArrayList<>(List.of("EXISTS"));
    dumps.forEach(dump -> exists.add(dump.key().name()));
    return dumps.isEmpty()
        || to.store().call(List.of(exists)).get(0).equals(new RespReply.Whole(0));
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
  private List<RespReply> restoreAll(List<Pair> pairs) throws ConsoleCommand.Failed {
    if (to.guard().isPresent()) {
      return to.write(pairs.stream().map(SmallValues::change).toList());
    }
    CommandSender store = to.store();
    List<List<String>> transaction = new ArrayList<>(List.of(List.of("MULTI")));
    pairs.forEach(pair -> transaction.add(pair.wanted().restored()));
    transaction.add(List.of("EXEC"));
    List<RespReply> replies = store.call(transaction);
    return replies.getLast() instanceof RespReply.Items done
        ? done.items()
        : store.call(transaction.subList(1, transaction.size() - 1));
  }

  private static GuardedStore.Change change(Pair pair) {
    KeyDump dump = pair.wanted();
    return new GuardedStore.Change(
        pair.name(), pair.found().isPresent(), dump.created(), dump.restored());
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
