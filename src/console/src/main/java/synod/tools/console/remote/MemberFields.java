package synod.tools.console.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.client.Access;

/** Reads an answer to {@code SYNOD MEMBERS}. */
public final class MemberFields {
  /** Begins the name of a member's field. The member's id follows. */
  public static final String MEMBER = "member.";

  private MemberFields() {}

  /** The client ports of the members, at the hosts that the other replicas use. */
  static List<Address> addresses(ReplicaFields answer, Access access) {
    return memberNames(answer).stream()
        .map(name -> {
          ReplicaFields member = parts(answer.text(name));
          return new Address(
              id(name), member.text("host"), Integer.parseInt(member.text("client")), access);
        })
        .toList();
  }

  /** Where clients are told to find the member of this field, if that is another address. */
  public static Optional<Address> announced(ReplicaFields answer, String name, Access access) {
    ReplicaFields member = parts(answer.text(name));
    return Optional.ofNullable(member.fields().get("announce_host"))
        .map(host ->
            new Address(id(name), host, Integer.parseInt(member.text("announce_port")), access));
  }

  private static int id(String name) {
    return Integer.parseInt(name.substring(MEMBER.length()));
  }

  /** Whether the replica that gave this answer reaches a member. */
  static boolean reaches(ReplicaFields answer, int id) {
    return parts(answer.text(MEMBER + id)).text("reached").equals("yes");
  }

  /** Whether the replica that gave this answer knows a leader, and reaches it. */
  static boolean reachesLeader(ReplicaFields answer) {
    return memberNames(answer).stream()
        .map(name -> parts(answer.text(name)))
        .anyMatch(one -> one.text("leads").equals("yes") && one.text("reached").equals("yes"));
  }

  public static List<String> memberNames(ReplicaFields answer) {
    return answer.fields().keySet().stream().filter(name -> name.startsWith(MEMBER)).toList();
  }

  /** Splits {@code host=a client=7001}. */
  public static ReplicaFields parts(String line) {
    Map<String, String> parts = new TreeMap<>();
    for (String part : line.split(" ", -1)) {
      int sign = part.indexOf('=');
      if (sign > 0) {
        parts.put(part.substring(0, sign), part.substring(sign + 1));
      }
    }
    return new ReplicaFields(Address.NO_ID, parts);
  }
}
