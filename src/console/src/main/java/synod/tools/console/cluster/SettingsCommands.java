package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.config.LiveSettings;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** Shows and changes the settings of all members, or of the one that {@code use} has selected. */
public final class SettingsCommands {
  private static final int TIMEOUT_MS = 3000;

  private final ClusterClient client;
  private final Screen screen;

  public SettingsCommands(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public List<ConsoleCommand> all() {
    return List.of(
        ConsoleCommand.ofLauncher(
            "config", "get [PATTERN]; set NAME VALUE..., until a restart", this::config),
        new ConsoleCommand(
            "reload",
            List.of("[REPLICA]"),
            "the replicas reload their configuration files",
            this::reload));
  }

  private void config(List<String> arguments) throws ConsoleCommand.Failed {
    String verb = arguments.get(0).toLowerCase(Locale.ROOT);
    List<String> rest = arguments.subList(1, arguments.size());
    if (verb.equals("get")) {
      show(rest.isEmpty() ? List.copyOf(LiveSettings.DEFAULTS.values().keySet()) : rest);
    } else {
      change(addressed(), request("SYNOD", "CONFIGURE", rest));
    }
  }

  private void reload(List<String> arguments) throws ConsoleCommand.Failed {
    change(
        arguments.isEmpty() ? addressed() : List.of(client.find(arguments.get(0))),
        "SYNOD",
        "RELOAD");
  }

  private List<Address> addressed() {
    return client.selected().map(List::of).orElseGet(client::replicas);
  }

  private static String[] request(String command, String subcommand, List<String> rest) {
    return Stream.concat(Stream.of(command, subcommand), rest.stream()).toArray(String[]::new);
  }

  // ---------------------------------------------------------------- showing

  /** One row for each value of a setting, so that replicas that differ stand out. */
  private void show(List<String> patterns) throws ConsoleCommand.Failed {
    Map<Integer, RespReply> replies = client.askAll(TIMEOUT_MS, request("CONFIG", "GET", patterns));
    Map<String, Map<String, List<Integer>>> settings = new TreeMap<>();
    List<String> missing = new ArrayList<>();
    for (Address replica : addressed()) {
      RespReply reply = replies.get(replica.id());
      if (reply instanceof RespReply.Items) {
        reply
            .fields()
            .forEach((name, value) ->
                add(settings.computeIfAbsent(name, n -> new TreeMap<>()), value, replica));
      } else {
        missing.add(replica + ": " + (reply == null ? "no answer" : reply.display()));
      }
    }
    if (settings.isEmpty()) {
      throw new ConsoleCommand.Failed(
          missing.isEmpty() ? "no setting has such a name" : String.join("; ", missing));
    }
    TextTable table = new TextTable("setting", "value", "at");
    settings.forEach((name, values) ->
        values.forEach(
            (value, ids) -> table.add(List.of(name, value, ReplicaFields.replicas(ids)))));
    screen.print(table);
    missing.forEach(screen::print);
  }

  private static void add(Map<String, List<Integer>> byText, String text, Address replica) {
    byText.computeIfAbsent(text, absent -> new ArrayList<>()).add(replica.id());
  }

  // ---------------------------------------------------------------- changing

  /** Asks one replica after the other, so that the last one knows the cluster's limit of memory. */
  private void change(List<Address> replicas, String... request) throws ConsoleCommand.Failed {
    Map<String, List<Integer>> done = new LinkedHashMap<>();
    Map<String, List<Integer>> failed = new LinkedHashMap<>();
    List<String> unreached = new ArrayList<>();
    Optional<Long> memory = Optional.empty();
    for (Address replica : replicas) {
      try {
        var answer = new ReplicaFields(replica.id(), client.callReplica(replica, request).fields());
        for (int i = 0; answer.has("line." + i); i++) {
          add(done, answer.text("line." + i), replica);
        }
        memory = answer.has("maxmemory") ? Optional.of(answer.number("maxmemory")) : memory;
      } catch (ConsoleCommand.Failed e) {
        if (e.code().isPresent()) {
          add(failed, e.getMessage(), replica);
        } else {
          unreached.add(e.getMessage()); // it names the replica
        }
      }
    }
    lines(done).forEach(screen::print);
    memory.map(LiveSettings.Memory::ofCluster).ifPresent(screen::print);
    List<String> errors = Stream.concat(lines(failed).stream(), unreached.stream()).toList();
    if (!errors.isEmpty()) {
      throw new ConsoleCommand.Failed(String.join("; ", errors));
    }
  }

  private static List<String> lines(Map<String, List<Integer>> byText) {
    return byText.entrySet().stream()
        .map(
            said -> ReplicaFields.replicas(said.getValue()) + ": " + UserText.inLine(said.getKey()))
        .toList();
  }
}
