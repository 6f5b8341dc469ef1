package synod.client;

/**
 * A command or a script has run, and its reply is an error. A script keeps the changes that it made
 * before the error.
 */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final ErrorCode code;

  CommandException(String error) {
    super(error);
    this.code = ErrorCode.of(error);
  }

  /** The first word of the error; {@link ErrorCode#OTHER} for a script's own code. */
  public ErrorCode code() {
    return code;
  }
}
