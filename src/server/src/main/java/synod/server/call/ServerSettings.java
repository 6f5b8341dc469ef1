package synod.server.call;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import synod.commands.Databases;
import synod.commands.HeldPops.Orphans;
import synod.paxos.Epoch;
import synod.tls.PemFiles;

/**
 * The address of a server, its limits, and how it monitors commands.
 *
 * @param cluster the name of the cluster, by which clients with Sentinel support ask for it
 * @param host a name or an address of this machine, or 0.0.0.0 for all
 * @param port 0 for any free port
 * @param keepAlive an idle client is probed after this time, and one that does not answer is closed
 *     after twice this time. Zero leaves both to the system
 * @param databases clients may select the databases below this number
 * @param orphans the policy for popped elements whose delivery this replica cannot confirm
 */
public record ServerSettings(
    String cluster,
    String host,
    int port,
    Limits limits,
    Monitoring monitoring,
    Access access,
    Duration keepAlive,
    Discovery discovery,
    int databases,
    Orphans orphans) {
  private static final int KIB = 1024;

  /**
   * The limits for clients. One connection takes about {@code maxPipelinedBytes} of memory for its
   * requests. Values that it reads are encoded only when it can receive them.
   *
   * @param maxKeyBytes the server refuses longer keys, and keeps the connection
   * @param maxValueBytes the server refuses longer arguments, and keeps the connection
   * @param maxPipelinedBytes bytes of unanswered requests on one connection; beyond it the server
   *     stops reading from the connection. A larger request runs alone
   * @param maxMemoryBytes see {@link synod.heap.Accounts#ceiling}
   * @param maxElements arguments of one request; the server refuses longer requests
   * @param maxConnections beyond it a new connection receives an error and is closed
   * @param idleLimit how long a connection may send nothing. Zero means for ever, as in Redis,
   *     because clients keep idle connections in pools
   * @param maxRequestBytes of one request, or of the commands of a transaction
   */
  public record Limits(
      int maxKeyBytes,
      int maxValueBytes,
      int maxPipelinedBytes,
      long maxMemoryBytes,
      int maxElements,
      int maxConnections,
      Duration idleLimit,
      int maxRequestBytes) {
    public Limits {
      check("max key bytes", maxKeyBytes, 1, 512 * KIB * KIB);
      check("max value bytes", maxValueBytes, maxKeyBytes, 512 * KIB * KIB);
      long request = (long) maxKeyBytes + Math.min(maxValueBytes, KIB * KIB);
      check("max pipelined bytes", maxPipelinedBytes, request, Integer.MAX_VALUE);
      check("max memory bytes", maxMemoryBytes, maxPipelinedBytes, Long.MAX_VALUE);
      check("max elements", maxElements, 3, 16 * KIB * KIB);
      check("max connections", maxConnections, 1, KIB * KIB);
      check("idle limit (ms)", idleLimit.toMillis(), 0, Integer.MAX_VALUE);
    }

    /** Clients of a sentinel need no password, and send only short requests. */
    private Limits ofSentinel() {
      return new Limits(
          KIB, 4 * KIB, 16 * KIB, 8L * KIB * KIB, 64, maxConnections, idleLimit, 16 * KIB);
    }
  }

  /**
   * How the server monitors commands.
   *
   * @param slow slower commands appear in {@code SLOWLOG} and {@code LATENCY}
   * @param allowMonitor whether clients may use {@code MONITOR}, which shows them the commands of
   *     all others
   * @param metrics the directory for the file of metrics; empty if the server only answers {@code
   *     SYNOD METRICS}
   */
  public record Monitoring(Duration slow, boolean allowMonitor, Optional<Path> metrics) {}

  /**
   * The authentication and TLS settings. ACL users are in the replicated state instead.
   *
   * @param isProtected whether the server refuses clients from other machines as long as the user
   *     {@code default} needs no password
   * @param password of the user {@code default}, until {@code ACL SETUSER} gives it another one
   * @param rescue password of {@code Users.RESCUE}; without one there is no such user
   * @param encryption empty if clients connect without TLS
   */
  public record Access(
      boolean isProtected,
      Optional<String> password,
      Optional<String> rescue,
      Optional<Encryption> encryption) {
    /** Shows no password. */
    @Override
    public String toString() {
      return isProtected ? "protected" : "insecure";
    }
  }

  /**
   * How clients connect with TLS.
   *
   * @param isMutual whether they have to show a certificate, too
   */
  public record Encryption(PemFiles files, boolean isMutual) {}

  /**
   * How Sentinel and Cluster clients discover the replicas.
   *
   * @param sentinelPortOffset the distance from each member's client port to its sentinel port; 0
   *     if there is no such port
   * @param followersAreReplicas whether only the leader calls itself a master
   * @param cluster whether {@code CLUSTER} answers
   * @param hidesNonVoting whether clients are led only to voters
   */
  public record Discovery(
      int sentinelPortOffset,
      boolean followersAreReplicas,
      boolean cluster,
      boolean hidesNonVoting) {
    /** Whether only clients that were given its address should use this member. */
    public boolean hides(Epoch.Member member) {
      return hidesNonVoting && !member.votes();
    }
  }

  public ServerSettings {
    if (host.isBlank()) {
      throw new IllegalArgumentException("server host is empty: name an address of this machine");
    }
    check("port", port, 0, 65_535);
    check("databases", databases, 1, Databases.MAX_COUNT);
    check("keep-alive (s)", keepAlive.toSeconds(), 0, 7200);
  }

  /** The settings of the sentinel port. If the client port is 0 (any free port), so is this one. */
  public Optional<ServerSettings> ofSentinelPort() {
    int offset = discovery.sentinelPortOffset();
    if (offset == 0) {
      return Optional.empty();
    }
    int at = port == 0 ? 0 : port + offset;
    Limits small = limits.ofSentinel();
    return Optional.of(
        new ServerSettings(
            cluster,
            host,
            at,
            small,
            monitoring,
            access,
            keepAlive,
            discovery,
            databases,
            orphans));
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "server %s is %d: allowed is %d to %d", name, value, min, max));
    }
  }
}
