package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import synod.client.ErrorCode;
import synod.commands.dump.ForeignProperty;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Asks a source which of its keys the store cannot keep whole: those of another type, and those
 * with a {@link ForeignProperty}. {@link KeyDump#foreignProperty} knows what a payload shows.
 */
public record ForeignKeys(CommandSender source) {
  /** The types that the store has, in the words of {@code TYPE}. */
  public static final List<String> TYPES =
      List.of("string", "hash", "set", "zset", "list", "stream");

  /**
   * Returns the keys that have a type of the store, and no protection from eviction.
   *
   * @param foreign gets the reason and the name of each other key
   */
  public List<KeyReader.Entry> sift(
      List<KeyReader.Entry> keys, BiConsumer<String, String> foreign, KeyReader.Unreadable refused)
      throws ConsoleCommand.Failed {
    List<RespReply> flags =
        keys.isEmpty() || !mayHaveBlessedKeys()
            ? List.of()
            : source.call(keys.stream().map(key -> List.of("BLESS", "GET", key.name())).toList());
    List<KeyReader.Entry> kept = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      KeyReader.Entry key = keys.get(i);
      RespReply its = flags.isEmpty() ? new RespReply.Nil() : flags.get(i);
      if (!TYPES.contains(key.type())) {
        foreign.accept("type " + key.type(), key.name());
      } else if (!its.items().isEmpty()) {
        foreign.accept(ForeignProperty.NO_EVICTION.description(), key.name());
      } else if (its instanceof RespReply.Failure failure && !lacksCommandOrKey(failure)) {
        refused.accept(
            key.name(), new ConsoleCommand.Failed("BLESS: " + failure.message(), failure.code()));
      } else {
        kept.add(key);
      }
    }
    return kept;
  }

  /**
   * Spares a request for each key, and the right to {@code BLESS}, which is not in {@code @read}.
   */
  private boolean mayHaveBlessedKeys() throws ConsoleCommand.Failed {
    RespReply info = source.callOne("INFO", "stats");
    return info.isError()
        || info.raw().lines().anyMatch(line -> line.matches("blessed_keys:[^0].*"));
  }

  private static boolean lacksCommandOrKey(RespReply reply) {
    return reply.is(ErrorCode.ERR) || reply.is(ErrorCode.NO_SUCH_KEY);
  }

  /** Whether the key is a set with a member that expires, as Redis 8.12 allows. */
  public boolean hasExpiringMembers(KeyReader.Entry key) throws ConsoleCommand.Failed {
    if (!key.type().equals("set") || lacksCommandOrKey(times(key, List.of("")))) {
      return false;
    }
    boolean[] isFound = {false};
    new KeyReader(source)
        .readInPieces(
            key,
            key.name(),
            sadd -> isFound[0] = isFound[0] || anyExpires(key, sadd.subList(2, sadd.size())));
    return isFound[0];
  }

  /** An error must not pass for "no time": such a member would then stay for ever. */
  private boolean anyExpires(KeyReader.Entry set, List<String> members)
      throws ConsoleCommand.Failed {
    RespReply times = times(set, members);
    if (times instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed("SPEXPIRETIME: " + failure.message(), failure.code());
    }
    return times.items().stream().anyMatch(time -> time.number() >= 0);
  }

  private RespReply times(KeyReader.Entry set, List<String> members) throws ConsoleCommand.Failed {
    List<String> question =
        new ArrayList<>(
            List.of("SPEXPIRETIME", set.name(), "MEMBERS", String.valueOf(members.size())));
    question.addAll(members);
    return source.call(List.of(question)).get(0);
  }
}
