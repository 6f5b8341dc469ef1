package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * Finds the ids among the arguments of {@code member}. Only in their places does {@code leader}
 * stand for a replica: a host may have that name too. The server checks all arguments.
 */
final class MemberIds {
  private static final int PORTS = 3;
  private static final int MAX_ID = 1000;

  private MemberIds() {}

  static boolean isId(String argument) {
    return isNumber(argument) || argument.equalsIgnoreCase(ClusterClient.LEADER);
  }

  /** Replaces {@code leader} by its id. The first argument is the kind of change. */
  static List<String> resolve(List<String> arguments, ClusterClient client)
      throws ConsoleCommand.Failed {
    List<String> resolved = new ArrayList<>(arguments);
    int at = 1;
    while (at < arguments.size()) {
      String argument = arguments.get(at);
      if (argument.equalsIgnoreCase(ClusterClient.LEADER)) {
        resolved.set(at, String.valueOf(client.find(argument).id()));
      }
      at++;
      at += isId(argument) && isLeaderAHost(arguments, at) ? 1 + PORTS : valuesAfter(argument);
      if (at > arguments.size()) {
        throw new ConsoleCommand.Failed(
            "'"
                + RawText.decode(argument)
                + "' is no id, or lacks its values; a host needs three ports. 'member' alone explains it");
      }
    }
    return resolved;
  }

  private static int valuesAfter(String argument) {
    return switch (argument.toLowerCase(Locale.ROOT)) {
      case "voter", "non-voting", "dryrun" -> 0;
      case "priority", "sentinel", "epoch" -> 1;
      case "announce", "quorums" -> 2;
      default -> isId(argument) ? 0 : PORTS;
    };
  }

  /** In {@code set 1 leader 2 3 4}, the numbers are ids unless one is too large for that. */
  private static boolean isLeaderAHost(List<String> arguments, int at) {
    if (at + PORTS >= arguments.size()
        || !arguments.get(at).equalsIgnoreCase(ClusterClient.LEADER)) {
      return false;
    }
    List<String> ports = arguments.subList(at + 1, at + 1 + PORTS);
    boolean needsAddress = arguments.get(0).matches("(?i)add|move");
    return ports.stream().allMatch(MemberIds::isNumber)
        && (needsAddress || ports.stream().anyMatch(port -> Integer.parseInt(port) > MAX_ID));
  }

  private static boolean isNumber(String argument) {
    return argument.matches("[0-9]{1,9}");
  }
}
