package synod.tools.console.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import synod.client.Access;
import synod.client.ErrorCode;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.Verdict;

/**
 * Sends commands to the cluster, through any replica or through the one that {@code use} selected.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Without a selection, members that serve come first ({@link MemberSurvey}). A replica that
 *       cannot be reached, or is no member, is skipped.
 *   <li>A command that a replica may have received is sent again only if that is harmless.
 * </ul>
 */
public final class ClusterClient {
  /** As the user has called it. */
  private static final String LAUNCHER = Launcher.asTyped();

  public static final String NO_REPLICA =
      "no replica answers; '" + LAUNCHER + " start' starts them";

  /** For a replica that no other one can stand in for. It may be busy, or have just started. */
  private static final int LONG_PING_TIMEOUT_MS = 3000;

  /** The argument that stands for the id of the replica that leads. */
  public static final String LEADER = "leader";

  private final Routes routes;
  private List<Address> replicas;
  private final Connections connections = new Connections();
  private Optional<Address> selected = Optional.empty();
  private Optional<MemberSurvey> survey = Optional.empty();

  /**
   * Whether a command has seen a replica's own replies since the last failure. Its errors then
   * stand: a user may have the right to data, but not to the status.
   */
  private boolean sawReplies;

  private final List<Address> order = new ArrayList<>();
  private boolean knowsMembers;

  /** The leader for the present command, so that all its arguments mean the same replica. */
  private Optional<Integer> leader = Optional.empty();

  private int database;

  public ClusterClient(List<Address> replicas) {
    this(replicas, List.of());
  }

  /**
   * @param replicas those of the configuration file, or addresses without an id
   * @param detours further addresses of the configured replicas, for those that do not answer
   */
  public ClusterClient(List<Address> replicas, List<Address> detours) {
    this.routes =
        new Routes(replicas, detours.stream().filter(one -> !replicas.contains(one)).toList());
    this.replicas = replicas;
    this.order.addAll(replicas);
  }

  /** A client of the same members, for another thread. */
  public ClusterClient another() {
    ClusterClient other = new ClusterClient(routes.configured(), routes.detours());
    other.replaceMembers(replicas);
    return other;
  }

  /** Those that the configuration file lists. */
  public List<Address> configured() {
    return routes.configured();
  }

  /** Whether the user has given the addresses, so that the replicas may run anywhere. */
  public boolean isRemote() {
    return routes.areGiven();
  }

  /** The members of now. */
  public List<Address> replicas() {
    if (!knowsMembers) {
      knowsMembers = true;
      askForMembers();
    }
    return replicas;
  }

  /** The members when they were last asked for. */
  public List<Address> lastKnown() {
    return replicas;
  }

  /** The members and the leader may have changed since the last command. */
  public void forgetMembers() {
    knowsMembers = false;
    leader = Optional.empty();
  }

  private void askForMembers() {
    MemberSurvey taken = MemberSurvey.take(replicas, routes);
    survey = Optional.of(taken);
    if (!taken.members().equals(replicas)) {
      replaceMembers(taken.members());
    }
    order.sort(Comparator.comparing(taken::standing));
  }

  /** The answer to {@code SYNOD MEMBERS} of the selected replica, or of the best informed one. */
  public ReplicaFields members() throws ConsoleCommand.Failed {
    replicas();
    Optional<ReplicaFields> newest = survey.flatMap(MemberSurvey::newest);
    return selected.isEmpty() && newest.isPresent()
        ? newest.get()
        : new ReplicaFields(0, callRepeatable("SYNOD", "MEMBERS").fields());
  }

  /** The latest epoch that a replica told of when the members were last asked for; else -1. */
  public long epoch() {
    return survey.map(MemberSurvey::epoch).orElse(-1L);
  }

  /** As it was when the members were last asked for. */
  public MemberSurvey.Standing standing(Address replica) {
    return survey.map(taken -> taken.standing(replica)).orElse(MemberSurvey.Standing.SILENT);
  }

  private void replaceMembers(List<Address> members) {
    replicas.stream().filter(old -> !members.contains(old)).forEach(connections::close);
    replicas = members;
    order.clear();
    order.addAll(members);
    // INFO and CLIENT LIST concern one replica, which should be the one that the user has named.
    if (isRemote()) {
      order.sort(Comparator.comparing(one -> configured().stream().noneMatch(one::isSamePlace)));
    }
  }

  /** The same for all replicas. */
  public Access access() {
    return replicas.get(0).access();
  }

  /** The member with this id, or the one that leads for {@link #LEADER}. */
  public Address find(String argument) throws ConsoleCommand.Failed {
    String id = argument.equalsIgnoreCase(LEADER) ? String.valueOf(leader()) : argument;
    return replicas().stream()
        .filter(replica -> String.valueOf(replica.id()).equals(id))
        .findFirst()
        .orElseThrow(() ->
            new ConsoleCommand.Failed("there is no replica '" + id + "'; there are " + ids()));
  }

  /** Asks all members, because a single one may still name a leader that was deposed. */
  private int leader() throws ConsoleCommand.Failed {
    if (leader.isEmpty()) {
      Map<Integer, ReplicaStatus> statuses = Poll.status(replicas(), LONG_PING_TIMEOUT_MS);
      Set<Integer> withoutRoute =
          replicas.stream()
              .filter(one -> !one.hasRoute())
              .map(Address::id)
              .collect(Collectors.toSet());
      leader = new Verdict(statuses, withoutRoute).leader();
    }
    return leader.orElseThrow(() ->
        new ConsoleCommand.Failed(
            "no replica leads at the moment; 'explain leader' tells why. Name a replica by its id"));
  }

  private String ids() {
    return replicas.stream().map(r -> String.valueOf(r.id())).collect(Collectors.joining(", "));
  }

  public Optional<Address> selected() {
    return selected;
  }

  public void useOnly(Address replica) {
    selected = Optional.of(replica);
  }

  public void useAny() {
    selected = Optional.empty();
  }

  public int database() {
    return database;
  }

  /** The database of a URL. Nothing is asked before the first command. */
  public ClusterClient inDatabase(int first) {
    database = first;
    return this;
  }

  /** Later commands use this database, through whichever replica. */
  public void selectDatabase(int next) throws ConsoleCommand.Failed {
    try {
      callRepeatable("SELECT", String.valueOf(next));
      database = next;
    } catch (ConsoleCommand.Failed e) {
      throw Advice.onSelect(e);
    } finally {
      connections.closeAll();
    }
  }

  // ---------------------------------------------------------------- through any replica

  /** Sends a command that may be applied twice: a read, or one with a session and a number. */
  public RespReply callRepeatable(String... arguments) throws ConsoleCommand.Failed {
    return call(List.of(arguments), true);
  }

  /** Sends a command at most once. Fails if the outcome is unknown. */
  public RespReply callOnce(String... arguments) throws ConsoleCommand.Failed {
    return call(List.of(arguments), false);
  }

  private RespReply call(List<String> arguments, boolean repeatable) throws ConsoleCommand.Failed {
    RespReply reply = callFirstReachable(arguments, repeatable);
    if (selected.isEmpty() && reply.is(ErrorCode.BUSY) && hasAskedAnOutsider()) {
      reply = callFirstReachable(arguments, repeatable);
    }
    return checked(reply);
  }

  /**
   * Asks for the members. Tells whether the replica that answered last has left, and others run.
   */
  private boolean hasAskedAnOutsider() {
    Address asked = order.get(0);
    askForMembers();
    return standing(asked) == MemberSurvey.Standing.OUTSIDE && !order.get(0).equals(asked);
  }

  private RespReply callFirstReachable(List<String> arguments, boolean repeatable)
      throws ConsoleCommand.Failed {
    List<String> errors = new ArrayList<>();
    for (Address replica : candidates()) {
      Optional<RespConnection> connection = connect(replica, this::kept, errors);
      if (connection.isPresent()) {
        Optional<RespReply> reply = call(replica, connection.get(), arguments, errors);
        if (reply.isPresent()) {
          return reply.get();
        }
        if (!repeatable) {
          throw new ConsoleCommand.Failed(
              errors.getLast() + ". The outcome is unknown: it may have been done; look with get");
        }
      }
    }
    throw unreachable(errors);
  }

  /** The selected replica, or the first that can be reached. */
  public Address firstReachable() throws ConsoleCommand.Failed {
    List<String> errors = new ArrayList<>();
    Address replica =
        connectFirst(this::kept, errors).orElseThrow(() -> unreachable(errors)).address();
    sawReplies = true;
    return replica;
  }

  /** Makes a connection ready for commands. */
  public interface Opener {
    RespConnection open(Address replica) throws IOException;
  }

  /** The first connection to one of the {@link #candidates} that opens. The caller owns it. */
  public RespConnection openFirst(Opener opener) throws ConsoleCommand.Failed {
    replicas(); // Sorts the candidates, so that those that serve come first.
    List<String> errors = new ArrayList<>();
    Optional<RespConnection> connection = connectFirst(opener, errors);
    if (connection.isEmpty()) {
      firstReachable(); // Fails with a remedy if the console's own connections fail too.
    }
    return connection.orElseThrow(() -> new ConsoleCommand.Failed(String.join("; ", errors)));
  }

  /** A connection to {@link #firstReachable}, which the caller owns. */
  public RespConnection open(int inDatabase) throws ConsoleCommand.Failed {
    Address replica = firstReachable();
    try {
      return Connections.open(replica, inDatabase);
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(replica + " cannot be reached: " + Advice.on(e));
    }
  }

  /** The selected replica, or all members, the most promising one first. */
  public List<Address> candidates() {
    if (selected.isPresent()) {
      return List.of(selected.get());
    }
    if (survey.isEmpty()) {
      replicas();
    }
    return List.copyOf(order);
  }

  /**
   * The true cause of a failure. A command whose questions were all refused concludes that the
   * replicas are down, or have no leader.
   */
  public ConsoleCommand.Failed causeOf(ConsoleCommand.Failed failure) {
    boolean stands = sawReplies;
    sawReplies = false;
    if (knowsMembers
        && !stands
        && failure.code().isEmpty()
        && survey.filter(MemberSurvey::wasAdmitted).isEmpty()) {
      try {
        Poll.requireAdmission(replicas);
      } catch (ConsoleCommand.Failed refusal) {
        return failure.isBesideData() ? refusal.besideData() : refusal;
      }
    }
    return failure;
  }

  private ConsoleCommand.Failed unreachable(List<String> errors) {
    try {
      Poll.requireAdmission(candidates());
    } catch (ConsoleCommand.Failed refusal) {
      return refusal;
    }
    if (isRemote() && selected.isEmpty()) {
      return new ConsoleCommand.Failed(String.join("; ", errors));
    }
    return new ConsoleCommand.Failed(
        String.join("; ", errors)
            + (selected.isPresent()
                ? ". 'use any' goes to another replica"
                : ". 'status' tells why. If they are down, 'start REPLICA' or '"
                    + LAUNCHER
                    + " start' starts replicas"));
  }

  // ---------------------------------------------------------------- to one replica

  /** Like {@link Poll#ask} for all replicas, but fails if they refuse this console. */
  public Map<Integer, RespReply> askAll(int timeoutMs, String... arguments)
      throws ConsoleCommand.Failed {
    Map<Integer, RespReply> replies = Poll.ask(replicas(), timeoutMs, arguments);
    if (replies.values().stream().allMatch(RespReply.Failure.class::isInstance)) {
      Poll.requireAdmission(replicas());
    }
    return replies;
  }

  /** Sends a command to one replica, whichever is selected. */
  public RespReply callReplica(Address replica, String... arguments) throws ConsoleCommand.Failed {
    List<String> errors = new ArrayList<>();
    Optional<RespReply> reply =
        connect(replica, this::kept, errors)
            .flatMap(connection -> call(replica, connection, List.of(arguments), errors));
    return checked(reply.orElseThrow(() -> new ConsoleCommand.Failed(String.join("; ", errors))));
  }

  /**
   * Sends a command to one replica and waits as long as it takes. A ping with a timeout comes
   * first, because the system accepts connections for a paused process too.
   */
  public RespReply callWithoutTimeout(Address replica, String... arguments)
      throws ConsoleCommand.Failed {
    try (RespConnection connection = new RespConnection(replica, LONG_PING_TIMEOUT_MS)) {
      checked(connection.call(RespConnection.PING));
      connection.setTimeout(0);
      return checked(connection.call(List.of(arguments)));
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(replica + " gave no answer: " + Advice.on(e));
    }
  }

  // ---------------------------------------------------------------- connections

  private RespConnection kept(Address replica) throws IOException {
    return connections.to(replica, database, () -> tryLast(replica));
  }

  private Optional<RespConnection> connectFirst(Opener opener, List<String> errors)
      throws ConsoleCommand.Failed {
    for (Address replica : candidates()) {
      Optional<RespConnection> connection = connect(replica, opener, errors);
      if (connection.isPresent()) {
        return connection;
      }
    }
    return Optional.empty();
  }

  private static Optional<RespConnection> connect(
      Address replica, Opener opener, List<String> errors) throws ConsoleCommand.Failed {
    try {
      return Optional.of(opener.open(replica));
    } catch (RespConnection.Interrupted e) {
      throw Advice.notSent(e);
    } catch (IOException e) {
      errors.add(replica + " cannot be reached: " + Advice.on(e));
      return Optional.empty();
    }
  }

  private Optional<RespReply> call(
      Address replica, RespConnection connection, List<String> arguments, List<String> errors) {
    try {
      RespReply reply = connection.call(arguments);
      if (order.remove(replica)) {
        order.add(0, replica);
      }
      return Optional.of(reply);
    } catch (IOException e) {
      connections.close(replica);
      tryLast(replica);
      errors.add(replica + " gave no answer: " + Advice.on(e));
      return Optional.empty();
    }
  }

  private void tryLast(Address replica) {
    if (order.remove(replica)) {
      order.add(replica);
    }
  }

  private RespReply checked(RespReply reply) throws ConsoleCommand.Failed {
    if (reply instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed(Advice.on(failure), failure.code());
    }
    sawReplies = true;
    return reply;
  }
}
