package synod.replica.hosting;

/** The reason for a crash that a person or a test has asked for. */
public final class CrashedOnPurpose extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CrashedOnPurpose(String why) {
    super(why, null, false, false);
  }
}
