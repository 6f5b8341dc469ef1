package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.ForeignKeys;
import synod.tools.transfer.values.KeyReader;

/** What an import checks before it writes anything. */
public final class Preflight {
  private static final String NOTHING_WRITTEN = ". Nothing was written";

  /** In each request, K stands for a key that does not exist. */
  private static final String READS = "SCAN 0 COUNT 1; DBSIZE; TIME; TYPE K; DUMP K";

  private static final String COMPARES =
      "INFO server; EXISTS K; PTTL K; STRLEN K; HLEN K; SCARD K; ZCARD K; LLEN K; XLEN K";

  /** By type. */
  private static final Map<String, String> READS_IN_PIECES =
      Map.of(
          "string", "GET K; GETRANGE K 0 0",
          "hash", "HSCAN K 0; HPEXPIRETIME K FIELDS 1 f",
          "set", "SSCAN K 0",
          "zset", "ZSCAN K 0",
          "list", "LRANGE K 0 0",
          "stream",
              "XRANGE K - +; XINFO STREAM K; XINFO GROUPS K; XINFO CONSUMERS K g; XPENDING K g");

  private static final String WRITES = "TIME; RESTORE K 0 x";

  private static final String WRITES_IN_PIECES =
      "SYNOD SESSION OPEN; DEL K; RENAME K K; PEXPIRE K 1; PEXPIREAT K 1; PERSIST K; SET K x;"
          + " APPEND K x; HSET K f x; SADD K x; ZADD K 0 x; RPUSH K x; XADD K 1 f x; EVAL x 0";

  private Preflight() {}

  /** Checks a server that is copied once. Rights for large values count only if it has any. */
  static void checkSource(ImportSource source, boolean deletes) throws ConsoleCommand.Failed {
    boolean hasTimes = ExpiryTimes.hasPexpiretime(source);
    String always = READS + (hasTimes ? "" : "; PTTL K") + (deletes ? "; EXISTS K" : "");
    List<String> denied = new ArrayList<>(denied(source, always));
    denied.addAll(deniedDatabases(source));
    for (String type : denied.isEmpty() ? ForeignKeys.TYPES : List.<String>of()) {
      List<String> ofType = denied(source, READS_IN_PIECES.getOrDefault(type, ""));
      if (!ofType.isEmpty() && hasLargeValue(source, type)) {
        denied.addAll(ofType);
      }
    }
    require(denied, source.name());
  }

  private static List<String> deniedDatabases(ImportSource source) throws ConsoleCommand.Failed {
    for (int database :
        source.onlyDatabase().isPresent() ? List.<Integer>of() : source.databases()) {
      if (!source.trySelect(database) || !source.trySelect(0)) {
        return List.of("+select");
      }
    }
    return List.of();
  }

  private static boolean hasLargeValue(ImportSource source, String type)
      throws ConsoleCommand.Failed {
    boolean[] isFound = {false};
    KeyReader reader = new KeyReader(source);
    Optional<Integer> only = source.onlyDatabase();
    for (int database : only.isPresent() ? List.of(only.get()) : source.databases()) {
      source.select(database);
      source.scan(
          "",
          names ->
              isFound[0] |=
                  reader.describe(names, (name, failure) -> {}).stream()
                      .anyMatch(key -> key.type().equals(type) && key.isLarge()));
    }
    source.select(only.orElse(0));
    return isFound[0];
  }

  /** Checks the store for an import that copies once. */
  static void checkStore(CommandSender store, boolean deletes, Screen screen)
      throws ConsoleCommand.Failed {
    require(deniedWrites(store, WRITES + (deletes ? "; SCAN 0; DEL K" : "")), "Synod");
    List<String> denied =
        deniedWrites(store, WRITES_IN_PIECES + "; RENAMENX K K; SYNOD DO 1 1 PING");
    if (!denied.isEmpty()) {
      screen.print("warning: large values may not be copied, since " + lack(denied, "Synod"));
    }
  }

  /** A server that is followed may get any kind of value, and all of them are compared. */
  public static void checkFollowed(ImportSource source) throws ConsoleCommand.Failed {
    String select = "SELECT " + source.onlyDatabase().orElse(0);
    require(denied(source, String.join("; ", select, READS, comparison())), source.name());
  }

  /** Checks the store for an import that follows. */
  public static void checkFollowing(CommandSender store) throws ConsoleCommand.Failed {
    String steps = "SYNOD IMPORTS; SYNOD IMPORT END x; FLUSHDB; PEXPIRETIME K";
    String all = String.join("; ", steps, WRITES, WRITES_IN_PIECES, READS, comparison());
    require(denied(store, "MULTI; EXEC"), "Synod");
    require(deniedWrites(store, all), "Synod");
  }

  private static String comparison() {
    return COMPARES + "; " + String.join("; ", READS_IN_PIECES.values());
  }

  /** A line for the user, if the server makes room by deleting keys. */
  public static Optional<String> eviction(ImportSource source) throws ConsoleCommand.Failed {
    Map<String, String> memory = source.info("memory");
    String policy = memory.getOrDefault("maxmemory_policy", "noeviction");
    if (policy.equals("noeviction") || memory.getOrDefault("maxmemory", "0").equals("0")) {
      return Optional.empty();
    }
    return Optional.of(
        "warning: "
            + source.name()
            + " evicts keys when it is full (maxmemory-policy "
            + policy
            + "). Synod evicts only from caches, and without one a full store answers OOM. If"
            + " 'cache' lists none, type 'cache add DATABASE' or 'config set maxmemory-policy "
            + policy
            + "'");
  }

  // ---------------------------------------------------------------- rights

  private static void require(List<String> denied, String server) throws ConsoleCommand.Failed {
    if (!denied.isEmpty()) {
      throw new ConsoleCommand.Failed(lack(denied, server) + NOTHING_WRITTEN);
    }
  }

  private static String lack(List<String> denied, String server) {
    return "the user of "
        + server
        + " lacks rights (NOPERM): "
        + String.join(" ", denied.stream().distinct().sorted().toList());
  }

  /** A transaction checks the rights of a command when it queues it. None of them runs. */
  private static List<String> deniedWrites(CommandSender store, String requests)
      throws ConsoleCommand.Failed {
    if (!denied(store, "DISCARD").isEmpty() || !denied(store, "MULTI; DISCARD").isEmpty()) {
      return List.of();
    }
    return denied(store, "MULTI; " + requests + "; DISCARD");
  }

  /** The rules that would allow those of the requests that the user may not run. */
  private static List<String> denied(CommandSender server, String requests)
      throws ConsoleCommand.Failed {
    List<List<String>> commands =
        Stream.of(requests.split("; ", -1))
            .map(request -> request.replaceAll("\\bK\\b", KeyCopier.UNFINISHED + "rights"))
            .map(request -> List.of(request.split(" ", -1)))
            .toList();
    List<RespReply> replies = server.call(commands);
    List<String> denied = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      if (ErrorSentences.deniesCommand(replies.get(i))) {
        List<String> command = commands.get(i);
        int words = List.of("SYNOD", "XINFO").contains(command.get(0)) ? 2 : 1;
        denied.add("+" + String.join("|", command.subList(0, words)).toLowerCase(Locale.ROOT));
      }
    }
    return denied;
  }
}
