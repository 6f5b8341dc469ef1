package synod.acl;

import java.util.Locale;

/**
 * The reason why a user may not run a command.
 *
 * @param object the command, the key, the channel or the database
 */
public record Denial(Reason reason, String user, String object) {
  /** The error for a request that has begun, and whose user is gone or off. */
  public static final String NO_USER = "NOPERM the user of this connection was deleted or disabled";

  /** The error for a client that has to log in. */
  public static final String NO_LOGIN = "NOAUTH Authentication required.";

  /** As {@code ACL LOG} names it, in the order of the checks. */
  public enum Reason {
    DATABASE,
    COMMAND,
    KEY,
    CHANNEL;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The text for the client, which does not repeat the key. */
  public String text() {
    return switch (reason) {
      case DATABASE -> "No permissions to access database";
      case COMMAND -> details();
      case KEY -> "No permissions to access a key";
      case CHANNEL -> "No permissions to access a channel";
    };
  }

  /** The error for a single command. */
  public String error() {
    return "NOPERM " + text();
  }

  /** The text for a command that was allowed when it was queued. */
  public String textInTransaction() {
    return "ACLs rules changed between the moment the transaction was accumulated and the EXEC call."
        + " This command is no longer allowed for the following reason: no permission"
        + switch (reason) {
          case DATABASE -> "";
          case COMMAND -> " to execute the command or subcommand";
          case KEY -> " to touch the specified keys";
          case CHANNEL -> " to access one of the channels used as arguments";
        };
  }

  /** The text of {@code ACL DRYRUN}. */
  public String details() {
    return "User "
        + user
        + switch (reason) {
          case DATABASE -> " has no permissions to access database " + object;
          case COMMAND -> " has no permissions to run the '" + object + "' command";
          case KEY -> " has no permissions to access the '" + object + "' key";
          case CHANNEL -> " has no permissions to access the '" + object + "' channel";
        };
  }
}
