package synod.tools.console.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/** Sends commands to a server, and returns the replies in the same order. Errors are replies. */
@FunctionalInterface
public interface CommandSender {
  List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed;

  /**
   * Sends commands that belong together in groups of one size. The replies of a group are handed on
   * as they arrive, so that no others are in memory. {@code replies} must not call this server.
   */
  default void callGroups(int size, List<List<String>> commands, Sink<List<RespReply>> replies)
      throws ConsoleCommand.Failed {
    for (int i = 0; i < commands.size(); i += size) {
      replies.accept(call(commands.subList(i, i + size)));
    }
  }

  /** Sends one command. */
  default RespReply callOne(String... arguments) throws ConsoleCommand.Failed {
    return call(List.of(List.of(arguments))).get(0);
  }

  /** Sends one command, whose reply must not be an error. */
  default RespReply callSure(String... arguments) throws ConsoleCommand.Failed {
    RespReply reply = callOne(arguments);
    if (reply instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed(arguments[0] + ": " + failure.message(), failure.code());
    }
    return reply;
  }

  /** Visits the names of all keys that begin like this, page by page. A name may come twice. */
  default void scan(String prefix, Sink<List<String>> pages) throws ConsoleCommand.Failed {
    scanMatches(KeyText.escaped(prefix) + "*", pages);
  }

  /** Like {@link #scan}, for the keys that match a pattern of Redis. */
  default void scanMatches(String pattern, Sink<List<String>> pages) throws ConsoleCommand.Failed {
    String cursor = "0";
    do {
      RespReply reply =
          pattern.equals("*")
              ? callSure("SCAN", cursor, "COUNT", "500")
              : callSure("SCAN", cursor, "MATCH", pattern, "COUNT", "1000");
      List<RespReply> parts = reply.array();
      cursor = parts.get(0).raw();
      List<String> names = parts.get(1).array().stream().map(RespReply::raw).toList();
      if (!names.isEmpty()) {
        pages.accept(names);
      }
    } while (!cursor.equals("0"));
  }

  /** Deletes keys, if there are any. */
  default void delete(List<String> names) throws ConsoleCommand.Failed {
    if (!names.isEmpty()) {
      callSure(Stream.concat(Stream.of("DEL"), names.stream()).toArray(String[]::new));
    }
  }

  /** The later commands use this database. */
  default void select(int database) throws ConsoleCommand.Failed {
    callSure("SELECT", String.valueOf(database));
  }

  /** The databases that have keys, in order. The selection is lost. */
  default List<Integer> databases() throws ConsoleCommand.Failed {
    select(0);
    return DatabaseSizes.used(this);
  }

  /** Sends the same command for each key. */
  default List<RespReply> callEach(String command, List<String> keys) throws ConsoleCommand.Failed {
    List<List<String>> commands = new ArrayList<>();
    keys.forEach(key -> commands.add(List.of(command, key)));
    return call(commands);
  }
}
