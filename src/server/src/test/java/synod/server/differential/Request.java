package synod.server.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A request that both servers get.
 *
 * @param command its arguments, with one char for each byte
 * @param script runs the command; empty if the client sends it itself
 */
record Request(Sender sender, List<String> command, String script) {
  /** The connection that sends a request. */
  enum Sender {
    MAIN,
    OTHER,
    /** It is closed after the step. */
    FRESH
  }

  static Request of(String... command) {
    return new Request(Sender.MAIN, List.of(command), "");
  }

  Request with(List<String> other) {
    return new Request(sender, other, script);
  }

  Request inScript(String text) {
    return new Request(sender, command, text);
  }

  Request asDryRunOf(String user) {
    List<String> dryRun = new ArrayList<>(List.of("acl", "dryrun", user));
    dryRun.addAll(command);
    return with(dryRun);
  }

  String name() {
    return command.get(0).toLowerCase(Locale.ROOT);
  }

  /** The arguments on the wire. */
  List<String> arguments() {
    List<String> all = new ArrayList<>(script.isEmpty() ? List.of() : List.of("eval", script, "0"));
    all.addAll(command);
    return all;
  }

  /**
   * A pattern is the name of a command, and further arguments that it has in this order. Between
   * two stars stands a part of an argument.
   */
  boolean matches(String pattern) {
    if (!pattern.regionMatches(true, 0, command.get(0), 0, command.get(0).length())) {
      return false;
    }
    String[] wanted = pattern.split(" ", -1);
    int found = 1;
    for (String argument : command.subList(1, command.size())) {
      found += found < wanted.length && isLike(argument, wanted[found]) ? 1 : 0;
    }
    return wanted[0].equalsIgnoreCase(name()) && found == wanted.length;
  }

  private static boolean isLike(String argument, String word) {
    return word.length() > 2 && word.startsWith("*") && word.endsWith("*")
        ? argument.contains(word.substring(1, word.length() - 1))
        : word.equalsIgnoreCase(argument);
  }

  /** As {@code valkey-cli} reads it. */
  static String quoted(String argument) {
    if (argument.matches("[!#-&(-\\[\\]-~]+")) {
      return argument;
    }
    return argument
        .chars()
        .mapToObj(each ->
            each < ' ' || each > '~' || each == '"' || each == '\\'
                ? String.format(Locale.ROOT, "\\x%02x", each)
                : Character.toString(each))
        .collect(Collectors.joining("", "\"", "\""));
  }

  @Override
  public String toString() {
    String text = arguments().stream().map(Request::quoted).collect(Collectors.joining(" "));
    return sender == Sender.MAIN ? text : sender.name().toLowerCase(Locale.ROOT) + ": " + text;
  }
}
