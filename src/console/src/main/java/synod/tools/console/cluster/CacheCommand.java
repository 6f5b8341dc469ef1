package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/**
 * Shows the caches, and names the databases and prefixes whose keys may be evicted.
 *
 * <p>The store counts the existing keys of a new cache in the background. Meanwhile, the list marks
 * the incomplete figures with {@code +}.
 */
public final class CacheCommand {

  private static final String OF_TAGS =
      "if a library keeps tags here, as Symfony does, repeat this with 'policy hybrid': an evicted"
          + " tag invalidates nothing";

  private static final double MEBIBYTE = 1 << 20;

  private final ClusterClient client;
  private final Screen screen;

  public CacheCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public ConsoleCommand command() {
    return ConsoleCommand.ofLauncher(
        "cache", "show or change which keys may be evicted", this::run);
  }

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.isEmpty()) {
      show();
      return;
    }
    String verb = arguments.get(0).toLowerCase(Locale.ROOT);
    check(arguments);
    List<String> request = new ArrayList<>(List.of("SYNOD", "CACHE"));
    request.addAll(arguments);
    boolean isChange = client.callOnce(request.toArray(String[]::new)).display().equals("1");
    String keys = keysOf(arguments);
    if (verb.equals("add")) {
      String policy = option("policy", arguments).orElse("").toLowerCase(Locale.ROOT);
      screen.print("ok: " + keys + " are a cache, " + effectOf(policy));
      if (policy.startsWith("allkeys") && !screen.isJson()) {
        screen.print(OF_TAGS);
      }
    } else if (isChange) {
      screen.print("ok: the cache is removed, and " + keys + " stay");
    } else {
      throw new ConsoleCommand.Failed(
          keys + " are no cache of their own: 'cache' lists the caches");
    }
  }

  /** A forgotten unit would empty the cache at once. */
  private static void check(List<String> arguments) throws ConsoleCommand.Failed {
    if (!arguments.get(1).matches("\\d+")) {
      throw new ConsoleCommand.Failed(
          "the number of a database comes first, as in: cache add 0 prefix page:");
    }
    if (option("size", arguments).filter(size -> size.matches("\\d+")).isPresent()) {
      throw new ConsoleCommand.Failed("a size needs its unit, such as 200mb or 2GiB");
    }
  }

  private static String effectOf(String policy) {
    if (policy.equals("noeviction")) {
      return "and are never evicted";
    }
    return policy.startsWith("volatile-")
        ? "and may be evicted if they have a time to live"
        : "and may be evicted";
  }

  private static String keysOf(List<String> arguments) {
    String keys = "the keys of database " + arguments.get(1);
    return option("prefix", arguments)
        .map(prefix -> keys + " that begin with " + RawText.quote(prefix))
        .orElse(keys);
  }

  private static Optional<String> option(String name, List<String> arguments) {
    for (int at = 2; at < arguments.size(); at += 2) {
      if (arguments.get(at).equalsIgnoreCase(name)) {
        return Optional.of(arguments.get(at + 1));
      }
    }
    return Optional.empty();
  }

  private void show() throws ConsoleCommand.Failed {
    List<RespReply> caches = client.callRepeatable("SYNOD", "CACHES").items();
    if (caches.isEmpty()) {
      screen.print("no key may be evicted: 'cache add DATABASE' names a cache");
      return;
    }
    TextTable table =
        new TextTable("database", "prefix", "policy", "size", "memory", "keys", "evicted");
    caches.forEach(cache -> table.add(row(cache)));
    screen.print(table);
  }

  private List<String> row(RespReply cache) {
    String more = cache.field("counting").number() == 1 && !screen.isJson() ? "+" : "";
    return List.of(
        cache.field("database").display(),
        cache.field("prefix").raw().isEmpty()
            ? "-"
            : cache.field("prefix").display(screen::display),
        cache.field("policy").display()
            + (cache.field("named").number() == 1 ? "" : " (maxmemory-policy)"),
        cache.field("size").number() == 0 ? "-" : size(cache.field("size").number()),
        size(cache.field("memory").number()) + more,
        cache.field("keys").display() + more,
        cache.field("evicted").display());
  }

  private String size(long bytes) {
    if (screen.isJson()) {
      return Long.toString(bytes);
    }
    return bytes < MEBIBYTE
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f MiB", bytes / MEBIBYTE);
  }
}
