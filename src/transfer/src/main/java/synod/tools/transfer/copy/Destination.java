package synod.tools.transfer.copy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.UserText;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.FunctionLibraries;

/**
 * Where the values of one pass over a source go.
 *
 * @param guard empty if the import holds its databases, so that nobody else writes to them
 * @param isSurvey whether the pass only counts what it would write
 */
record Destination(
    CommandSender store, ImportTally tally, Optional<GuardedStore> guard, boolean isSurvey) {
  private static final Pattern LIBRARY_NAME = Pattern.compile("\\A#![^\\n]*\\sname=[\"']?(\\w+)");

  static Destination held(CommandSender store, ImportTally tally) {
    return new Destination(store, tally, Optional.empty(), false);
  }

  static Destination guarded(GuardedStore store, boolean isSurvey) {
    return new Destination(store, new ImportTally(), Optional.of(store), isSurvey);
  }

  /** Whether the value that a key has now may be replaced. */
  boolean mayReplace(String name) throws ConsoleCommand.Failed {
    return guard.isEmpty() || !guard.get().replaceable(List.of(name)).isEmpty();
  }

  /** See {@link GuardedStore#write}. It needs a guard. */
  List<RespReply> write(List<GuardedStore.Change> changes) throws ConsoleCommand.Failed {
    if (!isSurvey) {
      return guard.orElseThrow().write(changes);
    }
    List<String> existing =
        changes.stream()
            .filter(GuardedStore.Change::existed)
            .map(GuardedStore.Change::name)
            .toList();
    Set<String> allowed = guard.orElseThrow().replaceable(existing);
    return changes.stream()
        .map(it ->
            !it.existed() || allowed.contains(it.name())
                ? RespReply.status("OK")
                : GuardedStore.KEPT)
        .toList();
  }

  /** Counts a key that differs from the source, and keeps its value. */
  void keep(String name) {
    tally.keep(guard.filter(GuardedStore::hasConsent).isPresent(), name);
  }

  /** Loads a library of functions under the rules for keys. Returns the error of the store. */
  Optional<String> load(String code) throws ConsoleCommand.Failed {
    if (guard.isEmpty()) {
      return send(FunctionLibraries.load(code));
    }
    Matcher head = LIBRARY_NAME.matcher(code);
    String name = head.find() ? head.group(1) : "";
    String before = guard.get().libraries().get(name);
    if (code.equals(before)) {
      tally.addLibrary(false);
    } else if (before != null && !(guard.get().hasConsent() && isUnchanged(name, before))) {
      keep("library:" + name);
    } else if (isSurvey) {
      tally.addLibrary(true);
    } else {
      boolean replaces =
          before != null || (guard.get().hasConsent() && FunctionLibraries.isDenied(store));
      return send(replaces ? FunctionLibraries.load(code) : List.of("FUNCTION", "LOAD", code));
    }
    return Optional.empty();
  }

  private boolean isUnchanged(String name, String code) throws ConsoleCommand.Failed {
    return code.equals(FunctionLibraries.read(store).get(name));
  }

  private Optional<String> send(List<String> load) throws ConsoleCommand.Failed {
    if (store.call(List.of(load)).get(0) instanceof RespReply.Failure no) {
      tally.lack("libraries of functions");
      return Optional.of(UserText.inLine(no.message()));
    }
    tally.addLibrary(true);
    return Optional.empty();
  }
}
