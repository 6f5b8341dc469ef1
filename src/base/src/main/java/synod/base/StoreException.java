package synod.base;

/**
 * The disk of a journal or a state machine has failed. After a failed write or sync its content is
 * unknown, so there is no retry and no restart of a role: the process ends.
 */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StoreException(String message) {
    super(message);
  }

  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
