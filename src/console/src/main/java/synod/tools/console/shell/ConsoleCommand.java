package synod.tools.console.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import synod.client.ErrorCode;

/**
 * A command of the console.
 *
 * @param parameters their names; optional ones are in brackets, such as {@code [COUNT]}, and the
 *     last one may stand for several arguments, such as {@code COMMAND...} or {@code [COMMAND...]}
 */
public record ConsoleCommand(String name, List<String> parameters, String summary, Action action) {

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

  public String usage() {
    return (name + " " + String.join(" ", parameters)).strip();
  }

  public void run(List<String> arguments) throws Failed {
    long required = parameters.stream().filter(parameter -> !parameter.startsWith("[")).count();
    boolean takesMore = usage().matches(".*[.]{3}]?");
    if (arguments.size() > parameters.size() && !takesMore && !parameters.isEmpty()) {
      throw new Failed(
          "usage: " + usage() + "; an argument with blanks needs quotes, such as 'two words'");
    }
    if (arguments.size() < required || (arguments.size() > parameters.size() && !takesMore)) {
      throw new Failed("usage: " + usage());
    }
    action.run(arguments);
  }
}
