package synod.server.tracking;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.server.call.Call;

/**
 * The options of {@code CLIENT TRACKING ON}. The errors have the texts of Redis.
 *
 * @param redirect the id of the connection that gets the messages, or 0
 */
record TrackingOptions(Set<Flag> flags, long redirect, List<Bytes> prefixes) {
  /** In the order of {@code CLIENT TRACKINGINFO}. */
  enum Flag {
    BCAST,
    OPTIN,
    OPTOUT,
    NOLOOP
  }

  static TrackingOptions of(Call call) {
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    List<Bytes> prefixes = new ArrayList<>();
    long redirect = 0;
    for (int i = 3; i < call.size(); i++) {
      boolean hasValue = i + 1 < call.size();
      if (call.is(i, "PREFIX") && hasValue) {
        prefixes.add(call.argument(++i));
      } else if (call.is(i, "REDIRECT") && hasValue) {
        refuseIf(redirect != 0, "A client can only redirect to a single other client");
        redirect = call.integer(++i);
        if (redirect <= 0) {
          throw noSuchClient();
        }
      } else {
        flags.add(flag(call.text(i)));
      }
    }
    return new TrackingOptions(flags, redirect, prefixes);
  }

  private static Flag flag(String argument) {
    return Stream.of(Flag.values())
        .filter(flag -> flag.name().equalsIgnoreCase(argument))
        .findFirst()
        .orElseThrow(() -> CommandError.syntax());
  }

  static CommandError noSuchClient() {
    return CommandError.of("The client ID you want redirect to does not exist");
  }

  boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /**
   * Checks the options, and returns them with all prefixes that the client has then, in order.
   *
   * @param before the options of a client that tracks already
   */
  TrackingOptions after(Optional<TrackingOptions> before) {
    checkFlags(before.orElse(this));
    NavigableSet<Bytes> all =
        new TreeSet<>(before.map(TrackingOptions::prefixes).orElse(List.of()));
    NavigableSet<Bytes> added = new TreeSet<>();
    for (Bytes prefix : prefixes) {
      overlap(prefix, all).ifPresent(other -> refuseOverlap(prefix, "an existing", other));
      overlap(prefix, added).ifPresent(other -> refuseOverlap(other, "another provided", prefix));
      added.add(prefix);
    }
    all.addAll(has(Flag.BCAST) && added.isEmpty() ? Set.of(Bytes.EMPTY) : added);
    return new TrackingOptions(flags, redirect, List.copyOf(all));
  }

  /** The prefixes must be in order. Only the empty one can overlap with others. */
  boolean hasPrefixOf(Bytes key) {
    int found = Collections.binarySearch(prefixes, key);
    int floor = found >= 0 ? found : -found - 2;
    return floor >= 0 && (prefixes.get(0).size() == 0 || key.startsWith(prefixes.get(floor)));
  }

  private void checkFlags(TrackingOptions before) {
    String noSwitch =
        " before disabling tracking for this client, and then re-enabling it with a different mode.";
    boolean optsIn = has(Flag.OPTIN);
    boolean optsOut = has(Flag.OPTOUT);
    refuseIf(
        !has(Flag.BCAST) && !prefixes.isEmpty(), "PREFIX option requires BCAST mode to be enabled");
    refuseIf(
        has(Flag.BCAST) != before.has(Flag.BCAST), "You can't switch BCAST mode on/off" + noSwitch);
    refuseIf(
        has(Flag.BCAST) && (optsIn || optsOut), "OPTIN and OPTOUT are not compatible with BCAST");
    refuseIf(optsIn && optsOut, "You can't specify both OPTIN mode and OPTOUT mode");
    refuseIf(
        (optsIn && before.has(Flag.OPTOUT)) || (optsOut && before.has(Flag.OPTIN)),
        "You can't switch OPTIN/OPTOUT mode" + noSwitch);
  }

  private static Optional<Bytes> overlap(Bytes prefix, NavigableSet<Bytes> others) {
    return Optional.ofNullable(others.floor(prefix))
        .filter(shorter -> prefix.startsWith(shorter))
        .or(() ->
            Optional.ofNullable(others.higher(prefix)).filter(longer -> longer.startsWith(prefix)));
  }

  private static void refuseOverlap(Bytes prefix, String kind, Bytes other) {
    throw CommandError.formatted(
        "Prefix '%s' overlaps with %s prefix '%s'. Prefixes for a single client must not"
            + " overlap.",
        Arguments.quoted(prefix), kind, Arguments.quoted(other));
  }

  private static void refuseIf(boolean isWrong, String error) {
    if (isWrong) {
      throw CommandError.of(error);
    }
  }
}
