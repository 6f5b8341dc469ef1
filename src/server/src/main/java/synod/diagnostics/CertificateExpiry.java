package synod.diagnostics;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Announces the end of a replica's certificate. Open connections outlast it, so nothing else would
 * show it before the links break.
 */
public final class CertificateExpiry {
  private static final Duration NOTICE = Duration.ofDays(30);
  private static final Duration REPEAT = Duration.ofDays(1);

  private final Consumer<String> warn;
  private String told = "";
  private Instant toldAt = Instant.MIN;

  public CertificateExpiry(Consumer<String> warn) {
    this.warn = warn;
  }

  /** Empty if the end is not near. */
  public static String describe(Instant end, Instant now) {
    if (end.isAfter(now.plus(NOTICE))) {
      return "";
    }
    return "its certificate or that of its authority "
        + (end.isAfter(now)
            ? "expires on " + end
            : "has expired on " + end + ", so new connections fail")
        + ": renew it (docs/operate/security.md#certificates)";
  }

  /** Warns once a day, and at the expiry. */
  public void check(Instant end, Instant now) {
    String text = describe(end, now);
    if (!text.isEmpty() && (!text.equals(told) || now.isAfter(toldAt.plus(REPEAT)))) {
      told = text;
      toldAt = now;
      warn.accept(text);
    }
  }
}
