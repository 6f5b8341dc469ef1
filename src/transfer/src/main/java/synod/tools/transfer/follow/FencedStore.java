package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import synod.client.ErrorCode;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Writes to the store exactly once, and only while this run owns the import. Each transaction is a
 * step ({@link synod.commands.table.ImportCommands}), so it can be sent again after an unknown
 * outcome.
 */
final class FencedStore {
  private final StoreWriter store;
  private final int home;
  private final ImportState state;
  private final String run = UUID.randomUUID().toString();
  private final Map<String, String> unsaved = new LinkedHashMap<>();
  private String step;
  private long steps;

  private FencedStore(StoreWriter store, int home, ImportState state) {
    this.store = store;
    this.home = home;
    this.state = state;
    this.step = state.step();
  }

  /**
   * Begins an import, or takes it from the run that has it. Nothing else may use {@code store}
   * afterwards.
   */
  static FencedStore takeOver(StoreWriter store, DatabaseMapping scope)
      throws ConsoleCommand.Failed {
    String name = scope.importName();
    store.select(scope.home());
    // Each attempt has a step of its own: a late copy can end this run, but repeats none of it.
    String step =
        store.repeat(connection -> {
          String next = UUID.randomUUID().toString();
          if (connection.call(List.of("SYNOD", "IMPORT", "STEP", name, "*", next))
              instanceof RespReply.Failure failure) {
            check(failure);
            throw refusal(failure);
          }
          return next;
        });
    Optional<ImportState> found = ImportState.find(store, name);
    return new FencedStore(
        store,
        scope.home(),
        found.filter(it -> it.step().equals(step)).orElseThrow(() -> lost(found)));
  }

  ImportState state() {
    return state;
  }

  /** The next step saves this note. An empty value deletes it. */
  void note(String name, String value) {
    if (!state.note(name).equals(value)) {
      unsaved.put(name, value);
      remember(name, value);
    }
  }

  private void remember(String name, String value) {
    if (value.isEmpty()) {
      state.notes().remove(name);
    } else {
      state.notes().put(name, value);
    }
  }

  void saveNotes() throws ConsoleCommand.Failed {
    if (!unsaved.isEmpty()) {
      commitSure(List.of());
    }
  }

  /** Holds a database that has at most so many keys. */
  void hold(int database, long maxKeys, boolean empties) throws ConsoleCommand.Failed {
    Write hold = Write.of(database, "SYNOD", "IMPORT", "HOLD", String.valueOf(maxKeys));
    commitSure(empties ? List.of(hold, Write.of(database, "FLUSHDB")) : List.of(hold));
    state.databases().add(database);
  }

  /** Applies the writes and saves the notes, or returns why it has done neither. */
  Optional<RespReply.Failure> commit(List<Write> writes, Map<String, String> notes)
      throws ConsoleCommand.Failed {
    String next = run + ":" + ++steps;
    List<List<String>> commands = transaction(next, writes, notes);
    RespReply reply = store.repeat(connection -> attempt(connection, commands));
    if (reply instanceof RespReply.Failure failure) {
      return Optional.of(failure);
    }
    if (reply instanceof RespReply.Nil) {
      Optional<ImportState> found = ImportState.find(store, state.name());
      if (found.filter(it -> it.step().equals(next)).isEmpty()) {
        throw lost(found);
      }
    }
    step = next;
    unsaved.clear();
    notes.forEach(this::remember);
    return Optional.empty();
  }

  void commitSure(List<Write> writes) throws ConsoleCommand.Failed {
    Optional<RespReply.Failure> refused = commit(writes, Map.of());
    if (refused.isPresent()) {
      throw refusal(refused.get());
    }
  }

  /** Ends the import, unless another run owns it. */
  void end() throws ConsoleCommand.Failed {
    List<List<String>> commands =
        List.of(
            List.of("MULTI"),
            List.of("SYNOD", "IMPORT", "STEP", state.name(), step, step),
            List.of("SYNOD", "IMPORT", "END", state.name()),
            List.of("EXEC"));
    int[] attempts = {0};
    RespReply reply =
        store.repeat(connection -> {
          attempts[0]++;
          return attempt(connection, commands);
        });
    if (reply instanceof RespReply.Failure failure) {
      throw refusal(failure);
    }
    if (reply instanceof RespReply.Nil) {
      Optional<ImportState> found = ImportState.find(store, state.name());
      if (found.isPresent() || attempts[0] == 1) {
        throw lost(found);
      }
    }
  }

  private List<List<String>> transaction(
      String next, List<Write> writes, Map<String, String> notes) {
    List<List<String>> commands = new ArrayList<>();
    commands.add(List.of("MULTI"));
    commands.add(List.of("SYNOD", "IMPORT", "STEP", state.name(), step, next));
    int selected = home;
    for (Write write : writes) {
      select(selected, write.database(), commands);
      selected = write.database();
      commands.add(write.arguments());
    }
    select(selected, home, commands);
    List<String> note = new ArrayList<>(List.of("SYNOD", "IMPORT", "NOTE"));
    // Deletions come first, so that the notes never exceed their limit in between.
    unsaved.forEach((name, value) -> note.addAll(value.isEmpty() ? List.of(name, "") : List.of()));
    unsaved.forEach(
        (name, value) -> note.addAll(value.isEmpty() ? List.of() : List.of(name, value)));
    notes.forEach((name, value) -> note.addAll(List.of(name, value)));
    commands.add(note);
    commands.add(List.of("EXEC"));
    return commands;
  }

  private static void select(int from, int to, List<List<String>> commands) {
    if (from != to) {
      commands.add(List.of("SELECT", String.valueOf(to)));
    }
  }

  /** Returns the first error, or else the reply to {@code EXEC}. */
  private static RespReply attempt(RespConnection connection, List<List<String>> commands)
      throws IOException, ConsoleCommand.Failed {
    List<RespReply> replies = connection.callAll(commands);
    for (RespReply reply : replies) {
      if (reply instanceof RespReply.Failure failure) {
        check(failure);
        return failure;
      }
    }
    return replies.getLast();
  }

  /** Throws unless a smaller transaction, or another one, may succeed. */
  private static void check(RespReply.Failure failure) throws IOException, ConsoleCommand.Failed {
    if (StoreWriter.mayPass(failure) || failure.is(ErrorCode.ANSWERLOST)) {
      throw new IOException(failure.message());
    }
    if (failure.is(ErrorCode.MISCONF)
        || failure.is(ErrorCode.NOAUTH)
        || ErrorSentences.isFull(failure)) {
      throw refusal(failure);
    }
  }

  static ConsoleCommand.Failed refusal(RespReply.Failure failure) {
    return new ConsoleCommand.Failed("the store refuses the data: " + failure.display());
  }

  private static ConsoleCommand.Failed lost(Optional<ImportState> found) {
    return new ConsoleCommand.Failed(
        found.isPresent()
            ? "another import has taken over; this one ends"
            : "another import has finished, or this one was abandoned");
  }
}
