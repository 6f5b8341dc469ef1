package synod.tools.console.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import synod.config.HostAddress;

/**
 * Chooses the address at which this console reaches a member. Addresses may be translated, so a
 * member has several: the one that the other replicas use, the announced one, the one at which it
 * listens, and one that the user has given, such as a forwarded port.
 *
 * @param configured the replicas of the configuration file, or the addresses that the user has
 *     given, which have no id
 * @param detours further addresses of the configured replicas
 */
record Routes(List<Address> configured, List<Address> detours) {
  /** Whether the user has given addresses in the place of a configuration file. */
  boolean areGiven() {
    return configured.stream().anyMatch(one -> one.id() == Address.NO_ID);
  }

  /** The members to go on with while no answer names any. */
  List<Address> listed(List<Address> known) {
    if (areGiven()) {
      return configured;
    }
    return known.stream().map(one -> detours.contains(one) ? owner(one) : one).toList();
  }

  private Address owner(Address detour) {
    return configured.stream().filter(one -> one.id() == detour.id()).findFirst().orElse(detour);
  }

  /** Whether an answer counts. Another cluster may listen at the loopback address of a detour. */
  boolean admits(Address asked, ReplicaFields answer) {
    return !detours.contains(asked) || isRight(asked, owner(asked), answer);
  }

  /**
   * The first address at which the member has answered, or else the next one to ask.
   *
   * @param listed the member, at the address that the other replicas use
   * @param newest the best informed answer, if there is one
   */
  Address choose(
      Address listed,
      Optional<ReplicaFields> newest,
      Map<Address, ReplicaFields> answers,
      Set<Address> asked) {
    List<Address> all = candidates(listed, newest, answers);
    return all.stream()
        .filter(one -> answers.containsKey(one) && isRight(one, listed, answers.get(one)))
        .findFirst()
        .or(() -> all.stream().filter(one -> !asked.contains(one)).findFirst())
        .orElseGet(() -> silent(listed, newest, all, answers));
  }

  private List<Address> candidates(
      Address listed, Optional<ReplicaFields> newest, Map<Address, ReplicaFields> answers) {
    Stream<Address> announced =
        newest
            .flatMap(answer ->
                MemberFields.announced(answer, MemberFields.MEMBER + listed.id(), listed.access()))
            .stream();
    List<Address> all = new ArrayList<>();
    if (areGiven()) {
      configured.stream()
          .map(one -> one.withId(listed.id()))
          .filter(answers::containsKey)
          .forEach(all::add);
      boolean isNear = newest.filter(this::listsAGivenAddress).isPresent();
      // On another machine, a loopback address can lead to another cluster.
      Stream.concat(announced, Stream.of(listed))
          .filter(one -> isNear || !HostAddress.isLoopback(one.host()))
          .forEach(all::add);
    } else {
      all.add(listed);
      announced.forEach(all::add);
      if (configured.contains(listed)) {
        detours.stream().filter(one -> one.id() == listed.id()).forEach(all::add);
      }
    }
    return all;
  }

  private boolean listsAGivenAddress(ReplicaFields answer) {
    Address first = configured.get(0);
    return Stream.concat(
            MemberFields.addresses(answer, first.access()).stream(),
            MemberFields.memberNames(answer).stream()
                .flatMap(name -> MemberFields.announced(answer, name, first.access()).stream()))
        .anyMatch(member -> configured.stream().anyMatch(member::isSamePlace));
  }

  /** A detour may lead to any process: it must be this member, of a cluster with this address. */
  private boolean isRight(Address asked, Address listed, ReplicaFields answer) {
    return (asked.equals(listed) && !areGiven())
        || (answer.number("self") == listed.id()
            && MemberFields.addresses(answer, listed.access()).contains(listed));
  }

  /** A member that others reach is not down just because this console cannot reach it. */
  private Address silent(
      Address listed,
      Optional<ReplicaFields> newest,
      List<Address> candidates,
      Map<Address, ReplicaFields> answers) {
    if (!areGiven()) {
      return listed;
    }
    boolean isUp = newest.filter(answer -> MemberFields.reaches(answer, listed.id())).isPresent();
    return candidates.stream()
        .filter(one -> !isUp && !answers.containsKey(one))
        .findFirst()
        .orElseGet(listed::withoutRoute);
  }
}
