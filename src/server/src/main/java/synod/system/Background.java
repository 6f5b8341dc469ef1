package synod.system;

import java.util.List;
import java.util.stream.Stream;

/**
 * Wraps the command line of a program that runs in the background. The program keeps the process
 * id.
 */
public final class Background {
  /**
   * macOS has no program setsid, but it has Perl. The last resort ignores the terminal's signals,
   * and so also the SIGHUP of a reload.
   */
  private static final String DETACHED =
      """
      command -v setsid >/dev/null && exec setsid "$0" "$@"
      export PERL_BADLANG=0
      perl -MPOSIX -e1 2>/dev/null && exec perl -MPOSIX -e 'setsid; exec {$ARGV[0]} @ARGV' "$0" "$@"
      trap '' HUP INT QUIT TSTP; exec "$0" "$@"
      """;

  /**
   * The replicas go first, for processors and memory. Linux may schedule each session as a group,
   * and then ignores the priority of its processes. Without setsid the session is the user's.
   */
  private static final String LOW_PRIORITY =
      """
      {
        command -v setsid && echo 19 >/proc/self/autogroup
        echo 1000 >/proc/self/oom_score_adj
      } >/dev/null 2>&1
      exec nice -n 19 "$0" "$@"
      """;

  private Background() {}

  /**
   * Runs the program in a session of its own, so that it outlives the terminal and no key of the
   * terminal reaches it. On Windows, Java gives a child with redirected streams its own console.
   */
  public static List<String> detached(List<String> command) {
    return through(DETACHED, command);
  }

  /** Lowers the priority of a detached program, except on Windows. */
  public static List<String> withLowPriority(List<String> command) {
    return through(LOW_PRIORITY, command);
  }

  private static List<String> through(String script, List<String> command) {
    return OperatingSystem.hasShell()
        ? Stream.concat(Stream.of("sh", "-c", script), command.stream()).toList()
        : command;
  }
}
