package synod.client;

/** The request had no effect, and never will. */
public final class NotDoneException extends SynodException {
  private static final long serialVersionUID = 1;

  private final ErrorCode code;

  NotDoneException(String message, ErrorCode code) {
    super(message);
    this.code = code;
  }

  /** The code of the store's refusal; {@link ErrorCode#OTHER} if the client itself gave up. */
  public ErrorCode code() {
    return code;
  }
}
