package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.dump.Dumped;
import synod.commands.dump.Payload;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.Sink;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.KeyDump;

/**
 * A Synod whose timestamps of expiry are true. A key there ends when its time to live is over, but
 * its timestamp stays as it was set, even if the wall clocks are corrected. A copy with that
 * timestamp could expire at once. So {@code PEXPIRETIME}, {@code HPEXPIRETIME} and {@code DUMP}
 * here follow from the time to live if the two disagree.
 *
 * @param now the time of day from which the store counts a time to live, in ms since 1970
 */
record CorrectedExpiries(CommandSender store, LongSupplier now) implements CommandSender {
  /** A restart delays expiry by up to 4 s. Within this tolerance a timestamp stays exact. */
  static final long TOLERANCE_MS = 5000;

  /** The first byte of the payload of a hash whose fields expire. */
  private static final char EXPIRING_HASH = 24;

  /** Few, since all of their values are in memory together. */
  private static final int GROUPS_AT_ONCE = 16;

  /** A snapshot that does not know its time of day stays as it is. */
  static CommandSender ofSnapshot(CommandSender snapshot) throws ConsoleCommand.Failed {
    if (snapshot.callOne("TIME").isError()) {
      return snapshot;
    }
    long made = (long) ExpiryTimes.timeOfDay(snapshot);
    return new CorrectedExpiries(snapshot, () -> made);
  }

  /** {@code timeOfDay}: that of the store at this moment. */
  static CommandSender ofRunning(CommandSender store, long timeOfDay) {
    long began = System.nanoTime();
    return new CorrectedExpiries(
        store, () -> timeOfDay + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    List<RespReply> replies = new ArrayList<>(store.call(commands));
    Map<Integer, List<String>> questions = new LinkedHashMap<>();
    for (int i = 0; i < commands.size(); i++) {
      int at = i;
      question(commands.get(i), replies.get(i)).ifPresent(it -> questions.put(at, it));
    }
    if (!questions.isEmpty()) {
      var answers = store.call(List.copyOf(questions.values())).iterator();
      for (int at : questions.keySet()) {
        replies.set(at, corrected(replies.get(at), answers.next()));
      }
    }
    return replies;
  }

  /** Asks for the times to live if a reply has timestamps. */
  private static Optional<List<String>> question(List<String> command, RespReply reply) {
    List<String> words = new ArrayList<>(command);
    String name = command.get(0);
    if (name.equals("PEXPIRETIME") && isTime(reply)) {
      words.set(0, "PTTL");
    } else if (name.equals("HPEXPIRETIME")
        && reply.items().stream().anyMatch(CorrectedExpiries::isTime)) {
      words.set(0, "HPTTL");
    } else if (name.equals("DUMP")
        && expiringHash(reply).orElse(null) instanceof Dumped.Fields hash) {
      words.set(0, "HPTTL");
      words.addAll(List.of("FIELDS", String.valueOf(hash.expiries().size())));
      hash.expiries().keySet().forEach(field -> words.add(RawText.fromBytes(field.array())));
    } else {
      return Optional.empty();
    }
    return Optional.of(words);
  }

  private static boolean isTime(RespReply reply) {
    return reply instanceof RespReply.Whole time && time.number() >= 0;
  }

  /** Empty also for a hash that is too large to be read at once: the caller asks for its pieces. */
  private static Optional<Dumped> expiringHash(RespReply reply) {
    if (!(reply instanceof RespReply.Text payload)
        || !payload.raw().startsWith("" + EXPIRING_HASH)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Payload.read(Bytes.of(RawText.toBytes(payload.raw())), KeyDump.MAX_VALUE_BYTES));
    } catch (CommandError tooLarge) {
      return Optional.empty();
    }
  }

  private RespReply corrected(RespReply reply, RespReply left) {
    if (left.isError()) {
      return reply;
    }
    if (expiringHash(reply).orElse(null) instanceof Dumped.Fields hash) {
      var lefts = left.items().iterator();
      Map<Bytes, Long> expiries = new LinkedHashMap<>(hash.expiries());
      expiries.replaceAll((field, time) -> corrected(time, lefts.next()));
      Bytes payload = Payload.write(new Dumped.Fields(hash.values(), expiries));
      return new RespReply.Text(RawText.fromBytes(payload.array()));
    }
    if (reply instanceof RespReply.Items times) {
      var lefts = left.items().iterator();
      return new RespReply.Items(
          times.items().stream().map(time -> corrected(time, lefts.next())).toList());
    }
    return isTime(reply) ? new RespReply.Whole(corrected(reply.number(), left)) : reply;
  }

  private long corrected(long timestamp, RespReply left) {
    long end = now.getAsLong() + left.number();
    return isTime(left) && end > 0 && Math.abs(end - timestamp) > TOLERANCE_MS ? end : timestamp;
  }

  @Override
  public void callGroups(int size, List<List<String>> commands, Sink<List<RespReply>> replies)
      throws ConsoleCommand.Failed {
    int step = size * GROUPS_AT_ONCE;
    for (int from = 0; from < commands.size(); from += step) {
      List<RespReply> some = call(commands.subList(from, Math.min(commands.size(), from + step)));
      for (int i = 0; i < some.size(); i += size) {
        replies.accept(some.subList(i, i + size));
      }
    }
  }

  @Override
  public void select(int database) throws ConsoleCommand.Failed {
    store.select(database);
  }

  @Override
  public List<Integer> databases() throws ConsoleCommand.Failed {
    return store.databases();
  }
}
