package synod.tools.console.remote;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;
import synod.client.Access;
import synod.client.ErrorCode;
import synod.tools.console.shell.ConsoleCommand;

/** Words the errors of a replica and of its connection, with their cause or their remedy. */
public final class Advice {
  private static final String HOW =
      "SYNOD_USER and SYNOD_PASSWORD give the login, and SYNOD_TLS the directory with certificates";

  private Advice() {}

  /** Why a replica has not let the console in; empty if the connection has failed otherwise. */
  static Optional<String> onRefusal(IOException e) {
    return e instanceof Access.RefusedException || e instanceof SSLException
        ? Optional.of(cannotLogIn(String.valueOf(e.getMessage())))
        : Optional.empty();
  }

  /** Why a replica does not even tell its status. */
  static String onRefusal(RespReply.Failure failure) {
    if (failure.message().startsWith("ERR unknown command")) {
      return "another program than Synod, perhaps a Redis, answers at the client port. End that"
          + " program, or correct the address";
    }
    return switch (failure.code()) {
      case NOAUTH -> on(failure);
      case NOPERM -> failure.message() + ". SYNOD_USER and SYNOD_PASSWORD name another user";
      default -> cannotLogIn(failure.message());
    };
  }

  private static String cannotLogIn(String cause) {
    return "the console cannot log in: " + cause.replaceFirst("[.]$", "") + ". " + HOW;
  }

  /** The message of an error, for a user of the console. */
  public static String on(RespReply.Failure failure) {
    if (failure.is(ErrorCode.UNKNOWN)) {
      return FieldLine.parse(failure.detail(), "session", "number")
          .map(Advice::onUnknown)
          .orElse(failure.message());
    }
    return failure.is(ErrorCode.NOAUTH)
        ? failure.message()
            + " Set SYNOD_PASSWORD, and SYNOD_USER unless the user is default; until then the console cannot log in"
        : failure.message();
  }

  /** Why a connection has failed. */
  public static String on(IOException e) {
    if (e instanceof UnknownHostException) {
      return "its host does not resolve";
    }
    return e instanceof SocketTimeoutException
        ? "timed out"
        : onRefusal(e).orElse(String.valueOf(e.getMessage()));
  }

  private static String onUnknown(FieldLine unknown) {
    return String.format(
        Locale.ROOT,
        "the outcome is unknown: %s; 'outcome %s %s' settles it",
        unknown.rest(),
        unknown.field("session"),
        unknown.field("number"));
  }

  /** The failure of a {@code SELECT} at a replica. */
  public static ConsoleCommand.Failed onSelect(ConsoleCommand.Failed failure) {
    return failure.code().equals(Optional.of(ErrorCode.ERR))
        ? new ConsoleCommand.Failed(
            failure.getMessage()
                + " (clients.databases sets the number of databases, 16 by default)",
            ErrorCode.ERR)
        : failure;
  }

  /** The failure of a connection before a command was written to it. */
  public static ConsoleCommand.Failed notSent(IOException cause) {
    return new ConsoleCommand.Failed("the command was not sent: " + on(cause));
  }
}
