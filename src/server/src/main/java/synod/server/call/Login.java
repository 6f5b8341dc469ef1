package synod.server.call;

/**
 * How a client has got its user. A log-in is provisional until the replica knows all changes of
 * users that preceded it. Times are those of the clock of the loop.
 */
public final class Login {
  private long beganAt;
  private boolean isAnonymous = true;
  private boolean isConfirmed;

  /** {@code anonymous}: the client is the user default because that needs no password. */
  public void begin(long at, boolean anonymous) {
    beganAt = at;
    isAnonymous = anonymous;
    isConfirmed = false;
  }

  /** The server knows each change that was acknowledged before this time. */
  public void confirmUpTo(long time) {
    isConfirmed |= time - beganAt >= 0;
  }

  public boolean isAnonymous() {
    return isAnonymous;
  }

  public boolean isConfirmed() {
    return isConfirmed;
  }
}
