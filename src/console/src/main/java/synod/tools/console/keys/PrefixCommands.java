package synod.tools.console.keys;

import java.util.ArrayList;
import java.util.List;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** The commands on all keys that begin with the same letters. */
public final class PrefixCommands {
  static final String ALL = "--all";

  private static final int SHOWN = 100;

  /** The characters that have a meaning in a pattern of Redis. */
  private static final String PATTERN = "*?[\\";

  private final ClusterClient client;
  private final Screen screen;
  private final Question question;

  public PrefixCommands(ClusterClient client, Screen screen, Question question) {
    this.client = client;
    this.screen = screen;
    this.question = question;
  }

  public List<ConsoleCommand> all() {
    return List.of(
        new ConsoleCommand(
            "keys",
            List.of("PREFIX", "[COUNT]"),
            "the keys that begin so, or else match it as a pattern",
            this::list),
        new ConsoleCommand(
            "delete",
            List.of("KEY", "[" + ALL + "]", "[" + Question.YES + "]"),
            "remove a key, or " + ALL + " that begin with KEY",
            this::delete));
  }

  private void list(List<String> arguments) throws ConsoleCommand.Failed {
    long most = SHOWN;
    if (arguments.size() > 1) {
      if (!arguments.get(1).matches("[0-9]{1,9}")) {
        throw new ConsoleCommand.Failed(
            "'" + RawText.decode(arguments.get(1)) + "' is no number of keys");
      }
      most = Long.parseLong(arguments.get(1));
    }
    String prefix = arguments.get(0);
    try (StoreWriter store = new StoreWriter(client)) {
      long count = printKeys(pages -> store.scan(prefix, pages), most);
      String note = "";
      if (count == 0 && prefix.chars().anyMatch(letter -> PATTERN.indexOf(letter) >= 0)) {
        count = printKeys(pages -> store.scanMatches(prefix, pages), most);
        note =
            count == 0
                ? ""
                : (count == 1 ? " matches" : " match") + " the pattern " + screen.display(prefix);
      }
      String rest = count > most ? ", the first " + most + " are shown" : "";
      screen.print("keys", count, KeyText.counted(count) + note + rest);
      if (screen.isJson() && !note.isEmpty()) {
        screen.print("pattern", RawText.jsonValue(prefix), "");
      }
    }
  }

  /** Prints the first keys, and returns the number of all. */
  private long printKeys(FoundKeys found, long limit) throws ConsoleCommand.Failed {
    List<String> shown = new ArrayList<>();
    long[] count = {0};
    found.scan(names -> {
      count[0] += names.size();
      names.stream().limit(limit - shown.size()).forEach(shown::add);
    });
    shown.forEach(screen::printKey);
    return count[0];
  }

  private void delete(List<String> arguments) throws ConsoleCommand.Failed {
    List<String> options = arguments.subList(1, arguments.size());
    if (options.isEmpty()) {
      boolean existed = client.callOnce("DEL", arguments.get(0)).number() == 1;
      screen.print(existed ? "deleted" : "(none)");
      return;
    }
    if (!options.contains(ALL)) {
      throw new ConsoleCommand.Failed(
          "usage: delete KEY, or delete PREFIX " + ALL + "; an argument with blanks needs quotes");
    }
    try (StoreWriter store = new StoreWriter(client)) {
      deleteAll(store, arguments.get(0), options.contains(Question.YES));
    }
  }

  private void deleteAll(StoreWriter store, String prefix, boolean isConfirmed)
      throws ConsoleCommand.Failed {
    FoundKeys found = pages -> store.scan(prefix, pages);
    long count = found.count();
    String keys = KeyText.counted(count) + (count == 1 ? " that begins" : " that begin");
    if (count == 0) {
      screen.print("(none)");
    } else if (isConfirmed || question.ask("delete " + keys + " with " + screen.display(prefix))) {
      long deleted = found.delete(store::delete, isConfirmed ? Long.MAX_VALUE : count);
      screen.print("deleted", deleted, "deleted " + KeyText.counted(deleted));
    } else {
      screen.print("nothing was deleted");
    }
  }
}
