package synod.tools.console.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import synod.client.ErrorCode;

/**
 * A command of the console.
 *
 * @param parameters the parts of its synopsis, in the notation of {@link Syntax}
 */
public record ConsoleCommand(String name, List<String> parameters, String summary, Action action) {
  /** A longer usage would not fit into the list of commands. */
  private static final int MAX_USAGE = 76;

  /** A command that the launcher has too. {@link HelpTable} declares the parameters of both. */
  public static ConsoleCommand ofLauncher(String name, String summary, Action action) {
    return new ConsoleCommand(name, List.of(HelpTable.parameters(name)), summary, action);
  }

  /** Executes a command with the arguments after its name. */
  public interface Action {
    void run(List<String> arguments) throws Failed;
  }

  /** Waits until a long command is done, or until the user ends it. */
  public interface Waiter {
    void await(CountDownLatch done) throws InterruptedException;
  }

  /** Reports that a command failed. The message has the reason and, if possible, a remedy. */
  public static final class Failed extends Exception {
    private static final long serialVersionUID = 1;

    private final @Nullable ErrorCode code;
    private final boolean isBesideData;

    public Failed(String message) {
      this(message, null, false);
    }

    /** A server has refused a request with this code. */
    public Failed(String message, ErrorCode code) {
      this(message, code, false);
    }

    private Failed(String message, @Nullable ErrorCode code, boolean isBesideData) {
      super(message);
      this.code = code;
      this.isBesideData = isBesideData;
    }

    /** The same for a command whose standard output is data, which the message is no part of. */
    public Failed besideData() {
      return new Failed(getMessage(), code, true);
    }

    /** The code of the server's refusal; empty if the failure has another cause. */
    public Optional<ErrorCode> code() {
      return Optional.ofNullable(code);
    }

    public boolean isBesideData() {
      return isBesideData;
    }

    @Override
    public String getMessage() {
      return String.valueOf(super.getMessage());
    }
  }

  /** The name and the parameters. Many options are abbreviated; {@link #help} has them all. */
  public String usage() {
    String full = fullUsage();
    return full.length() <= MAX_USAGE ? full : abbreviate(full);
  }

  private static String abbreviate(String usage) {
    String shorter = usage.replaceAll(" \\[--[^\\[\\]]*]| \\| --.*", "");
    return shorter.equals(usage) ? usage + " [OPTION...]" : abbreviate(shorter);
  }

  /** The name and all parameters. */
  public String fullUsage() {
    return (name + " " + String.join(" ", parameters)).strip();
  }

  public Syntax syntax() {
    return new Syntax(fullUsage(), String.join(" ", parameters));
  }

  /** The lines that {@code help NAME} and {@code NAME --help} print. */
  public List<String> help() {
    return List.of(fullUsage() + ": " + summary);
  }

  public boolean asksForHelp(List<String> arguments) {
    return syntax().asksForHelp(arguments);
  }

  public boolean accepts(List<String> arguments) {
    return syntax().accepts(arguments);
  }

  /** See {@link Syntax#next}. */
  public List<String> next(List<String> arguments) {
    return syntax().next(arguments);
  }

  /** Parses arguments as {@link RawText} has them. */
  public Options parse(List<String> arguments) throws Failed {
    try {
      return syntax().parse(arguments);
    } catch (Options.WrongUse e) {
      throw new Failed(RawText.decode(e.getMessage()));
    }
  }

  /** Runs the action only if all arguments fit the parameters. */
  public void run(List<String> arguments) throws Failed {
    parse(arguments);
    action.run(arguments);
  }
}
