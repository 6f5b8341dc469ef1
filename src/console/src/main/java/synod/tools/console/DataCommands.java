package synod.tools.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.tools.console.backup.BackupCommand;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** The commands that read and write data: keys, sessions, and copies of the whole store. */
final class DataCommands {
  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;

  DataCommands(ClusterClient client, Screen screen, Launcher launcher) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
  }

  List<ConsoleCommand> all() {
    List<String> key = List.of("KEY");
    return List.of(
        new ConsoleCommand("put", List.of("KEY", "VALUE"), "store a value", this::put),
        new ConsoleCommand("get", key, "read a value", this::get),
        new ConsoleCommand("exists", key, "whether a key exists", this::exists),
        new ConsoleCommand("count", List.of(), "the number of keys", arguments -> count()),
        new ConsoleCommand(
            "select", List.of("DATABASE"), "work in that database; 0 at first", this::select),
        new ConsoleCommand(
            "incr", List.of("KEY", "[BY]"), "add to a number, 1 unless given", this::incr),
        new ConsoleCommand(
            "expire", List.of("KEY", "SECONDS"), "set the time to live", this::expire),
        new ConsoleCommand("ttl", key, "the time to live of a key", this::ttl),
        new ConsoleCommand(
            "version", key, "the version of a key, for cas, and its value", this::version),
        new ConsoleCommand(
            "cas",
            List.of("KEY", "VERSION", "VALUE"),
            "store if the version matches; 0: no such key",
            this::cas),
        new ConsoleCommand(
            "session",
            List.of("open | resume|close ID"),
            "open, resume or close a session",
            this::session),
        new ConsoleCommand(
            "do",
            List.of("SESSION", "N", "COMMAND", "[VALUE...]"),
            "apply a command once, however often it is sent",
            this::doOnce),
        new ConsoleCommand(
            "outcome",
            List.of("SESSION", "N"),
            "whether it was applied; if not, it never will be",
            this::outcome),
        new ConsoleCommand(
            "snapshot", List.of(), "make a replica take a snapshot now", w -> snapshot()),
        new ConsoleCommand(
            "backup",
            List.of("FILE"),
            "copy the whole store to a file; -: to stdout",
            this::backup),
        ConsoleCommand.ofLauncher(
            "restore", "make data directories from a backup; stop all first", this::restore));
  }

  // ---------------------------------------------------------------- keys

  private void put(List<String> arguments) throws ConsoleCommand.Failed {
    client.callOnce("SET", arguments.get(0), arguments.get(1));
    screen.print("ok");
  }

  private void get(List<String> arguments) throws ConsoleCommand.Failed {
    print("value", client.callRepeatable("GET", arguments.get(0)));
  }

  private void exists(List<String> arguments) throws ConsoleCommand.Failed {
    boolean exists = client.callRepeatable("EXISTS", arguments.get(0)).number() == 1;
    screen.print("exists", exists, exists ? "yes" : "no");
  }

  private void count() throws ConsoleCommand.Failed {
    print("keys", client.callRepeatable("DBSIZE"));
  }

  private void select(List<String> arguments) throws ConsoleCommand.Failed {
    String number = arguments.get(0);
    if (!number.matches("[0-9]{1,9}")) {
      throw new ConsoleCommand.Failed(
          "'" + RawText.decode(number) + "' is no number of a database");
    }
    client.selectDatabase(Integer.parseInt(number));
    screen.print("ok: commands use database " + client.database());
  }

  private void incr(List<String> arguments) throws ConsoleCommand.Failed {
    String by = arguments.size() > 1 ? arguments.get(1) : "1";
    print("value", client.callOnce("INCRBY", arguments.get(0), by));
  }

  private void expire(List<String> arguments) throws ConsoleCommand.Failed {
    boolean exists = client.callOnce("EXPIRE", arguments.get(0), arguments.get(1)).number() == 1;
    screen.print(exists ? "ok" : "(none)");
  }

  private void ttl(List<String> arguments) throws ConsoleCommand.Failed {
    RespReply reply = client.callRepeatable("PTTL", arguments.get(0));
    long left = reply instanceof RespReply.Whole ms ? ms.number() : -2;
    String line = left == -2 ? "(none)" : left == -1 ? "it does not expire" : left + " ms";
    screen.print("ttl_ms", left >= 0 ? left : Optional.empty(), line);
  }

  private void version(List<String> arguments) throws ConsoleCommand.Failed {
    print("version", client.callRepeatable("SYNOD", "VERSION", arguments.get(0)));
  }

  private void cas(List<String> arguments) throws ConsoleCommand.Failed {
    RespReply reply =
        client.callOnce("SYNOD", "CAS", arguments.get(0), arguments.get(1), arguments.get(2));
    if (!(reply instanceof RespReply.Whole version)) {
      throw new ConsoleCommand.Failed(
          "not stored, another version is there: " + reply.display(screen::display));
    }
    screen.print("version", version.number(), "ok, version " + version.number());
  }

  private void print(String name, RespReply reply) {
    screen.print(name, reply.jsonValue(), reply.display(screen::display));
  }

  // ---------------------------------------------------------------- sessions

  private void session(List<String> arguments) throws ConsoleCommand.Failed {
    RespReply reply = client.callOnce(request(List.of("SESSION"), arguments));
    String number = reply instanceof RespReply.Whole whole ? String.valueOf(whole.number()) : "";
    switch (arguments.get(0).toLowerCase(Locale.ROOT)) {
      case "open" ->
          screen.print(
              "session",
              reply.jsonValue(),
              "session " + number + " is open; 'do " + number + " 1 ...' is next");
      case "resume" ->
          screen.print(
              "next", reply.jsonValue(), "the session is open; the next number is " + number);
      default -> screen.print("closed");
    }
  }

  private void doOnce(List<String> arguments) throws ConsoleCommand.Failed {
    List<String> command = arguments.subList(2, arguments.size());
    // The session makes a repeated command harmless.
    RespReply reply =
        client.callRepeatable(
            request(List.of("DO", arguments.get(0), arguments.get(1)), withRedisName(command)));
    print("answer", reply);
  }

  private static List<String> withRedisName(List<String> command) {
    List<String> arguments = new ArrayList<>(command);
    arguments.set(
        0,
        switch (arguments.get(0).toLowerCase(Locale.ROOT)) {
          case "put" -> "SET";
          case "delete" -> "DEL";
          default -> arguments.get(0);
        });
    return arguments;
  }

  private void outcome(List<String> arguments) throws ConsoleCommand.Failed {
    RespReply reply = client.callRepeatable(request(List.of("OUTCOME"), arguments));
    List<RespReply> items = reply instanceof RespReply.Items array ? array.items() : List.of(reply);
    if (screen.isJson()) {
      screen.print("outcome", items.get(0).jsonValue(), "");
      items.stream().skip(1).forEach(answer -> screen.print("answer", answer.jsonValue(), ""));
      return;
    }
    switch (items.get(0).text()) {
      case "done" ->
          screen.print(
              items.size() > 1
                  ? "done: " + items.get(1).display(screen::display)
                  : "done; its answer is no longer stored");
      case "not-done" -> screen.print("not done, and it never will be");
      default -> screen.print("no longer known: the session has ended, or the number is too old");
    }
  }

  private static String[] request(List<String> first, List<String> then) {
    List<String> all = new ArrayList<>(List.of("SYNOD"));
    all.addAll(first);
    all.addAll(then);
    return all.toArray(String[]::new);
  }

  // ---------------------------------------------------------------- copies of the store

  private void snapshot() throws ConsoleCommand.Failed {
    Address replica = client.firstReachable();
    RespReply reply = client.callWithoutTimeout(replica, "SYNOD", "SNAPSHOT");
    if (!(reply instanceof RespReply.Whole slot)) {
      throw new ConsoleCommand.Failed("unexpected answer of " + replica + ": " + reply.text());
    }
    screen.print("ok: replica " + replica.id() + " has a snapshot of slot " + slot.number());
  }

  private void backup(List<String> arguments) throws ConsoleCommand.Failed {
    new BackupCommand(client, screen).run(arguments.get(0));
  }

  private void restore(List<String> arguments) throws ConsoleCommand.Failed {
    List<String> command = new ArrayList<>(List.of("restore"));
    command.add(RawText.absolutePath(arguments.get(0)).toString());
    command.addAll(arguments.subList(1, arguments.size()));
    launcher.run(command);
  }
}
