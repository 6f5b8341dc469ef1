package synod.server.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Epoch.Member;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Tells an operator what a change of the members does and costs, before it is made. */
record MemberChangeText(Epoch now, Epoch next, List<ReplicaId> onNewDisks) {
  private static final List<String> NUMBERS =
      List.of("none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine");

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(voters() + ": " + cost());
    if (!next.quorums().equals(now.quorums()) && !isMajority(next)) {
      lines.add("an election needs " + count(next.quorums().phase1(), "voter"));
    }
    next.members().forEach(member -> addTo(lines, member));
    for (ReplicaId id : now.ids()) {
      if (next.member(id).isEmpty()) {
        lines.add("replica " + id + " leaves: stop it and erase its disk after the OK, not before");
      }
    }
    return List.copyOf(lines);
  }

  private String voters() {
    String before = ReplicaId.join(" ", now.voters().replicas());
    String after = ReplicaId.join(" ", next.voters().replicas());
    return before.equals(after)
        ? "voters " + after + " as before"
        : "voters " + after + " in place of " + before;
  }

  private String cost() {
    int disks = next.quorums().phase2();
    return number(mayFail(next))
        + " may fail"
        + insteadOf(mayFail(now), mayFail(next))
        + ", and a write waits for "
        + count(disks, "disk")
        + insteadOf(now.quorums().phase2(), disks);
  }

  private static String insteadOf(int before, int after) {
    return before == after ? "" : " instead of " + number(before);
  }

  /** An election and the first slot of the new leader need both quorums. */
  private static int mayFail(Epoch epoch) {
    Quorums quorums = epoch.quorums();
    return epoch.voters().replicas().size() - Math.max(quorums.phase1(), quorums.phase2());
  }

  private static boolean isMajority(Epoch epoch) {
    return epoch.quorums().equals(Quorums.majority(epoch.voters().replicas().size()));
  }

  private void addTo(List<String> lines, Member member) {
    Optional<Member> before = now.member(member.id());
    String replica = "replica " + member.id();
    if (!member.votes() && before.filter(old -> !old.votes()).isEmpty()) {
      lines.add(replica + " is a non-voting member: it serves clients, and no write waits for it");
    }
    if (before.filter(old -> !old.address().equals(member.address())).isPresent()) {
      lines.add(replica + " moves to " + text(member.address()));
    }
    member
        .announced()
        .filter(at -> !before.flatMap(Member::announced).equals(Optional.of(at)))
        .ifPresent(at ->
            lines.add(
                "clients find " + replica + " at " + at.host() + ", port " + at.clientPort()));
    if (onNewDisks.contains(member.id())) {
      lines.add(replica + " goes on with the disk that it has now; an older one never votes again");
    }
  }

  /** Such as {@code 10.0.0.4, ports 2554 2564 7004}. */
  static String text(Address at) {
    return String.format(
        Locale.ROOT,
        "%s, ports %d %d %d",
        at.host(),
        at.arteryPort(),
        at.linkPort(),
        at.clientPort());
  }

  private static String count(int count, String noun) {
    return number(count) + " " + noun + (count == 1 ? "" : "s");
  }

  private static String number(int number) {
    return number < NUMBERS.size() ? NUMBERS.get(number) : String.valueOf(number);
  }
}
