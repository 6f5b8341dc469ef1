package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The versions that unfinished imports have given to keys of one database. A key that still has
 * such a version has had no other writer since, so the next import may replace it without consent.
 *
 * <p>The journal is a list in that database, so it survives the import's process and machine. All
 * changes of a transaction have one version, which is known only afterwards. Each transaction
 * therefore appends the version of the previous one, and the version of the list itself is that of
 * the last. A user that may not write the list imports without it.
 */
final class ImportJournal {
  /** Each item has a version, a blank, and the tag of a source. */
  static final String KEY = KeyCopier.UNFINISHED + "versions";

  /** It exists only within a transaction, and shows the version of that. */
  private static final String PROBE = KeyCopier.UNFINISHED + "probe";

  private static final String LIFETIME_MS = String.valueOf(TimeUnit.DAYS.toMillis(7));
  private static final int PAGE = 10_000;

  private final String tag;

  /** The tags of the sources, by version. */
  private final Map<Long, String> versions = new HashMap<>();

  private final boolean exists;
  private final boolean resumes;
  private String unlisted;
  private Optional<Boolean> isWritable = Optional.empty();

  /** Reads the journal of the selected database. {@code tag} identifies the present source. */
  ImportJournal(CommandSender store, String tag) throws ConsoleCommand.Failed {
    this.tag = tag;
    long length = store.callOne("LLEN", KEY).number();
    String lastTag = "";
    for (long from = 0; from < length; from += PAGE) {
      for (RespReply item :
          store.callOne("LRANGE", KEY, "" + from, "" + (from + PAGE - 1)).items()) {
        String[] parts = item.raw().split(" ", 2);
        if (parts.length == 2 && parts[0].matches("[0-9]{1,19}")) {
          versions.put(Long.parseUnsignedLong(parts[0]), parts[1]);
          lastTag = parts[1];
        }
      }
    }
    long last = length == 0 ? 0 : lastVersion(store);
    versions.put(last, lastTag);
    versions.remove(0L);
    unlisted = last + " " + lastTag;
    exists = length > 0;
    resumes = versions.containsValue(tag);
  }

  /** 0 if it is unknown. {@code SWAPDB} gives all keys one version, and makes it their token. */
  private static long lastVersion(CommandSender store) throws ConsoleCommand.Failed {
    String version = store.callOne("SYNOD", "EXPLAIN", "KEY", KEY).field("version").raw();
    List<RespReply> token = store.callOne("SYNOD", "TOKEN", KEY).items();
    return version.isEmpty() || token.isEmpty() || token.get(0).display().equals(version)
        ? 0
        : Long.parseLong(version);
  }

  boolean isEmpty() {
    return versions.isEmpty();
  }

  /** Whether an earlier import of the present source has written to this database. */
  boolean resumes() {
    return resumes;
  }

  boolean has(long version) {
    return versions.containsKey(version);
  }

  boolean hasOfSource(long version) {
    return tag.equals(versions.get(version));
  }

  /** The commands that begin a transaction. The first call tries whether the store takes them. */
  List<List<String>> commands(CommandSender store) throws ConsoleCommand.Failed {
    if (isWritable.isEmpty()) {
      List<List<String>> trial = new ArrayList<>(List.of(List.of("MULTI")));
      trial.addAll(appending(unlisted));
      trial.add(List.of("EXEC"));
      List<RespReply> replies = store.call(trial).get(trial.size() - 1).items();
      isWritable =
          Optional.of(!replies.isEmpty() && replies.stream().noneMatch(RespReply::isError));
      unlisted = "0 " + tag;
    }
    return isWritable.get() ? appending(unlisted) : List.of();
  }

  private static List<List<String>> appending(String item) {
    return List.of(
        List.of("SET", PROBE, ""),
        List.of("SYNOD", "VERSION", PROBE),
        List.of("DEL", PROBE),
        List.of("RPUSH", KEY, item),
        List.of("PEXPIRE", KEY, LIFETIME_MS));
  }

  /** Takes the replies to {@link #commands}. */
  void add(List<RespReply> replies) {
    if (!replies.isEmpty() && !replies.get(1).items().isEmpty()) {
      long version = replies.get(1).items().get(0).number();
      versions.put(version, tag);
      unlisted = version + " " + tag;
    }
  }

  /** Deletes the journal from the selected database. */
  void end(CommandSender store) throws ConsoleCommand.Failed {
    if (isWritable.orElse(false) || exists) {
      store.callOne("DEL", KEY);
    }
  }
}
