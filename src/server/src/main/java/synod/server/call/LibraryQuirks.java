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
  /** A prefix: other .NET packages append a hyphen and their own name. */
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

  /** Records a command of the client, before its rights are checked. */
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
   * Whether the library switches to cluster mode by itself if {@code CLUSTER} answers. Before
   * version 2.7, StackExchange.Redis does not send its name, but asks for settings and then for
   * sentinels.
   */
  public boolean trustsClusterCommands() {
    return hasAskedForSentinels
        || library.startsWith(STACK_EXCHANGE)
        || RUEIDIS_AND_VALKEY_GO.contains(library)
        || trustsSentinelCommands();
  }

  /** The same for {@code INFO}. In cluster mode, Redis Commander still needs {@code CLUSTER}. */
  public boolean trustsClusterInfo() {
    return trustsClusterCommands() || connectionName.equals("redis-commander");
  }

  /** Whether it takes a server that answers {@code SENTINEL MASTERS} for a mere sentinel. */
  public boolean trustsSentinelCommands() {
    return connectionName.startsWith("redisinsight");
  }

  /** Whether the library may be Redisson, which sends no name and misses a closed connection. */
  public boolean missesClosing() {
    return hasGreetedWithPing && library.isEmpty();
  }

  /** Whether it may be Predis, which asks no other sentinel after nil. It sends no greeting. */
  public boolean takesNilAsFinal(int protocol) {
    return protocol == 2 && !missesClosing();
  }
}
