package synod.client.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Where a client finds the replicas: at the given addresses, and at those of the members that it
 * has learned.
 *
 * <p>Clients may not reach a member at the address that the cluster knows. So a learned address is
 * a <em>reserve</em> until it has worked. A given one becomes a reserve when its replica has left
 * the cluster.
 */
final class Addresses {
  private final List<String> given;

  /** In the order in which they are tried. The last one that was used is at the end. */
  private final List<String> first;

  /** After each pass through the first ones, one of these is tried. */
  private final List<String> reserve = new ArrayList<>();

  /** So many of the first ones have been tried since an address has worked. */
  private long tried;

  /** -1 until a replica has told the members. */
  private long epoch = -1;

  private int count;

  /** The cluster knows a replica by the address that this client uses, so others, too. */
  private boolean sharesAddresses;

  /** The former members that the client was told to leave in this epoch. */
  private final Set<String> left = new LinkedHashSet<>();

  Addresses(List<String> given) {
    this.given = given;
    this.first = new ArrayList<>(given);
    this.count = given.size();
  }

  /** Clients begin at different replicas. */
  void beginAt(int index) {
    Collections.rotate(first, -index);
  }

  /** A copy for another connection, which tries this address first. */
  Addresses copyBeginningAt(String address) {
    Addresses copy = new Addresses(given);
    copy.first.clear();
    copy.first.addAll(first);
    copy.reserve.addAll(reserve);
    copy.epoch = epoch;
    copy.count = count;
    copy.sharesAddresses = sharesAddresses;
    copy.worked(address);
    copy.beginAt(copy.first.indexOf(address));
    return copy;
  }

  /** The number of replicas, as far as the client knows. */
  int count() {
    return count;
  }

  /** The address to use next. */
  String next() {
    boolean isReserve = tried >= first.size() && !reserve.isEmpty();
    tried = isReserve ? 0 : tried + 1;
    List<String> from = isReserve ? reserve : first;
    Collections.rotate(from, -1);
    return from.getLast();
  }

  /** A replica has let the client in at this address. */
  void worked(String address) {
    tried = 0;
    if (reserve.remove(address)) {
      first.add(address);
    }
  }

  /** The replica in use has gone silent. Another try there would cost as much time again. */
  void skip() {
    tried++;
  }

  /**
   * Learns the addresses of the members. Before their first change, all given addresses stay.
   *
   * @param at the address of the replica that has told the members
   * @return whether to go to another replica, since this one is no member. True once in an epoch: a
   *     client that comes back has reached no other
   */
  boolean learn(MemberList members, String at, RandomGenerator random) {
    List<String> present = members.addresses().values().stream().map(this::asGiven).toList();
    sharesAddresses |=
        at.equals(asGiven(members.addresses().getOrDefault(members.self(), "")))
            || given.stream().anyMatch(present::contains);
    if (members.epoch() > epoch) {
      epoch = members.epoch();
      left.clear();
      follow(present, random);
    }
    if (members.epoch() == epoch) {
      // A replica can restart with another setting, so this changes within an epoch.
      List<String> hidden =
          members.hidden().stream().filter(one -> !given.contains(asGiven(one))).toList();
      first.removeAll(hidden);
      reserve.removeAll(hidden);
      count = Math.max(1, present.size() - hidden.size());
    }
    boolean leaves = epoch > 0 && members.epoch() == epoch && !members.hasSelf() && left.add(at);
    if (leaves) {
      tried = 0;
      if (first.remove(at)) {
        reserve.add(at);
      }
    }
    return leaves;
  }

  private void follow(List<String> present, RandomGenerator random) {
    if (sharesAddresses && epoch > 0) {
      first.retainAll(present);
    }
    reserve.clear();
    present.stream().distinct().filter(this::isReachable).forEach(reserve::add);
    reserve.removeAll(first);
    for (int i = 1; i < reserve.size(); i++) {
      Collections.swap(reserve, i, random.nextInt(i + 1));
    }
    given.stream()
        .filter(old -> !first.contains(old) && !reserve.contains(old))
        .forEach(reserve::add);
  }

  /** On another machine, a local address can lead to another cluster. */
  private boolean isReachable(String address) {
    return sharesAddresses || !isLocal(address);
  }

  private static boolean isLocal(String address) {
    return address.matches("(localhost|127\\..*|\\[::1]):[0-9]+");
  }

  /** An address as the application has written it, if it is one of the given ones. */
  private String asGiven(String address) {
    return given.stream()
        .filter(one -> plain(one).equals(plain(address)))
        .findFirst()
        .orElse(address);
  }

  private static String plain(String address) {
    return address.toLowerCase(Locale.ROOT).replaceFirst("^localhost:", "127.0.0.1:");
  }
}
