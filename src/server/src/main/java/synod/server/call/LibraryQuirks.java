package synod.server.call;

import java.util.Set;

/**
 * Recognises the libraries that get other answers than the rest, from what one connection sends. No
 * other class looks at the name or the greeting of a client for that.
 *
 * <ul>
 *   <li>StackExchange.Redis 3.1, and rueidis and valkey-go 1.0.76, see no cluster in CLUSTER and
 *       INFO. They would refuse keys of different hash slots.
 *   <li>RedisInsight 2 sees no cluster either, and gets an error for SENTINEL MASTERS at the client
 *       port. It would take the replica for a mere sentinel.
 *   <li>Redis Commander 0.9.1 sees no cluster in INFO. It would show only database 0.
 *   <li>Redisson 4.8 waits while the replica doubts its links, and gets LOADING before a cut-off
 *       replica closes the connection. It would wait 3 s for the reply.
 *   <li>Predis 1.1 gets a closed connection from a cut-off sentinel port, in place of nil. It would
 *       ask no other sentinel.
 * </ul>
 *
 * <p>FindTheLeaderTest, CutOffTest and SentinelPortTest send the requests of these versions, and
 * FollowTheLeaderIT and PredisIT run Redisson and Predis themselves. Add an exception only if the
 * protocol has no answer that suits all libraries.
 */
public final class LibraryQuirks {
  /** What other .NET packages put after this name begins with a hyphen. */
  private static final String STACK_EXCHANGE = "SE.Redis";

  private static final Set<String> RUEIDIS_AND_VALKEY_GO = Set.of("rueidis", "valkey");

  /** What Redisson may send before its first {@code PING}. */
  private static final Set<String> GREETING =
      Set.of("auth", "select", "client|setname", "client|capa", "readonly");

  private String library = "";
  private String connectionName = "";
  private boolean isGreeting = true;
  private boolean hasGreetedWithPing;
  private boolean hasAskedForSettings;
  private boolean hasAskedForSentinels;

  /** The client sends this command, and may not have the right to it. */
  void sends(String command) {
    if (isGreeting && !GREETING.contains(command)) {
      isGreeting = false;
      hasGreetedWithPing = command.equals("ping");
    }
    if (command.equals("config|get")) {
      hasAskedForSettings = true;
    } else if (command.equals("sentinel|masters")) {
      hasAskedForSentinels = hasAskedForSettings;
    }
  }

  void setLibrary(String name) {
    library = name;
  }

  void setConnectionName(String name) {
    connectionName = name;
  }

  /**
   * Whether it uses a cluster that it was not told of, if {@code CLUSTER} answers. Before version
   * 2.7, StackExchange.Redis does not tell its name, but asks for settings and then for sentinels.
   */
  public boolean trustsClusterCommands() {
    return hasAskedForSentinels
        || library.startsWith(STACK_EXCHANGE)
        || RUEIDIS_AND_VALKEY_GO.contains(library)
        || trustsSentinelCommands();
  }

  /**
   * The same for {@code INFO}. Redis Commander needs {@code CLUSTER} if it is told of a cluster.
   */
  public boolean trustsClusterInfo() {
    return trustsClusterCommands() || connectionName.equals("redis-commander");
  }

  /** Whether it takes a server that answers {@code SENTINEL MASTERS} for a mere sentinel. */
  public boolean trustsSentinelCommands() {
    return connectionName.startsWith("redisinsight");
  }

  /** Whether it may be Redisson, which tells no name, and overlooks that a connection closes. */
  public boolean missesClosing() {
    return hasGreetedWithPing && library.isEmpty();
  }

  /** Whether it may be Predis, which asks no other sentinel after nil. It sends no greeting. */
  public boolean takesNilAsFinal(int protocol) {
    return protocol == 2 && !missesClosing();
  }
}
