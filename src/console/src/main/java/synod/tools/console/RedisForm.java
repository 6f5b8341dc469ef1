package synod.tools.console;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.tools.console.shell.Syntax;
import synod.tools.console.store.Words;

/**
 * A form that Redis has for a command, and that the console's command of the same name lacks. Such
 * a line goes to the store.
 */
enum RedisForm {
  EXISTS("exists", "KEY KEY...", "how many of these keys exist"),
  EXPIRE("expire", "KEY SECONDS nx|xx|gt|lt...", "only if it has none, has one, grows, shrinks"),
  CONFIG("config", "resetstat|rewrite|help", "the store's subcommands, at one replica"),
  RESTORE("restore", "KEY TTL VALUE [OPTION...]", "make a key from the output of 'dump'");

  private final String command;
  private final String parameters;
  private final String summary;

  RedisForm(String command, String parameters, String summary) {
    this.command = command;
    this.parameters = parameters;
    this.summary = summary;
  }

  /** The form for the command that a line names, whatever its arguments are. */
  static Optional<RedisForm> of(Words line) {
    return Stream.of(values()).filter(form -> line.is(form.command)).findFirst();
  }

  boolean fits(Words line) {
    if (this == RESTORE) {
      // A payload has its version in two bytes, of which one is zero. No file name has that.
      return (line.keyword(2) + line.keyword(3)).indexOf(0) >= 0;
    }
    // "exists k --help" and "exists k --prefix" do not name two keys.
    return syntax().accepts(line.arguments())
        && line.all().stream()
            .skip(2)
            .noneMatch(word -> word.startsWith("--") || word.equals("-h"));
  }

  /** The keywords that may follow these arguments. */
  List<String> next(List<String> arguments) {
    return syntax().next(arguments);
  }

  String help() {
    return command + " " + parameters + ": " + summary;
  }

  private Syntax syntax() {
    return new Syntax(command + " " + parameters, parameters);
  }
}
