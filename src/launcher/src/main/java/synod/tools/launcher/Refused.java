package synod.tools.launcher;

/** A command that cannot be done. The message goes to the user. */
final class Refused extends Exception {
  static final int FAILED = 1;
  static final int WRONG_USE = 2;
  static final int CANNOT_RESTORE = 3;

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  Refused(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }
}
