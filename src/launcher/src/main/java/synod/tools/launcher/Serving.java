package synod.tools.launcher;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.client.ErrorCode;
import synod.tools.offline.Ports;

/**
 * Asks replicas whether the store serves through them. The questions need neither TLS nor a
 * password on this machine.
 */
final class Serving {
  private static final String YES = "+OK";
  private static final String QUESTION = "SYNOD READY WHY";

  /** What a replica says about itself. */
  enum Answer {
    NONE,
    SERVES,
    LEARNS,
    DIVERGED
  }

  private Serving() {}

  static boolean serves(String host, int port) {
    return ask(host, port) == Answer.SERVES;
  }

  static Answer ask(String host, int port) {
    try {
      String line = Ports.line(host, port, QUESTION);
      if (line.equals(YES)) {
        return Answer.SERVES;
      }
      return switch (ErrorCode.of(line.substring(1))) {
        case NOTMEMBER -> Answer.LEARNS;
        case DIVERGED -> Answer.DIVERGED;
        default -> Answer.NONE;
      };
    } catch (IOException e) {
      return Answer.NONE;
    }
  }

  /** Why a replica does not serve, in its own words. Empty if it serves, or does not answer. */
  static Optional<String> refusal(String host, int port) {
    try {
      String line = Ports.line(host, port, QUESTION);
      return line.startsWith("-") ? Optional.of(line.substring(1)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** In seconds with one decimal. */
  static String since(long began) {
    long milliseconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    return String.format(Locale.ROOT, "%.1f s", milliseconds / 1000.0);
  }
}
