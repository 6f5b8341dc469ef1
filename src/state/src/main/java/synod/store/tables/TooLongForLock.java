package synod.store.tables;

/** Ends a read that would keep the tables from the next slot for too long. */
public final class TooLongForLock extends RuntimeException {
  private static final long serialVersionUID = 1;

  public TooLongForLock() {
    super("the read needs a frozen state", null, false, false);
  }
}
