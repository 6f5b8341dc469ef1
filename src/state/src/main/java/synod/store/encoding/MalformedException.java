package synod.store.encoding;

/** Reports that bytes cannot be decoded, because they are damaged or of another format. */
public final class MalformedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MalformedException(String message) {
    super(message);
  }
}
