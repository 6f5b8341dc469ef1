package synod.server.admin;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import synod.commands.CommandError;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Epoch.Member;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.server.admin.MemberArguments.Named;
import synod.server.call.Outcomes;

/**
 * The members and quorums that an operator asks for, derived from the present ones. It refuses the
 * mistakes that it can detect without asking another replica. Whether the members answer and have
 * caught up is asked later, by {@code gateway.MemberChange}.
 *
 * @param next the epoch to ask for
 * @param text what changes and what it costs, one sentence a line
 */
record MemberPlan(Epoch next, List<String> text) {
  /**
   * The replica that was asked.
   *
   * @param reaches whether it exchanges messages with another replica
   */
  record Asked(ReplicaId id, Predicate<ReplicaId> reaches) {}

  static MemberPlan of(Epoch now, Asked here, String change, MemberArguments arguments) {
    requireMember(now, here.id());
    arguments.epoch().ifPresent(seen -> requireEpoch(now, here.id(), seen));
    return new Maker(now, here, arguments).plan(change.toUpperCase(Locale.ROOT));
  }

  /**
   * A replica that has left, or joins, does not know whether these members are the present ones.
   */
  static void requireMember(Epoch now, ReplicaId here) {
    if (now.isUnknown() || now.member(here).isEmpty()) {
      throw elsewhere(here, "is no member now, and cannot change the members", now.ids());
    }
  }

  private static void requireEpoch(Epoch now, ReplicaId here, int seen) {
    if (now.number() > seen) {
      throw CommandError.formatted(
          "the members have changed since epoch %d. In epoch %d they are %s",
          seen, now.number(), now.describe());
    }
    if (now.number() < seen) {
      throw elsewhere(here, "has not come to epoch " + seen, now.ids());
    }
  }

  /** An error that advises asking another one of {@code members}. */
  private static CommandError elsewhere(ReplicaId here, String why, List<ReplicaId> members) {
    String ids = ReplicaId.join(", ", members.stream().filter(id -> !id.equals(here)).toList());
    return new CommandError(
        Outcomes.ELSEWHERE + " replica " + here + " " + why + ": ask another member (" + ids + ")");
  }

  /** Puts one change together. */
  private record Maker(Epoch now, Asked here, MemberArguments arguments) {
    private MemberPlan plan(String change) {
      if (arguments.members().isEmpty() && !change.equals("QUORUMS")) {
        throw CommandError.of("SYNOD MEMBER " + change + " names at least one replica");
      }
      List<Member> members =
          switch (change) {
            case "ADD" -> add();
            case "REMOVE" -> remove();
            case "REPLACE" -> replace();
            case "MOVE" -> move();
            case "SET" -> arguments.members().stream().map(this::member).toList();
            case "QUORUMS" -> now.members();
            default ->
                throw CommandError.of(
                    "SYNOD MEMBER takes ADD, REMOVE, REPLACE, MOVE or SET, not '" + change + "'");
          };
      check(members);
      Epoch next = now.next(now.level(), members, quorums(members));
      if (next.members().equals(now.members())
          && next.quorums().equals(now.quorums())
          && !change.equals("REPLACE")) {
        throw CommandError.of("nothing would change: the members are " + now.describe());
      }
      List<ReplicaId> onNewDisks = change.equals("REPLACE") ? arguments.ids() : List.of();
      return new MemberPlan(next, new MemberChangeText(now, next, onNewDisks).lines());
    }

    // -------------------------------------------------------------- the new list

    private List<Member> add() {
      for (Named named : arguments.members()) {
        if (now.member(named.id()).isPresent()) {
          throw CommandError.formatted(
              "replica %1$s is a member already: REPLACE %1$s takes its new disk, MOVE %1$s its"
                  + " new address",
              named.id());
        }
      }
      return Stream.concat(now.members().stream(), arguments.members().stream().map(this::member))
          .toList();
    }

    private List<Member> remove() {
      List<ReplicaId> gone = knownPlainIds("REMOVE");
      return now.members().stream().filter(member -> !gone.contains(member.id())).toList();
    }

    /** The list stays as it is: a change lists the disks that answer now. */
    private List<Member> replace() {
      knownPlainIds("REPLACE");
      return now.members();
    }

    private List<Member> move() {
      Map<ReplicaId, Member> moved = new TreeMap<>();
      for (Named named : arguments.members()) {
        known(named.id());
        if (named.address().isEmpty() && named.announced().isEmpty()) {
          throw withoutAddress(named.id());
        }
        moved.put(named.id(), member(named));
      }
      return now.members().stream().map(member -> moved.getOrDefault(member.id(), member)).toList();
    }

    private List<ReplicaId> knownPlainIds(String change) {
      for (Named named : arguments.members()) {
        known(named.id());
        if (!named.isPlain()) {
          throw CommandError.of("SYNOD MEMBER " + change + " takes ids only");
        }
      }
      return arguments.ids();
    }

    private void known(ReplicaId id) {
      if (now.member(id).isEmpty()) {
        throw CommandError.of(
            "replica " + id + " is no member. The members are " + ReplicaId.join(" ", now.ids()));
      }
    }

    /** Omitted properties keep their values. A new member is a voter by default. */
    private Member member(Named named) {
      Optional<Member> before = now.member(named.id());
      return new Member(
          named.id(),
          named
              .address()
              .or(() -> before.map(Member::address))
              .orElseThrow(() -> withoutAddress(named.id())),
          named.priority().or(() -> before.map(Member::priority)).orElse(0),
          named.votes().or(() -> before.map(Member::votes)).orElse(true),
          before.flatMap(Member::disk),
          named.announced().or(() -> before.flatMap(Member::announced)));
    }

    private static CommandError withoutAddress(ReplicaId id) {
      return CommandError.formatted(
          "where is replica %1$s? Name its host and ports: %1$s HOST ARTERY-PORT LINK-PORT"
              + " CLIENT-PORT",
          id);
    }

    // -------------------------------------------------------------- what would stop the store

    private void check(List<Member> members) {
      if (members.size() > Epoch.MAX_MEMBERS) {
        throw CommandError.of("a cluster has at most " + Epoch.MAX_MEMBERS + " members");
      }
      if (members.stream().noneMatch(Member::votes)) {
        throw CommandError.of(
            "no replica would vote, and the store would stand still. Keep a voter in the list");
      }
      checkStays(members.stream().map(Member::id).toList());
      checkAddresses(members);
    }

    /**
     * Refuses to remove this replica if it reaches a member that stays. That member learns sooner
     * that the change is in force, so the operator should ask it instead.
     */
    private void checkStays(List<ReplicaId> next) {
      List<ReplicaId> staying = now.ids().stream().filter(next::contains).toList();
      if (!next.contains(here.id()) && staying.stream().anyMatch(here.reaches())) {
        throw elsewhere(here.id(), "does not remove itself", staying);
      }
    }

    private void checkAddresses(List<Member> members) {
      Map<String, Member> taken = new TreeMap<>();
      for (Member member : members) {
        Address at = member.address();
        for (int port : List.of(at.arteryPort(), at.linkPort(), at.clientPort())) {
          String address = at.host() + " " + port;
          Optional<Member> other = Optional.ofNullable(taken.put(address, member));
          if (other.isPresent() && !(isUnchanged(member) && isUnchanged(other.get()))) {
            throw taken(member.id(), address, other.get().id());
          }
        }
      }
      checkReach(members);
    }

    private static void checkReach(List<Member> members) {
      Optional<Member> local = members.stream().filter(Maker::isLocal).findFirst();
      Optional<Member> remote = members.stream().filter(member -> !isLocal(member)).findFirst();
      if (local.isPresent() && remote.isPresent()) {
        throw CommandError.formatted(
            "replica %s at %s could not reach replica %s at %s, an address of that machine"
                + " alone: give all members hosts that the others reach",
            remote.get().id(),
            remote.get().address().host(),
            local.get().id(),
            local.get().address().host());
      }
    }

    private boolean isUnchanged(Member member) {
      return now.member(member.id()).equals(Optional.of(member));
    }

    private static CommandError taken(ReplicaId id, String address, ReplicaId other) {
      String why =
          other.equals(id)
              ? " for two things: give it three ports"
              : ": replica " + other + " does";
      return CommandError.of("replica " + id + " cannot listen at " + address + why);
    }

    private static boolean isLocal(Member member) {
      return member.address().host().matches("localhost|::1|127([.][0-9]+){3}");
    }

    /**
     * The given quorums, or the present ones if the number of voters is unchanged, or else
     * majorities of the new voters.
     */
    private Quorums quorums(List<Member> members) {
      int voters = (int) members.stream().filter(Member::votes).count();
      boolean asBefore = voters == now.voters().replicas().size();
      Quorums quorums =
          arguments.quorums().orElse(asBefore ? now.quorums() : Quorums.majority(voters));
      if (!quorums.meet(voters)) {
        throw CommandError.formatted(
            "quorums of %d and %d among %d voters need not meet, and writes could be lost:"
                + " neither may be more than %d, and together they must be more",
            quorums.phase1(), quorums.phase2(), voters, voters);
      }
      return quorums;
    }
  }
}
