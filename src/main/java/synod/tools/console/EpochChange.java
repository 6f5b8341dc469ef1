package synod.tools.console;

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

  /** The code of that refusal. */
  private static final String SILENT = "TRYAGAIN ";

  private EpochChange() {}

  /** Returns when the change is in force. */
  static void make(ClusterClient client, Address replica, Screen screen, String... request)
      throws Command.Failed {
    for (int attempt = 1; ; attempt++) {
      try {
        client.callWithoutTimeout(replica, request);
        return;
      } catch (Command.Failed e) {
        if (!e.getMessage().startsWith(SILENT) || attempt == ATTEMPTS) {
          throw e;
        }
        if (attempt == 1) {
          screen.print("trying for up to 30 s: " + e.getMessage().substring(SILENT.length()));
        }
      }
    }
  }
}
