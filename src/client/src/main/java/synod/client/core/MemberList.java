package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The members of the cluster, as a replica has answered {@code SYNOD MEMBERS}.
 *
 * @param epoch grows with each change of the members; 0 before the first one
 * @param self the id of the replica that has answered
 * @param addresses for clients, each as {@code host:port}, by the ids of the members
 * @param hidden the addresses that a client uses only if it was given them
 */
record MemberList(long epoch, String self, Map<String, String> addresses, List<String> hidden) {
  private static final String MEMBER = "member.";
  private static final Pattern ADDRESS =
      Pattern.compile("host=(?<host>\\S+) .*\\bclient=(?<port>[0-9]{1,5})\\b.*");
  private static final Pattern ANNOUNCED =
      Pattern.compile(".* announce_host=(?<host>\\S+) announce_port=(?<port>[0-9]{1,5})\\b.*");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  /**
   * Empty if the replica does not know them. Older ones answer an error.
   *
   * @param at where the client has reached the replica. If the other replicas reach it there too,
   *     the client is in their network, and ignores the announced addresses
   */
  static Optional<MemberList> read(Object reply, String at) {
    Map<String, String> fields = fields(reply);
    String epoch = fields.getOrDefault("epoch", "");
    String own = fields.getOrDefault(MEMBER + fields.getOrDefault("self", ""), "");
    boolean isInside =
        address(ADDRESS, own).filter(at::equalsIgnoreCase).isPresent()
            && address(ANNOUNCED, own).isPresent();
    Map<String, String> addresses = new LinkedHashMap<>();
    fields.forEach((name, text) ->
        address(ANNOUNCED, text)
            .filter(announced -> !isInside)
            .or(() -> address(ADDRESS, text))
            .filter(address -> name.startsWith(MEMBER))
            .ifPresent(address -> addresses.put(name.substring(MEMBER.length()), address)));
    List<String> hidden =
        addresses.entrySet().stream()
            .filter(one -> fields.getOrDefault(MEMBER + one.getKey(), "").contains(" hidden=yes"))
            .map(Map.Entry::getValue)
            .toList();
    return NUMBER.matcher(epoch).matches() && !addresses.isEmpty()
        ? Optional.of(
            new MemberList(
                Long.parseLong(epoch), fields.getOrDefault("self", ""), addresses, hidden))
        : Optional.empty();
  }

  /** It changes when the store is restored, or started again without its data. */
  static Optional<String> clusterId(Object reply) {
    return Optional.ofNullable(fields(reply).get("cluster_id"));
  }

  private static Map<String, String> fields(Object reply) {
    Map<String, String> fields = new LinkedHashMap<>();
    if (reply instanceof List<?> items) {
      for (int i = 0; i + 1 < items.size(); i += 2) {
        if (items.get(i) instanceof byte[] name && items.get(i + 1) instanceof byte[] value) {
          fields.put(new String(name, UTF_8), new String(value, UTF_8));
        }
      }
    }
    return fields;
  }

  private static Optional<String> address(Pattern form, String line) {
    Matcher found = form.matcher(line);
    if (!found.matches()) {
      return Optional.empty();
    }
    String host = found.group("host");
    return Optional.of((host.contains(":") ? "[" + host + "]" : host) + ":" + found.group("port"));
  }

  /** Whether the replica that has answered is one of them. */
  boolean hasSelf() {
    return addresses.containsKey(self);
  }
}
