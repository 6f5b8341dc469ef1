package synod.tools.console.shell;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.UserText;
import synod.tools.console.shell.Options.WrongUse;

/**
 * Reads times as people type them, and shows them in a form that it reads.
 *
 * @param zone of the times that are shown, and of typed times that name none
 */
public record Times(ZoneId zone) {
  private static final String ZONE =
      "(?:UTC|GMT)?[+-]\\d\\d(?::?\\d\\d)?|Z|UTC|GMT|[A-Z]+(?:/[\\w+-]+)+";

  /** ISO 8601, with or without separators. A blank may stand for the T, and before the zone. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?<year>\\d{4})-?(?<month>\\d\\d)-?(?<day>\\d\\d)(?:T|\\s+)"
              + "(?<hour>\\d\\d|\\d(?=:)):?(?<minute>\\d\\d)"
              + "(?::?(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
              + "\\s*(?<zone>"
              + ZONE
              + ")?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern LATER_PART =
      Pattern.compile("\\d\\d?:\\d\\d.*|Z|UTC|GMT|[+-]\\d\\d:?\\d\\d");

  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

  /**
   * A time that was typed.
   *
   * @param assumed the zone in which it was read, if it has named none
   */
  public record Typed(Instant instant, Optional<ZoneId> assumed) {}

  /** In the zone of this machine, like the log of a replica. */
  public static Times ofMachine() {
    return new Times(ZoneId.systemDefault());
  }

  /** Whether an argument looks like the hour or the zone of a time, and like no other argument. */
  static boolean continuesWith(String argument) {
    return LATER_PART.matcher(argument).matches();
  }

  public String show(Instant time) {
    return SHOWN.format(time.atZone(zone));
  }

  /** Tells which zone was assumed for a time; empty if it has named one. */
  public Optional<String> assumption(Typed time) {
    return time.assumed()
        .map(assumed ->
            "the time names no zone, so it is read in that of this machine, "
                + assumed
                + ": "
                + show(time.instant()));
  }

  /** Reads a date and a time of day, to the minute at least. */
  public Typed parse(String text) throws WrongUse {
    Matcher parts = TIME.matcher(text.strip());
    if (!parts.matches()) {
      throw new WrongUse(
          UserText.show(text)
              + " is no date with a time: write '2026-03-01 14:05', 2026-03-01T14:05:30Z or"
              + " 2026-03-01T14:05:30+01:00");
    }
    try {
      Optional<ZoneId> named = Optional.ofNullable(parts.group("zone")).map(Times::zoneOf);
      Instant instant = in(named.orElse(zone), localTime(parts));
      return new Typed(instant, named.isPresent() ? Optional.empty() : Optional.of(zone));
    } catch (DateTimeException e) {
      throw new WrongUse(UserText.show(text) + " is no valid time: " + e.getMessage());
    }
  }

  private static ZoneId zoneOf(String name) {
    return ZoneId.of(name.contains("/") ? name : name.toUpperCase(Locale.ROOT));
  }

  private static LocalDateTime localTime(Matcher parts) {
    String fraction = Objects.requireNonNullElse(parts.group("fraction"), "");
    return LocalDateTime.of(
        number(parts, "year"),
        number(parts, "month"),
        number(parts, "day"),
        number(parts, "hour"),
        number(parts, "minute"),
        number(parts, "second"),
        Integer.parseInt(fraction + "0".repeat(9 - fraction.length())));
  }

  private static int number(Matcher parts, String name) {
    return Integer.parseInt(Objects.requireNonNullElse(parts.group(name), "0"));
  }

  /** A guess in the hour that a zone skips or repeats could restore the mistake as well. */
  private static Instant in(ZoneId zone, LocalDateTime time) throws WrongUse {
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
    if (offsets.isEmpty()) {
      throw new WrongUse("the clocks of " + zone + " skip " + time + ": name another time");
    }
    if (offsets.size() > 1) {
      throw new WrongUse(
          String.format(
              Locale.ROOT,
              "the clocks of %1$s show %2$s twice: write %2$s%3$s or %2$s%4$s",
              zone,
              time,
              offsets.get(0),
              offsets.get(1)));
    }
    return time.toInstant(offsets.get(0));
  }
}
