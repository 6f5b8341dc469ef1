package synod.server.monitoring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import synod.base.UserText;
import synod.commands.Reply;
import synod.server.admin.SaveCommands;
import synod.server.call.Call;

/** The text of INFO: sections of {@code name:value} lines, as in Redis. */
public final class InfoText {
  /** Sections with a line for each command. As in Redis, INFO shows them only on request. */
  private static final List<String> NOT_BY_DEFAULT = List.of("commandstats", "latencystats");

  private final Map<String, Function<Call, Map<String, Object>>> sections = new LinkedHashMap<>();

  /** A text without sections. */
  public InfoText() {}

  /** The text of the client port. */
  public InfoText(
      ReplicaInfo replica,
      ClientInfo clients,
      CommandInfo commands,
      Supplier<Map<String, Object>> replication,
      SaveCommands saves) {
    add("Server", replica::server);
    add("Clients", clients::clients);
    sections.put("Memory", call -> clients.withMemory(replica.memory(call)));
    add("Persistence", saves::info);
    add("Stats", clients::stats);
    add("Replication", replication);
    add("CPU", replica::cpu);
    sections.put("Cluster", replica::cluster);
    add("Paxos", replica::paxos);
    add("Elector", replica::elector);
    add("Commandstats", commands::counts);
    add("Latencystats", commands::latencies);
    add("Errorstats", clients::errors);
    add("Keyspace", replica::keyspace);
  }

  public void add(String name, Supplier<Map<String, Object>> section) {
    sections.put(name, call -> section.get());
  }

  /** Whether the request is an {@code INFO} that no read or write affects. */
  public static boolean ignoresData(Call call) {
    return call.size() == 2 && call.is(0, "info") && call.is(1, "server");
  }

  /** Answers {@code INFO [section...]}. */
  public void answer(Call call) {
    List<String> names =
        call.from(1).stream().map(name -> name.utf8().toLowerCase(Locale.ROOT)).toList();
    call.answer(new Reply.Verbatim(of(names, call)));
  }

  /** The named sections, in lower case. No name means {@code default}. */
  private String of(List<String> names, Call call) {
    boolean all = names.contains("all") || names.contains("everything");
    boolean byDefault = names.isEmpty() || names.contains("default");
    return sections.entrySet().stream()
        .filter(each -> all || isSelected(each.getKey().toLowerCase(Locale.ROOT), names, byDefault))
        .map(each -> section(each.getKey(), each.getValue().apply(call)))
        .collect(Collectors.joining("\r\n"));
  }

  private static boolean isSelected(String section, List<String> names, boolean byDefault) {
    return names.contains(section) || (byDefault && !NOT_BY_DEFAULT.contains(section));
  }

  private static String section(String name, Map<String, Object> lines) {
    return lines.entrySet().stream()
        .map(line -> UserText.inLine(line.getKey() + ":" + line.getValue()) + "\r\n")
        .collect(Collectors.joining("", "# " + name + "\r\n", ""));
  }
}
