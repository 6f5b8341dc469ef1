package synod.client;

/**
 * Thrown when a thread uses a {@link FencedLock} that it has lost. Another owner may have held the
 * lock in the meantime.
 */
public final class LockLostException extends IllegalMonitorStateException {
  private static final long serialVersionUID = 1;

  LockLostException(String name, long token) {
    super("the lock " + name + " with the token " + token + " was lost while this thread held it");
  }
}
