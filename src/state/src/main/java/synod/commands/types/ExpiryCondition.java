package synod.commands.types;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Expiry;
import synod.commands.Lifetime;

/** The condition of {@code EXPIRE} and {@code HEXPIRE}. No expiry counts as the latest of all. */
public enum ExpiryCondition {
  ALWAYS,
  HAS_NO_EXPIRY,
  HAS_EXPIRY,
  LATER,
  EARLIER,
  HAS_EXPIRY_AND_EARLIER;

  /** Reads the options NX, XX, GT and LT. */
  public static ExpiryCondition of(List<Bytes> options) {
    if (options.isEmpty()) {
      return ALWAYS;
    }
    Set<String> given = new TreeSet<>();
    options.forEach(option -> given.add(option.utf8().toUpperCase(Locale.ROOT)));
    return switch (String.join(" ", given)) {
      case "NX" -> HAS_NO_EXPIRY;
      case "XX" -> HAS_EXPIRY;
      case "GT", "GT XX" -> LATER;
      case "LT" -> EARLIER;
      case "LT XX" -> HAS_EXPIRY_AND_EARLIER;
      default -> throw invalid(options, given);
    };
  }

  private static CommandError invalid(List<Bytes> options, Set<String> given) {
    for (Bytes option : options) {
      String text = Arguments.quoted(option);
      if (!List.of("NX", "XX", "GT", "LT").contains(text.toUpperCase(Locale.ROOT))) {
        return CommandError.of("Unsupported option " + text);
      }
    }
    return CommandError.of(
        given.contains("NX")
            ? "NX and XX, GT or LT options at the same time are not compatible"
            : "GT and LT options at the same time are not compatible");
  }

  /**
   * Whether {@code next}, which comes from this lifetime, may replace the current expiry. An
   * absolute time is compared with the one that clients read. A duration is compared with the time
   * that is left, so that no step of the wall clocks lets {@code GT} shorten a life.
   */
  public boolean holds(Expiry current, Expiry next, Lifetime lifetime) {
    boolean expires = !current.isNever();
    int order =
        lifetime instanceof Lifetime.Until && current.hasTimeOfDay()
            ? Long.compare(next.timeOfDay(), current.timeOfDay())
            : Long.compare(next.at(), current.at());
    return switch (this) {
      case ALWAYS -> true;
      case HAS_NO_EXPIRY -> !expires;
      case HAS_EXPIRY -> expires;
      case LATER -> order > 0;
      case EARLIER -> order < 0;
      case HAS_EXPIRY_AND_EARLIER -> expires && order < 0;
    };
  }
}
