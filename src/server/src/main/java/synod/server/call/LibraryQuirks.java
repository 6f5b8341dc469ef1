package synod.server.call;

import java.util.Set;

/**
 * Recognises the libraries that get other answers than the rest, from what one connection sends. No
 * other class looks at the name or the greeting of a client for that.
 *
 * <p>The table "Exceptions for libraries" in docs/use/clients.md has the reason, the version and
 * the test of each. Add one only if the protocol has no answer that suits all libraries.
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
