package synod.tools.launcher;

import java.util.Properties;

/** The command line for {@code mvn -Dconsole=LINE}, where the launcher runs in Maven's JVM. */
final class MavenConsole {
  private MavenConsole() {}

  /**
   * Maven turns a property without a value into {@code true}, and replaces each {@code ${name}} in
   * a value. The JVM still has the arguments as they were typed, but joined by blanks. So they show
   * that the line was changed, but not where it ended.
   *
   * @throws Refused if Maven has changed the line
   */
  static String[] arguments(Properties system) throws Refused {
    String line = system.getProperty("console", "help");
    String typed = system.getProperty("sun.java.command", "") + " ";
    if (typed.matches("(?s).*console=.*\\$.*") && !typed.contains("console=" + line + " ")) {
      throw new Refused(
          Refused.WRONG_USE,
          "Maven has replaced a ${...} in -Dconsole, so nothing was done. Write \"\\x24{...}\" in"
              + " double quotes, or use: java -jar target/synod.jar exec LINE");
    }
    return line.equals("true") ? new String[] {"console"} : new String[] {"exec", line};
  }
}
