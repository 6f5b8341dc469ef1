package synod.system;

/** The system that this JVM runs on. Other packages ask for a feature, and not for a name. */
public final class OperatingSystem {
  static final boolean IS_LINUX = name().equals("Linux");
  static final boolean IS_WINDOWS = name().startsWith("Windows");

  private OperatingSystem() {}

  /** The name for a person. */
  public static String name() {
    return System.getProperty("os.name", "");
  }

  public static boolean hasEpoll() {
    return IS_LINUX;
  }

  /** Whether there is a POSIX shell, so that a script can be started like a program. */
  public static boolean hasShell() {
    return !IS_WINDOWS;
  }

  /** The name of the program that starts Maven. */
  public static String maven() {
    return IS_WINDOWS ? "mvn.cmd" : "mvn";
  }
}
