package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import synod.base.Level;
import synod.base.UserText;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.store.log.Command.SessionRequest;

/**
 * The configuration of a cluster. Only {@link LiveSettings} change after a start. {@code
 * conf/synod.conf} documents each key and its default; only the list of replicas has none.
 *
 * <ol>
 *   <li>Ids are unique, and so is each pair of host and port.
 *   <li>Every phase-1 quorum meets every phase-2 quorum.
 *   <li>A follower suspects a leader only after several missed heartbeats.
 *   <li>Every queue has room for the requests that one connection has in flight.
 * </ol>
 *
 * @param countsDowntime whether times to live count the time in which all replicas were down
 * @param effective every key with its value, as the file would have it, in a fixed order
 * @param warnings a line for each setting that has no effect any more, or probably another one than
 *     it seems to have
 */
public record Settings(
    String cluster,
    List<Member> replicas,
    Quorums quorums,
    Liveness liveness,
    Ring ring,
    boolean countsDowntime,
    Proposing proposing,
    Gateway gateway,
    Sessions sessions,
    Links links,
    Server server,
    Discovery discovery,
    Commands commands,
    Supervision supervision,
    Log log,
    Store store,
    Backup backup,
    Security security,
    LiveSettings live,
    Map<String, String> effective,
    List<String> warnings) {

  /** The environment variable that names the data directory of the one replica that runs here. */
  public static final String DATA = "SYNOD_DATA";

  /** The environment variable that names another configuration file. */
  public static final String CONF = "SYNOD_CONF";

  /**
   * The environment variable that makes a replica on an empty directory join a cluster: {@code
   * true}.
   */
  public static final String JOIN = "SYNOD_JOIN";

  /**
   * The environment variable that keeps a sole voter from beginning a cluster on an empty
   * directory: {@code false}.
   */
  public static final String BOOTSTRAP = "SYNOD_BOOTSTRAP";

  /** The environment variable with the password of the user {@code default}. */
  public static final String PASSWORD = "SYNOD_REQUIREPASS";

  /** The environment variable that names the directory for data, logs and process ids. */
  public static final String RUN = "SYNOD_RUN";

  /**
   * A configured replica.
   *
   * @param arteryPort for Akka remoting: the messages of an election, and Akka Cluster
   * @param linkPort for all other messages of replicas
   * @param clientPort the setting {@code client-port}
   * @param priority decides between equally good candidates; the greatest wins
   * @param listen where it opens the ports
   * @param announced where clients are told to find it
   */
  public record Member(
      ReplicaId id,
      String host,
      int arteryPort,
      int linkPort,
      int clientPort,
      int priority,
      Listen listen,
      Epoch.Announced announced) {
    Member(ReplicaId id, Epoch.Address at, int priority, Listen listen, Epoch.Announced announced) {
      this(
          id,
          at.host(),
          at.arteryPort(),
          at.linkPort(),
          at.clientPort(),
          priority,
          listen,
          announced);
    }

    /** Where the other replicas find it. */
    public Epoch.Address address() {
      return new Epoch.Address(host, arteryPort, linkPort, clientPort);
    }
  }

  /**
   * Heartbeats and the detection of a failed leader.
   *
   * @param tick how often the roles check their timeouts
   * @param heartbeat how often an idle leader proposes a no-op
   * @param keepAlive how often an idle leader sends a keep-alive
   * @param suspect a follower suspects a leader that is silent for this time
   * @param leaderTimeout a leader steps down if no slot is chosen for this time
   */
  public record Liveness(
      Duration tick,
      Duration heartbeat,
      Duration keepAlive,
      Duration suspect,
      Duration leaderTimeout) {}

  /**
   * The settings of the election.
   *
   * @param hopTimeout the token skips a successor that has not acknowledged it within this time
   * @param pingInterval how often each replica pings the others
   * @param takeoverTime how long the replicas wait for the winner to lead
   * @param replacesSlowLeader whether this replica hands over when it leads and is slow
   */
  public record Ring(
      Duration hopTimeout,
      Duration pingInterval,
      Duration takeoverTime,
      boolean replacesSlowLeader) {}

  /**
   * The bounds of the proposer.
   *
   * @param window the slots that may be open at the same time
   * @param maxBatch the size of a batch in bytes; a larger command gets a batch of its own
   * @param maxWaiting the bytes of commands that may wait for a slot
   * @param retransmit the proposer repeats an unanswered message after this time
   * @param patience how long the proposer waits for a minimal quorum before it asks all replicas
   *     for an answer; with 0 it always asks all
   */
  public record Proposing(
      int window, long maxBatch, long maxWaiting, Duration retransmit, Duration patience) {}

  /**
   * The bounds of pending commands.
   *
   * @param retry the gateway repeats an unanswered command after this time
   * @param commandTimeout after this time, the outcome of a command is unknown
   * @param maxPending the bytes of commands without an answer
   */
  public record Gateway(Duration retry, Duration commandTimeout, long maxPending) {}

  /**
   * The bounds of sessions that clients open.
   *
   * @param time a session ends this long after its last command
   * @param most the number of sessions
   */
  public record Sessions(Duration time, int most) {
    /** The form that a command carries which opens a session, or saves an outcome. */
    public SessionRequest.Limits limits() {
      return new SessionRequest.Limits(time.toMillis(), most);
    }
  }

  /**
   * The bounds of messages between replicas. Messages beyond a bound are dropped, and sent again.
   *
   * @param maxQueue the bytes that wait for the network, for each peer
   * @param maxMailbox the bytes of messages that wait for one role
   * @param maxMessage the bytes of commands in one message
   */
  public record Links(long maxQueue, long maxMailbox, long maxMessage) {}

  /**
   * The bounds of client connections.
   *
   * @param maxInFlight the bytes of unanswered requests on one connection; beyond it, the server
   *     stops reading from the connection
   * @param maxMemory the bytes of requests and answers on all connections; beyond half of it, the
   *     server reads only from connections without unanswered requests, and beyond all of it, a
   *     large request gets the error BUSY
   * @param databases clients may select the databases below this number
   * @param keepAlive an idle client is probed after this time; zero leaves that to the system
   * @param dropsOrphans whether a blocking pop on which this replica cannot report is dropped
   * @param password of the user {@code default}, until {@code ACL SETUSER} gives it another one
   * @param rescue password of the user {@code rescue}, which can log in from this machine only
   * @param metrics the directory to which the replica writes its metrics; empty if it writes none
   */
  public record Server(
      long maxKey,
      long maxValue,
      int maxArguments,
      long maxInFlight,
      long maxMemory,
      int databases,
      Duration keepAlive,
      boolean dropsOrphans,
      Optional<Secret> password,
      Optional<Secret> rescue,
      Optional<Path> metrics) {}

  /**
   * What clients that look for the replicas are told.
   *
   * @param sentinelPortOffset the distance from each client port to the port that is only a
   *     sentinel; 0 if there is no such port
   * @param followersAreReplicas whether only the leader calls itself a master
   * @param cluster whether {@code CLUSTER} answers
   * @param hidesNonVoting whether clients are led only to voters
   */
  public record Discovery(
      int sentinelPortOffset,
      boolean followersAreReplicas,
      boolean cluster,
      boolean hidesNonVoting) {
    /** The port at which a member listens only as a sentinel. */
    public OptionalInt sentinelPort(Member member) {
      return sentinelPortOffset == 0
          ? OptionalInt.empty()
          : OptionalInt.of(member.listen().clientPort() + sentinelPortOffset);
    }
  }

  /**
   * What commands may keep. {@link LiveSettings.Commands} has what one of them may take.
   *
   * @param maxCode the bytes of all compiled libraries of functions
   * @param maxAnswer the bytes of an answer that a session keeps
   * @param maxHistory the bytes of past changes that a replica keeps for watches
   */
  public record Commands(long maxCode, long maxAnswer, long maxHistory) {}

  /** A password. No text shows it. */
  public record Secret(String value) {
    @Override
    public String toString() {
      return "(hidden)";
    }
  }

  /** The process ends if a role crashes more than {@code restarts} times {@code within} a time. */
  public record Supervision(int restarts, Duration within) {
    /** For example "10 times within 60 s". */
    public String describe() {
      return restarts + " times within " + Quantities.show(within);
    }
  }

  /**
   * The applied slots that the log retains for replicas that are behind. A replica that needs older
   * slots gets a snapshot.
   *
   * @param maxSlots the number of slots
   * @param maxBytes the size of their batches
   */
  public record Log(int maxSlots, long maxBytes) {}

  /**
   * The backups that replicas write by themselves.
   *
   * @param directory empty if they write none
   * @param keep each moment of so long a past stays restorable
   * @param maxBytes the size of this cluster's backups, for which that past is shortened
   */
  public record Backup(
      Optional<Path> directory, Duration snapshotInterval, Duration keep, OptionalLong maxBytes) {}

  /**
   * The storage of a replica.
   *
   * @param sync whether the journal waits for the disk; without it, a power failure loses promises
   * @param data the parent of the replicas' data directories
   * @param own the data directory of the replica in this process, if {@link #DATA} sets it
   * @param joins whether a new directory is of a replica that only learns until a cluster adds it
   * @param bootstraps whether a sole voter may begin a cluster on an empty directory
   * @param run the run directory, if {@link #RUN} names it, as the launcher always does
   */
  public record Store(
      boolean sync,
      Path data,
      Optional<Path> own,
      boolean joins,
      boolean bootstraps,
      Optional<Path> run) {}

  /**
   * The protection from strangers.
   *
   * @param insecure whether the ports may be open to other machines without any protection
   * @param certificates the directory with the certificates of {@link synod.tls}; without it,
   *     nothing is encrypted
   * @param clients whether clients use TLS as well
   */
  public record Security(boolean insecure, Optional<Path> certificates, ClientTls clients) {}

  /** How clients connect, if there are certificates. */
  public enum ClientTls {
    /** With TLS. */
    ON,
    /** Without TLS. */
    OFF,
    /** With TLS and a certificate of their own. */
    MUTUAL
  }

  /**
   * Reads {@code file}, or the file that {@code SYNOD_CONF} names.
   *
   * @throws BadSettings with the file, line, key, value and allowed values of each problem
   */
  public static Settings load(Path file, Map<String, String> environment) throws BadSettings {
    return load(file, environment, ConfigFactory.empty(), SettingsReader.Use.REPLICA);
  }

  /**
   * The settings for a program that opens no port, such as the console. Its environment may lack
   * the password with which the replicas start.
   *
   * @throws BadSettings as {@link #load} does
   */
  public static Settings loadForTool(Path file, Map<String, String> environment)
      throws BadSettings {
    return load(file, environment, ConfigFactory.empty(), SettingsReader.Use.TOOL);
  }

  /**
   * The replicas of a file that may name certificates that do not exist yet.
   *
   * @throws BadSettings as {@link #load} does
   */
  public static List<Member> loadReplicas(Path file) throws BadSettings {
    Config insecure = ConfigFactory.parseMap(Map.of("insecure", true));
    return load(file, Map.of(), insecure, SettingsReader.Use.TOOL).replicas();
  }

  private static Settings load(
      Path file, Map<String, String> environment, Config first, SettingsReader.Use use)
      throws BadSettings {
    Path chosen =
        Optional.ofNullable(environment.get(CONF))
            .map(UserText::withoutLineEnd)
            .map(Path::of)
            .orElse(file);
    try {
      Config config = first.withFallback(ConfigSource.parse(chosen)).resolve();
      return new SettingsReader(new ConfigSource(chosen, ""), config, environment).settings(use);
    } catch (ConfigException e) {
      throw new ConfigSource(chosen, "").refusal(e);
    }
  }

  /**
   * Reads settings from HOCON text.
   *
   * @throws BadSettings as {@link #load} does
   */
  public static Settings parse(String hocon, Map<String, String> environment) throws BadSettings {
    Path text = Path.of("(text)");
    try {
      Config config = ConfigFactory.parseString(hocon).resolve();
      return new SettingsReader(new ConfigSource(text, hocon), config, environment)
          .settings(SettingsReader.Use.REPLICA);
    } catch (ConfigException e) {
      throw new ConfigSource(text, hocon).refusal(e);
    }
  }

  /** The members and quorums, on which all replicas must agree. */
  public Members members() {
    return new Members(replicas.stream().map(Member::id).toList(), quorums);
  }

  /** The initial epoch of the cluster. */
  public Epoch firstEpoch() {
    List<Epoch.Member> members = replicas.stream().map(Settings::member).toList();
    return new Epoch(0, 1, Level.FIRST, 0, members, quorums);
  }

  private static Epoch.Member member(Member one) {
    return new Epoch.Member(one.id(), one.address(), one.priority(), true, Optional.empty());
  }

  /**
   * The same settings with the members of this epoch.
   *
   * @param self a replica that listens where this file says
   */
  public Settings withMembers(Epoch epoch, ReplicaId self) {
    return new Settings(
        cluster,
        epoch.members().stream()
            .map(one -> one.id().equals(self) ? member(self).orElse(member(one)) : member(one))
            .toList(),
        epoch.quorums(),
        liveness,
        ring,
        countsDowntime,
        proposing,
        gateway,
        sessions,
        links,
        server,
        discovery,
        commands,
        supervision,
        log,
        store,
        backup,
        security,
        live,
        effective,
        warnings);
  }

  /** Where another replica listens is not known, and does not matter. */
  private Member member(Epoch.Member one) {
    Epoch.Address at = one.address();
    var listen = new Listen(at.host(), at.host(), at.arteryPort(), at.linkPort(), at.clientPort());
    return new Member(one.id(), at, one.priority(), listen, announced(one));
  }

  /**
   * Where clients are told to find a member. The log counts. If it says nothing, this file does,
   * unless the member has moved from the address that the file knows.
   */
  public Epoch.Announced announced(Epoch.Member one) {
    return one.announced()
        .or(() ->
            member(one.id())
                .filter(listed -> listed.address().equals(one.address()))
                .map(Member::announced))
        .orElseGet(() -> Epoch.Announced.at(one.address()));
  }

  /** The configured replica with this id. */
  public Optional<Member> member(ReplicaId id) {
    return replicas.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /** The data directory of a replica. */
  public Path dataOf(ReplicaId id) {
    return store.own().orElseGet(() -> store.data().resolve(id.toString()));
  }

  /** A text as a value of the file. */
  public static String quote(String text) {
    return ConfigUtil.quoteString(text);
  }

  /** Every key with its value, one on each line. */
  public String describe() {
    return effective.entrySet().stream()
        .map(entry -> entry.getKey() + " = " + UserText.inLine(entry.getValue()))
        .collect(Collectors.joining("\n"));
  }
}
