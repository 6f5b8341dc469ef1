package synod.tools.console;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.RawText;
import synod.tools.console.store.Words;

/** Names the right command for a line that is meant for another tool, such as etcdctl. */
final class Hints {
  private static final String STATUS = "'status' shows the health of all replicas";
  private static final String USERS = "'acl setuser' and 'acl list' manage users and their rights";
  private static final String FOLLOW =
      "'import HOST:PORT --follow' follows a Redis, and 'member add' adds a replica";
  private static final String COMPACT =
      "replicas compact their logs themselves; 'snapshot' does it now";
  private static final String LEAD = "'lead REPLICA' moves the leadership";
  private static final String DELETE = "'delete PREFIX --all' removes the keys with a prefix";
  private static final String KEYS =
      "'keys PREFIX' lists keys, and 'mget KEY...' reads their values";
  private static final String JSON = "--json at the end of a line prints JSON";
  private static final String PASTED = "leave out the name of the program and its options";

  /** Commands that neither the console nor the store has. */
  private static final Map<String, String> FOREIGN =
      Map.ofEntries(
          entry("endpoint", STATUS + ", and 'verify' compares their hashes"),
          entry("health", STATUS),
          entry("alarm", STATUS),
          entry("lease", "'set KEY VALUE ex SECONDS' and 'expire KEY SECONDS' make a key expire"),
          entry("lock", "'synod lock KEY OWNER px MS' takes a lock"),
          entry("unlock", "'synod unlock KEY OWNER' releases a lock"),
          entry(
              "txn",
              "'multi' begins a transaction, and 'cas KEY VERSION VALUE' sets an unchanged key"),
          entry("compact", COMPACT),
          entry("compaction", COMPACT),
          entry("defrag", COMPACT),
          entry("move-leader", LEAD),
          entry("failover", LEAD),
          entry("user", USERS),
          entry("role add", USERS),
          entry("role list", USERS),
          entry("check perf", "'bench' measures the store"),
          entry("make-mirror", FOLLOW),
          entry("replicaof", FOLLOW),
          entry("slaveof", FOLLOW),
          entry("shutdown", "'kill REPLICA' ends one replica; to end all, type " + inShell("stop")),
          entry(
              "connect",
              "'use REPLICA' chooses a replica, and " + inShell("console URL") + " a cluster"),
          entry("ls", KEYS),
          entry("rm", "'delete KEY' removes a key"),
          entry("clear", "Ctrl-L clears the screen"),
          entry("redis-cli", PASTED),
          entry("valkey-cli", PASTED),
          entry("etcdctl", PASTED),
          entry("./run-cluster.sh", PASTED));

  /** For arguments that the console's command does not take. */
  private static final Map<String, String> OTHER_USES =
      Map.of(
          "get",
          KEYS,
          "snapshot save",
          "'backup FILE' copies the store to a file",
          "snapshot restore",
          "'restore FILE' makes data directories from a backup",
          "elect",
          "applications elect a leader with 'synod lock KEY OWNER px MS wait'");

  /** The options of etcdctl that have one replacement, whatever their command is. */
  private static final Map<String, String> OPTIONS =
      Map.of(
          "--prev-kv",
          "'getdel KEY' and 'set KEY VALUE get' return the previous value",
          "--rev",
          "the store keeps only the newest value, and 'version KEY' shows its version",
          "--limit",
          "'keys PREFIX COUNT' lists the first keys, and 'mget KEY...' reads them",
          "--print-value-only",
          "'get KEY' prints only the value",
          "--write-out",
          JSON,
          "--json",
          JSON,
          "-w",
          JSON);

  /** For its other options, such as {@code --prefix}. */
  private static final Map<String, String> WITH_OPTION =
      Map.of(
          "get",
          KEYS,
          "delete",
          DELETE,
          "del",
          DELETE,
          "unlink",
          DELETE,
          "put",
          "'set KEY VALUE' has options: see 'help set'",
          "watch",
          "'synod watch [prefix] KEY' follows changes");

  private Hints() {}

  /** What replaces the command of another tool; empty for any other line. */
  static Optional<String> onForeign(Words line) {
    if (line.name().matches("[0-9]+")) {
      return Optional.of("redis-cli can repeat a command, and 'load' sends many");
    } else if (line.name().startsWith("@")) {
      return Optional.of("'acl cat CATEGORY' lists the commands of a category, and 'redis' all");
    }
    return lookUp(FOREIGN, line)
        .or(
            () ->
                line.is("exec", "environment") || line.isIn(CommandTable.SHARED)
                    ? Optional.empty()
                    : onLauncher(line));
  }

  /** Fails for a line that the store would refuse, or whose option it would take for a key. */
  static void refuseIfForeign(Words line) throws ConsoleCommand.Failed {
    Optional<String> foreign = onForeign(line);
    if (foreign.isPresent()) {
      String name = FOREIGN.containsKey(line.subcommand()) ? line.subcommand() : line.name();
      throw new ConsoleCommand.Failed("there is no command '" + name + "'; " + foreign.get());
    }
    Optional<String> option = onOption(line);
    if (option.isPresent() && !line.isIn(CommandTable.SHARED)) {
      throw new ConsoleCommand.Failed(
          "'"
              + line.name()
              + "' has no options; "
              + option.get()
              + ". 'redis "
              + line.name()
              + " ...' takes each word as a key");
    }
  }

  /** For a line that does not fit the syntax of the console's command. */
  static Optional<String> onWrongArguments(Words line) {
    Optional<String> hint = onOption(line).or(() -> lookUp(OTHER_USES, line));
    if (hint.isEmpty() && line.isIn(CommandTable.SHARED)) {
      return Optional.of(onShared(line));
    }
    return line.is("restart", "start") || line.all().equals(List.of("version"))
        ? onLauncher(line)
        : hint;
  }

  private static String onShared(Words line) {
    return "'redis " + line.name() + " ...' is the store's command of this name";
  }

  private static Optional<String> onOption(Words line) {
    boolean hasOption = line.arguments().stream().anyMatch(word -> word.startsWith("--"));
    if (!WITH_OPTION.containsKey(line.name())) {
      return Optional.empty();
    }
    return line.arguments().stream()
        .flatMap(word -> Stream.ofNullable(OPTIONS.get(word.split("=", 2)[0])))
        .findFirst()
        .or(() -> hasOption ? lookUp(WITH_OPTION, line) : Optional.empty());
  }

  /** The advice keeps the arguments: without them, {@code stop 4} would stop all replicas. */
  private static Optional<String> onLauncher(Words line) {
    String arguments =
        line.arguments().stream()
            .map(word -> " " + UserText.quoteForShell(RawText.decode(word)))
            .collect(Collectors.joining());
    return line.isIn(HelpTable.topics())
        ? Optional.of("the launcher has it: type " + inShell(line.name() + arguments))
        : Optional.empty();
  }

  private static Optional<String> lookUp(Map<String, String> hints, Words line) {
    return Optional.ofNullable(hints.get(line.subcommand()))
        .or(() -> Optional.ofNullable(hints.get(line.name())));
  }

  private static String inShell(String command) {
    return "'" + Launcher.asTyped() + " " + command + "' in a shell";
  }
}
