package synod.server.admin;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.config.HostAddress;
import synod.paxos.Epoch.Address;
import synod.paxos.Epoch.Announced;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The arguments after {@code SYNOD MEMBER ADD}, {@code SET} and so on:
 *
 * <pre>
 *   member...  [QUORUMS phase1 phase2]  [EPOCH n]  [DRYRUN]
 *   member:    id  [host artery-port link-port client-port]  [VOTER|NON-VOTING]  [PRIORITY n]
 *              [ANNOUNCE host client-port [SENTINEL port]]
 * </pre>
 *
 * @param quorums empty unless given
 * @param epoch the epoch that the operator has seen and wants to change; empty for any
 */
record MemberArguments(
    List<Named> members, Optional<Quorums> quorums, Optional<Integer> epoch, boolean isDryRun) {
  /** The bounds of the configuration file. */
  private static final int MAX_ID = 1000;

  private static final int MAX_PRIORITY = 1000;
  private static final int MAX_PORT = 65_535;
  private static final int MAX_HOST = 255;
  private static final int MAX_EPOCH = 999_999_999;

  private static final String DRY_RUN = "DRYRUN";
  private static final Set<String> KEYWORDS =
      Set.of("NON-VOTING", "VOTER", "PRIORITY", "ANNOUNCE", "QUORUMS", "EPOCH", DRY_RUN);

  /** A member as the operator describes it. An empty field keeps its present value. */
  record Named(
      ReplicaId id,
      Optional<Address> address,
      Optional<Boolean> votes,
      Optional<Integer> priority,
      Optional<Announced> announced) {
    /** Whether only the id was given. */
    boolean isPlain() {
      return address.isEmpty() && votes.isEmpty() && priority.isEmpty() && announced.isEmpty();
    }
  }

  List<ReplicaId> ids() {
    return members.stream().map(Named::id).toList();
  }

  static boolean endsWithDryRun(List<Bytes> arguments) {
    return arguments.getLast().utf8().equalsIgnoreCase(DRY_RUN);
  }

  static MemberArguments parse(List<String> arguments) {
    return new Reader(arguments).read();
  }

  /** Reads the arguments from left to right. */
  private static final class Reader {
    private final List<String> arguments;
    private int at;

    private Reader(List<String> arguments) {
      this.arguments = arguments;
    }

    private MemberArguments read() {
      List<Named> members = new ArrayList<>();
      Set<ReplicaId> ids = new TreeSet<>();
      while (isNumber()) {
        Named member = member();
        if (!ids.add(member.id())) {
          throw CommandError.of("replica " + member.id() + " is named twice");
        }
        members.add(member);
      }
      Optional<Quorums> quorums = Optional.empty();
      if (skip("QUORUMS")) {
        quorums =
            Optional.of(
                new Quorums(
                    number("a phase-1 quorum", 1, MAX_ID), number("a phase-2 quorum", 1, MAX_ID)));
      }
      Optional<Integer> epoch =
          skip("EPOCH") ? Optional.of(number("an epoch", 0, MAX_EPOCH)) : Optional.empty();
      boolean isDryRun = skip(DRY_RUN);
      if (at < arguments.size()) {
        throw CommandError.formatted(
            "'%s' is not understood there. A member is: ID [HOST ARTERY-PORT LINK-PORT"
                + " CLIENT-PORT] [VOTER|NON-VOTING] [PRIORITY n] [ANNOUNCE HOST PORT]",
            arguments.get(at));
      }
      return new MemberArguments(List.copyOf(members), quorums, epoch, isDryRun);
    }

    private Named member() {
      ReplicaId id = new ReplicaId(number("an id", 1, MAX_ID));
      Optional<Address> address = hasHost() ? Optional.of(address(id)) : Optional.empty();
      Optional<Boolean> votes = Optional.empty();
      Optional<Integer> priority = Optional.empty();
      Optional<Announced> announced = Optional.empty();
      while (true) {
        if (skip("NON-VOTING")) {
          votes = Optional.of(false);
        } else if (skip("VOTER")) {
          votes = Optional.of(true);
        } else if (skip("PRIORITY")) {
          priority = Optional.of(number("a priority", 0, MAX_PRIORITY));
        } else if (skip("ANNOUNCE")) {
          announced = Optional.of(announced(id));
        } else {
          return new Named(id, address, votes, priority, announced);
        }
      }
    }

    private boolean hasHost() {
      return hasValue() && !isNumber();
    }

    /**
     * A keyword is never taken as a value. The console appends {@code EPOCH} even to an incomplete
     * line.
     */
    private boolean hasValue() {
      return at < arguments.size()
          && !KEYWORDS.contains(arguments.get(at).toUpperCase(Locale.ROOT));
    }

    private Announced announced(ReplicaId id) {
      if (!hasHost()) {
        throw CommandError.of(
            "ANNOUNCE takes the host and port at which clients find replica " + id);
      }
      return new Announced(
          host(id),
          number("the announced port of replica " + id, 1, MAX_PORT),
          skip("SENTINEL") ? number("the sentinel port of replica " + id, 1, MAX_PORT) : 0);
    }

    private String host(ReplicaId id) {
      String host = HostAddress.canonical(arguments.get(at++));
      if (!isHost(host)) {
        throw CommandError.of(
            "'" + host + "' is no name or address under which other machines find replica " + id);
      }
      return host;
    }

    private Address address(ReplicaId id) {
      return new Address(
          host(id),
          number("the artery-port of replica " + id, 1, MAX_PORT),
          number("the link-port of replica " + id, 1, MAX_PORT),
          number("the client port of replica " + id, 1, MAX_PORT));
    }

    /**
     * Akka writes addresses as URIs. A member whose host is not valid in a URI would never get the
     * ring's token.
     */
    private static boolean isHost(String host) {
      String inUri = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
      try {
        return host.length() <= MAX_HOST
            && !host.matches("[0.:]+|.*%.*")
            && inUri.equals(new URI("akka://synod@" + inUri + ":1").getHost());
      } catch (URISyntaxException e) {
        return false;
      }
    }

    private boolean isNumber() {
      return at < arguments.size() && arguments.get(at).matches("[0-9]+");
    }

    private int number(String what, int min, int max) {
      String argument = hasValue() ? arguments.get(at++) : "";
      int number = argument.matches("[0-9]{1,9}") ? Integer.parseInt(argument) : -1;
      if (number < min || number > max) {
        throw CommandError.formatted(
            "%s is a number from %d to %d%s",
            what, min, max, argument.isEmpty() ? ", and is missing" : ", not '" + argument + "'");
      }
      return number;
    }

    private boolean skip(String keyword) {
      boolean isThere = at < arguments.size() && arguments.get(at).equalsIgnoreCase(keyword);
      at += isThere ? 1 : 0;
      return isThere;
    }
  }
}
