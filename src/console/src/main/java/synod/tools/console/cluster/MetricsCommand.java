package synod.tools.console.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * {@code metrics}: what {@code SYNOD METRICS} says, of all replicas in one text. The format allows
 * each metric once, so the samples of all replicas stand together.
 */
final class MetricsCommand {
  private static final int TIMEOUT_MS = 3000;
  private static final String HELP = "# HELP ";

  private final ClusterClient client;
  private final Screen screen;

  MetricsCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  void run(List<String> arguments) throws ConsoleCommand.Failed {
    List<Address> replicas =
        arguments.isEmpty() ? client.replicas() : List.of(client.find(arguments.get(0)));
    Map<Integer, RespReply> replies = Poll.ask(replicas, TIMEOUT_MS, "SYNOD", "METRICS");
    if (replies.isEmpty()) {
      throw new ConsoleCommand.Failed(
          arguments.isEmpty() ? ClusterClient.NO_REPLICA : replicas.get(0) + " does not answer");
    }
    Map<String, StringBuilder> metrics = new LinkedHashMap<>();
    for (RespReply reply : replies.values()) {
      reply.orFail();
      add(reply.text(), metrics);
    }
    metrics.values().forEach(lines -> screen.print(lines.toString().stripTrailing()));
  }

  /** {@code metrics}: the lines by the name of the metric. The first replica explains it. */
  private static void add(String text, Map<String, StringBuilder> metrics) {
    String name = "";
    boolean isNew = true;
    for (String line : text.lines().toList()) {
      if (line.startsWith(HELP)) {
        name = line.split(" ", 4)[2];
        isNew = !metrics.containsKey(name);
      }
      if (isNew || !line.startsWith("#")) {
        metrics.computeIfAbsent(name, unseen -> new StringBuilder()).append(line).append('\n');
      }
    }
  }
}
