package synod.server.admin;

import static synod.server.admin.StatusFields.PEER;
import static synod.server.admin.StatusFields.REFUSED;
import static synod.server.admin.StatusFields.ROLE;
import static synod.server.admin.StatusFields.TOKEN_BLOCKED;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.paxos.Ballot;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Turns the reply to {@code SYNOD STATUS} back into a status: see {@link StatusFields}. */
public final class StatusParser {
  private final Map<String, String> fields;

  private StatusParser(Map<String, String> fields) {
    this.fields = fields;
  }

  /**
   * Parses a status.
   *
   * @throws IllegalArgumentException if a field is missing or malformed
   */
  public static Status parse(Map<String, String> fields) {
    return new StatusParser(fields).status();
  }

  private Status status() {
    return new Status(
        id(value("id")),
        value("leader").isEmpty() ? Optional.empty() : Optional.of(id(value("leader"))),
        ballot(value("ballot")),
        named(ROLE).stream().map(this::role).collect(Collectors.toList()),
        ballot(value("promised")),
        number("chosen"),
        number("applied"),
        (int) number("open_slots"),
        Long.parseUnsignedLong(value("chain"), 16),
        number("keys"),
        Long.parseUnsignedLong(value("digest"), 16),
        named(PEER).stream().map(this::peer).collect(Collectors.toList()),
        number("incarnation"),
        number("uptime_ms"),
        number("commands"),
        quorums(),
        ids(value("cut")),
        value("clock"),
        fields.getOrDefault("clock_rate", "right"),
        new Status.Resources(
            number("memory"),
            number("maxmemory"),
            value("disk"),
            value("full"),
            value("pauses"),
            fields.getOrDefault("certificate", "")),
        refused(),
        new Status.Comparison(
            fields.getOrDefault("diverged", ""), ids(fields.getOrDefault("differs_from", ""))));
  }

  private Map<ReplicaId, String> refused() {
    Map<ReplicaId, String> refused = new TreeMap<>();
    named(REFUSED).forEach(id -> refused.put(id(id), value(REFUSED + id)));
    return refused;
  }

  private List<String> named(String prefix) {
    return fields.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .collect(Collectors.toList());
  }

  private Status.Role role(String name) {
    String line = value(ROLE + name);
    String state = line.substring(0, Math.max(0, line.indexOf(' ')));
    return new Status.Role(
        RoleName.of(name.toUpperCase(Locale.ROOT))
            .orElseThrow(() -> new IllegalArgumentException("no such role: " + name)),
        state,
        Integer.parseInt(part(line, "restarts")));
  }

  private Status.Peer peer(String id) {
    String line = value(PEER + id);
    return new Status.Peer(
        id(id),
        part(line, "host"),
        Integer.parseInt(part(line, "client_port")),
        part(line, "reachable").equals("yes"),
        part(line, "member"),
        line.contains(TOKEN_BLOCKED));
  }

  private Quorums quorums() {
    String[] sizes = value("quorums").split(" ", -1);
    return new Quorums(Integer.parseInt(sizes[0]), Integer.parseInt(sizes[sizes.length - 1]));
  }

  private static List<ReplicaId> ids(String line) {
    return Stream.of(line.split(" ", -1))
        .filter(id -> !id.isEmpty())
        .map(StatusParser::id)
        .collect(Collectors.toList());
  }

  private static String part(String line, String name) {
    for (String part : line.split(" ", -1)) {
      if (part.startsWith(name + "=")) {
        return part.substring(name.length() + 1);
      }
    }
    throw new IllegalArgumentException("no " + name + " in '" + line + "'");
  }

  private String value(String name) {
    String value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the status has no field '" + name + "'");
    }
    return value;
  }

  private long number(String name) {
    return Long.parseLong(value(name));
  }

  private static ReplicaId id(String text) {
    return new ReplicaId(Integer.parseInt(text));
  }

  private static Ballot ballot(String text) {
    return Ballot.parse(text);
  }
}
