package synod.tools.console.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import synod.client.ErrorCode;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/** Finds the databases of a server that have keys. */
public final class DatabaseSizes {
  private static final Pattern LINE = Pattern.compile("(?m)^db(\\d{1,9}):keys=(\\d{1,18})");

  private DatabaseSizes() {}

  /** The server must be in database 0, and is there afterwards. */
  static List<Integer> used(CommandSender server) throws ConsoleCommand.Failed {
    Optional<SortedMap<Integer, Long>> told = recent(server);
    if (told.isPresent() && told.get().isEmpty()) {
      // After a failover, INFO may have reached a replica that loads a snapshot and has no keys.
      told = recent(server);
    }
    return told.isPresent() ? List.copyOf(told.get().keySet()) : oneByOne(server);
  }

  /** A replica answers INFO from its own state. A read makes sure that this is recent. */
  private static Optional<SortedMap<Integer, Long>> recent(CommandSender server)
      throws ConsoleCommand.Failed {
    server.callOne("DBSIZE");
    return fromInfo(server);
  }

  /** The numbers of keys; empty if the server refuses {@code INFO}. */
  public static Optional<SortedMap<Integer, Long>> fromInfo(CommandSender server)
      throws ConsoleCommand.Failed {
    RespReply info = server.callOne("INFO", "keyspace");
    if (info instanceof RespReply.Failure) {
      return Optional.empty();
    }
    SortedMap<Integer, Long> sizes = new TreeMap<>();
    LINE.matcher(info.raw())
        .results()
        .forEach(line -> sizes.put(Integer.valueOf(line.group(1)), Long.valueOf(line.group(2))));
    return Optional.of(sizes);
  }

  /** Asks each database until there is no next one. Database 0 always counts as used. */
  private static List<Integer> oneByOne(CommandSender server) throws ConsoleCommand.Failed {
    List<Integer> used = new ArrayList<>(List.of(0));
    for (int database = 1; ; database++) {
      List<RespReply> replies =
          server.call(
              List.of(
                  List.of("SELECT", String.valueOf(database)),
                  List.of("DBSIZE"),
                  List.of("SELECT", "0")));
      if (replies.get(0) instanceof RespReply.Failure failure) {
        if (failure.is(ErrorCode.NOPERM)) {
          System.err.println("warning: only database 0, since INFO and SELECT are refused");
        }
        return used;
      }
      if (!replies.get(1).equals(new RespReply.Whole(0))) {
        used.add(database);
      }
    }
  }
}
