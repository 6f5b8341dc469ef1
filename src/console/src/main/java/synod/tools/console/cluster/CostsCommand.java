package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Quoting;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/**
 * {@code costs}: which clients, commands and keys kept the replicas busy in the last minute. Each
 * replica knows its own clients, so the console adds up what all of them say.
 */
final class CostsCommand {
  private static final int TIMEOUT_MS = 3000;
  private static final int DEFAULT_ROWS = 5;
  private static final int MAX_ROWS = 1000;

  private final ClusterClient client;
  private final Screen screen;

  CostsCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  /** The cost of a client, a command or a key, at all replicas. */
  private record Cost(
      String kind, String name, TreeSet<Integer> replicas, long micros, long calls, long failed) {
    private Cost plus(Cost other) {
      TreeSet<Integer> both = new TreeSet<>(replicas);
      both.addAll(other.replicas);
      return new Cost(
          kind, name, both, micros + other.micros, calls + other.calls, failed + other.failed);
    }

    private List<String> row() {
      return List.of(
          kind,
          String.valueOf(TimeUnit.MICROSECONDS.toMillis(micros)),
          String.valueOf(calls),
          String.valueOf(failed),
          ReplicaFields.joined(replicas));
    }

    /** A replica quotes a key that needs it. */
    private String rawName() {
      String raw = RawText.encode(name);
      try {
        List<String> words = name.startsWith("\"") ? Quoting.CONSOLE.words(name) : List.of();
        return words.size() == 1 ? words.get(0) : raw;
      } catch (ConsoleCommand.Failed notQuoted) {
        return raw;
      }
    }
  }

  void run(List<String> arguments) throws ConsoleCommand.Failed {
    String count = arguments.isEmpty() ? String.valueOf(DEFAULT_ROWS) : arguments.get(0);
    if (!count.matches("[1-9][0-9]{0,2}")) {
      throw new ConsoleCommand.Failed("usage: costs, or costs 20 for more lines");
    }
    Map<Integer, RespReply> replies =
        client.askAll(TIMEOUT_MS, "SYNOD", "COSTS", String.valueOf(MAX_ROWS));
    if (replies.isEmpty()) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    screen.print(table(replies, Integer.parseInt(count)));
  }

  /** {@code replies}: to {@code SYNOD COSTS}, by replica. */
  static TextTable table(Map<Integer, RespReply> replies, int rows) {
    Map<String, Cost> costs = new LinkedHashMap<>();
    replies.forEach((id, reply) -> {
      for (RespReply line : reply.items()) {
        String[] parts = line.text().split(" ", 5);
        if (parts.length == 5) {
          // Client 7 of one replica is not client 7 of another.
          String scope = parts[0].equals("client") ? String.valueOf(id) : "";
          costs.merge(scope + parts[0] + " " + parts[4], cost(id, parts), Cost::plus);
        }
      }
    });
    TextTable table = new TextTable("what", "ms", "calls", "failed", "replica", "name");
    for (String kind : List.of("client", "command", "key")) {
      List<Cost> sorted = new ArrayList<>(costs.values());
      sorted.sort(Comparator.comparingLong(Cost::micros).reversed());
      sorted.stream()
          .filter(cost -> cost.kind().equals(kind))
          .limit(rows)
          .forEach(cost -> table.add(cost.row(), cost.rawName()));
    }
    return table;
  }

  private static Cost cost(int replica, String... parts) {
    return new Cost(
        parts[0],
        parts[4],
        new TreeSet<>(List.of(replica)),
        Long.parseLong(parts[1]),
        Long.parseLong(parts[2]),
        Long.parseLong(parts[3]));
  }
}
