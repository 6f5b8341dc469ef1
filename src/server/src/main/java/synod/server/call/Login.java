package synod.server.call;

/**
 * The login state of a client. A log-in is provisional until the replica knows all changes of users
 * that preceded it. Times are those of the clock of the loop.
 */
public final class Login {
  private long beganAt;
  private boolean isAnonymous = true;
  private boolean isConfirmed;

  /** {@code anonymous}: the client is logged in as {@code default}, which needs no password. */
  public void begin(long at, boolean anonymous) {
    beganAt = at;
    isAnonymous = anonymous;
    isConfirmed = false;
  }

  /** Records that the replica has applied all user changes acknowledged before this time. */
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
