package synod.tools.transfer.copy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.FunctionLibraries;

/**
 * The store, for an import beside which programs may write (rule 30). The import creates a key only
 * while it is missing. It replaces or deletes a key only in one of two cases, and {@code WATCH}
 * makes the check and the write one step:
 *
 * <ul>
 *   <li>An unfinished import has written the key last: see {@link ImportJournal}.
 *   <li>The user has consented, and the key has not changed since this import began.
 * </ul>
 */
final class GuardedStore implements CommandSender {
  /** The reply for a key that keeps its value. */
  static final RespReply.Failure KEPT = new RespReply.Failure("BUSYKEY the key keeps its value");

  /** Each aborted transaction has a key less to watch, so only a fault exceeds this. */
  private static final int MAX_ABORTS = 1000;

  private final StoreWriter store;
  private final String source;
  private final boolean hasTransactions;
  private final Map<Integer, ImportJournal> journals = new TreeMap<>();
  private final Map<String, String> libraries;

  /** Changes since the import began have greater versions. Null if {@code INFO} is refused. */
  private final @Nullable String bound;

  private int database;
  private boolean mayReplace;
  private int attempts;

  /**
   * A write to one key.
   *
   * @param create fails, or answers 0, if the key exists
   * @param replace is sent instead if the key exists and may be replaced
   */
  record Change(String name, boolean existed, List<String> create, List<String> replace) {}

  /** {@code source}: the same text for each import of one source. */
  GuardedStore(StoreWriter store, int database, String source) throws ConsoleCommand.Failed {
    this.store = store;
    this.database = database;
    this.source = source;
    // A linearizable read brings a replica that is behind up to date.
    store.callOne("DBSIZE");
    this.bound =
        ImportSource.fieldsOfInfo(store.callOne("INFO", "replication")).get("fencing_token_bound");
    this.hasTransactions = !store.call(List.of(List.of("MULTI"), List.of("EXEC"))).get(1).isError();
    this.libraries = FunctionLibraries.readIfAllowed(store);
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    return store.call(commands);
  }

  @Override
  public void select(int next) throws ConsoleCommand.Failed {
    store.select(next);
    database = next;
  }

  /** The user gives up the values that keys had when the import began. */
  void consent() {
    mayReplace = true;
  }

  boolean hasConsent() {
    return mayReplace;
  }

  /** The texts of the libraries of functions when the import began, by name. */
  Map<String, String> libraries() {
    return libraries;
  }

  /** That of the selected database. */
  ImportJournal journal() throws ConsoleCommand.Failed {
    ImportJournal journal = journals.get(database);
    if (journal == null) {
      journal = new ImportJournal(store, source);
      journals.put(database, journal);
    }
    return journal;
  }

  /** Whether an import was interrupted, and has left its journal. */
  boolean isUnfinished(List<Integer> databases) throws ConsoleCommand.Failed {
    for (int each : databases) {
      select(each);
      if (!journal().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** The import is complete, so its keys now belong to the programs. */
  void end(List<Integer> databases) throws ConsoleCommand.Failed {
    for (int each : databases) {
      select(each);
      journal().end(store);
    }
  }

  // ---------------------------------------------------------------- checks

  /** Those of these keys that may be replaced now. */
  Set<String> replaceable(List<String> names) throws ConsoleCommand.Failed {
    Set<String> allowed = new HashSet<>();
    if (replacesAny()) {
      for (Map.Entry<String, Long> key : versions(store, names).entrySet()) {
        if (key.getValue() == 0 || allows(key.getValue(), mayReplace)) {
          allowed.add(key.getKey());
        }
      }
    }
    return allowed;
  }

  /** Those of these keys that an unfinished import of the same source has written last. */
  List<String> ofSource(List<String> names) throws ConsoleCommand.Failed {
    ImportJournal journal = journal();
    Map<String, Long> versions = versions(store, names);
    return names.stream().filter(it -> journal.hasOfSource(versions.getOrDefault(it, 0L))).toList();
  }

  private boolean replacesAny() throws ConsoleCommand.Failed {
    return mayReplace || !journal().isEmpty();
  }

  private boolean allows(long version, boolean hasConsent) throws ConsoleCommand.Failed {
    if (journal().has(version)) {
      return true;
    }
    if (!hasConsent) {
      return false;
    }
    if (bound == null) {
      throw lacksRights();
    }
    return version <= Long.parseLong(bound);
  }

  /** A missing key has the version 0. Version 0.7.0 tells only one version at a time. */
  private static Map<String, Long> versions(CommandSender server, List<String> names)
      throws ConsoleCommand.Failed {
    Map<String, Long> versions = new HashMap<>();
    if (names.isEmpty()) {
      return versions;
    }
    RespReply all = server.call(List.of(command(names, "SYNOD", "EXPLAIN", "VERSIONS"))).get(0);
    if (all.is(ErrorCode.NOPERM)) {
      throw lacksRights();
    }
    for (int i = 0; i < names.size(); i++) {
      RespReply version =
          all.is(ErrorCode.ERR)
              ? server.callSure("SYNOD", "EXPLAIN", "KEY", names.get(i)).field("version")
              : all.array().get(i);
      versions.put(names.get(i), Long.valueOf(version.display()));
    }
    return versions;
  }

  private static List<String> command(List<String> names, String... words) {
    return Stream.concat(Stream.of(words), names.stream()).toList();
  }

  private static ConsoleCommand.Failed lacksRights() {
    return new ConsoleCommand.Failed(
        "to replace or delete keys, the user of Synod needs +info +watch +unwatch +multi +exec"
            + " +synod|explain");
  }

  // ---------------------------------------------------------------- writes

  /** Returns a reply for each change: that of its command, or {@link #KEPT}. */
  List<RespReply> write(List<Change> changes) throws ConsoleCommand.Failed {
    attempts = 0;
    List<List<String>> noted = hasTransactions ? journal().commands(store) : List.of();
    return write(changes, new Step(noted, mayReplace, replacesAny()));
  }

  /** Whether the last write of one change was sent again, and so may have met its own effect. */
  boolean hasRepeated() {
    return attempts > 1;
  }

  /** Deletes keys that the user has given up. Returns those that have changed meanwhile. */
  List<String> deleteUnchanged(List<String> names) throws ConsoleCommand.Failed {
    List<Change> changes =
        names.stream()
            .map(name -> new Change(name, true, List.of("PING"), List.of("DEL", name)))
            .toList();
    List<RespReply> replies = write(changes, new Step(List.of(), true, true));
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (replies.get(i).equals(KEPT)) {
        kept.add(names.get(i));
      } else {
        replies.get(i).orFail();
      }
    }
    return kept;
  }

  /** How changes are written. {@code noted}: the commands for the journal. */
  private record Step(List<List<String>> noted, boolean hasConsent, boolean replacesAny) {}

  /** A transaction is refused whole, so its halves are tried until the refused keys are alone. */
  private List<RespReply> write(List<Change> changes, Step step) throws ConsoleCommand.Failed {
    for (int aborts = 0; aborts < MAX_ABORTS; aborts++) {
      RespReply reply = store.repeat(connection -> attempt(connection, changes, step));
      if (reply instanceof RespReply.Items done) {
        return done.items();
      }
      if (reply.isError() && changes.size() == 1) {
        return List.of(reply);
      }
      if (reply.isError()) {
        int half = changes.size() / 2;
        List<RespReply> replies = new ArrayList<>(writeLike(step, changes.subList(0, half)));
        replies.addAll(writeLike(step, changes.subList(half, changes.size())));
        return List.copyOf(replies);
      }
    }
    throw new ConsoleCommand.Failed("the keys of the store keep changing: stop the programs");
  }

  /** Each transaction needs new commands for the journal. */
  private List<RespReply> writeLike(Step step, List<Change> changes) throws ConsoleCommand.Failed {
    return step.noted().isEmpty() ? write(changes, step) : write(changes);
  }

  /** Returns a reply for each change, an error for all, or nil if a watched key has changed. */
  private RespReply attempt(RespConnection connection, List<Change> changes, Step step)
      throws IOException, ConsoleCommand.Failed {
    attempts++;
    List<String> existing = changes.stream().filter(Change::existed).map(Change::name).toList();
    Map<String, Long> versions = step.replacesAny() ? watch(connection, existing, step) : Map.of();
    List<List<String>> commands = new ArrayList<>(step.noted());
    List<Boolean> isSent = new ArrayList<>();
    for (Change change : changes) {
      long version = versions.getOrDefault(change.name(), change.existed() ? -1L : 0L);
      isSent.add(version >= 0);
      if (version >= 0) {
        commands.add(version == 0 ? change.create() : change.replace());
      }
    }
    if (!isSent.contains(true)) {
      return new RespReply.Items(Collections.nCopies(changes.size(), KEPT));
    }
    RespReply outcome = execute(connection, commands);
    if (!(outcome instanceof RespReply.Items done)) {
      return outcome;
    }
    int next = step.noted().size();
    journal().add(done.items().subList(0, next));
    List<RespReply> replies = new ArrayList<>();
    for (boolean hasReply : isSent) {
      RespReply reply = hasReply ? done.items().get(next++) : KEPT;
      replies.add(isTaken(reply) ? KEPT : reply);
    }
    return new RespReply.Items(replies);
  }

  private static boolean isTaken(RespReply reply) {
    return reply.equals(new RespReply.Whole(0))
        || (reply instanceof RespReply.Failure failure && failure.message().startsWith("BUSYKEY"));
  }

  /**
   * Watches the keys that may be replaced, and returns their versions, and 0 for those that have
   * gone. The others are not watched, since a busy key would abort each transaction.
   */
  private Map<String, Long> watch(RespConnection connection, List<String> names, Step step)
      throws IOException, ConsoleCommand.Failed {
    Map<String, Long> allowed = new HashMap<>();
    CommandSender sender = commands -> callOnce(connection, commands);
    List<String> watched = names;
    try {
      while (!watched.isEmpty()) {
        RespReply watch = sender.call(List.of(command(watched, "WATCH"))).get(0);
        if (!hasTransactions || ErrorSentences.deniesCommand(watch)) {
          throw lacksRights();
        }
        watch.orFail();
        for (Map.Entry<String, Long> key : versions(sender, watched).entrySet()) {
          if (key.getValue() == 0 || allows(key.getValue(), step.hasConsent())) {
            allowed.put(key.getKey(), key.getValue());
          }
        }
        if (allowed.keySet().containsAll(watched)) {
          break;
        }
        sender.callSure("UNWATCH");
        watched = List.copyOf(allowed.keySet());
        allowed.clear();
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return allowed;
  }

  /** Returns the reply to {@code EXEC}, or the error that has aborted the transaction. */
  private RespReply execute(RespConnection connection, List<List<String>> commands)
      throws IOException {
    List<List<String>> transaction = new ArrayList<>(commands);
    if (hasTransactions) {
      transaction.add(0, List.of("MULTI"));
      transaction.add(List.of("EXEC"));
    }
    List<RespReply> replies = requireFinal(connection.callAll(transaction));
    if (!hasTransactions) {
      return new RespReply.Items(replies);
    }
    RespReply last = replies.getLast();
    return last.isError()
        ? replies.stream().filter(RespReply::isError).findFirst().orElse(last)
        : last;
  }

  /** A repeat on another connection would lose the watches, so the whole attempt must restart. */
  private static List<RespReply> callOnce(RespConnection connection, List<List<String>> commands) {
    try {
      return requireFinal(connection.callAll(commands));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<RespReply> requireFinal(List<RespReply> replies) throws IOException {
    for (RespReply reply : replies) {
      if (StoreWriter.mayPass(reply) || reply.is(ErrorCode.ANSWERLOST)) {
        throw new IOException(reply.display());
      }
    }
    return replies;
  }
}
