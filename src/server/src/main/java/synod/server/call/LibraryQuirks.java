package synod.server.call;

import java.util.Set;

/**
 * Recognises libraries that ask every server for its mode, and use a cluster where they find one.
 * They then refuse commands with keys of several slots, so programs that work with a single server
 * would fail. To these libraries, this store is a single server.
 *
 * <ul>
 *   <li>StackExchange.Redis asks for settings, then {@code SENTINEL MASTERS}, then {@code CLUSTER
 *       NODES}. It tells its name from version 2.7 on.
 *   <li>rueidis and valkey-go begin with {@code CLUSTER SLOTS}.
 *   <li>RedisInsight asks for {@code SENTINEL MASTERS}, and wants the address of a sentinel then.
 *       It names its connections.
 *   <li>Redis Commander names them too, and asks for {@code INFO cluster}. It needs {@code CLUSTER}
 *       if its user has configured a cluster.
 * </ul>
 */
public final class ModeProbe {
  /** What else .NET packages put after this name begins with a hyphen. */
  private static final String STACK_EXCHANGE = "SE.Redis";

  private static final Set<String> GO = Set.of("rueidis", "valkey");

  private boolean hasAskedForSettings;
  private boolean hasAskedForSentinels;

  /** The client sends this command, and may not have the right to it. */
  void asks(String command) {
    if (command.equals("config|get")) {
      hasAskedForSettings = true;
    } else if (command.equals("sentinel|masters")) {
      hasAskedForSentinels = hasAskedForSettings;
    }
  }

  public static boolean isRedisInsight(String clientName) {
    return clientName.startsWith("redisinsight");
  }

  static boolean isRedisCommander(String clientName) {
    return clientName.equals("redis-commander");
  }

  boolean takesWhatItFinds(String library) {
    return hasAskedForSentinels || library.startsWith(STACK_EXCHANGE) || GO.contains(library);
  }
}
