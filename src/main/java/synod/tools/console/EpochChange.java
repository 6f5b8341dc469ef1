package synod.tools.console;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a replica for other members, quorums or another level of the log.
 *
 * <p>The replica refuses after a second and a half if a member that it needs is silent. One that
 * has just been started is silent for longer, so the request is repeated. That refusal comes before
 * anything is proposed: no change is made twice.
 */
final class EpochChange {
  /** About half a minute. */
  static final int ATTEMPTS = 20;

  private static final Pattern SILENT = Pattern.compile("ERR (replica \\d+) does not answer:");

  private EpochChange() {}

  /** Returns when the change is in force. */
  static void make(ClusterClient client, Address replica, Screen screen, String... request)
      throws Command.Failed {
    for (int attempt = 1; ; attempt++) {
      try {
        client.callWithoutTimeout(replica, request);
        return;
      } catch (Command.Failed e) {
        Matcher silent = SILENT.matcher(String.valueOf(e.getMessage()));
        if (!silent.lookingAt() || attempt == ATTEMPTS) {
          throw e;
        }
        if (attempt == 1) {
          screen.print(silent.group(1) + " does not answer yet: waiting for up to 30 s");
        }
      }
    }
  }
}
