package synod.server.pubsub;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import synod.store.events.SlotEvents.Notification;

/**
 * A value of {@code notify-keyspace-events}: which keyspace notifications subscribers get.
 *
 * <p>Source: Redis, Redis keyspace notifications, "Configuration".
 *
 * @param letters each at most once, in the order of Redis, and without {@code A}
 */
public record EventClasses(String letters) {
  /** What {@code A} stands for. */
  private static final String ALL = "g$lshzxetd";

  /** Synod has no events of the classes d, m, o and c. */
  private static final String KNOWN = ALL + "nocKEm";

  public static final EventClasses DEFAULT = new EventClasses(ALL + "KE");

  private static final Set<String> GENERIC =
      Set.of(
          "del",
          "expire",
          "persist",
          "restore",
          "copy_to",
          "move_from",
          "move_to",
          "rename_from",
          "rename_to");
  private static final Set<String> OF_STRINGS = Set.of("set", "setrange", "setbit");

  /** Empty if the text has an unknown letter. */
  public static Optional<EventClasses> parse(String text) {
    if (!text.chars().allMatch(letter -> letter == 'A' || KNOWN.indexOf(letter) >= 0)) {
      return Optional.empty();
    }
    String wanted = text.contains("A") ? ALL + text : text;
    String letters =
        KNOWN
            .chars()
            .filter(letter -> wanted.indexOf(letter) >= 0)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    return Optional.of(new EventClasses(letters));
  }

  public EventClasses with(EventClasses more) {
    return parse(letters + more.letters).orElseThrow();
  }

  /** As {@code CONFIG GET} shows it. */
  public String text() {
    return letters.replace(ALL, "A");
  }

  /** Without one of the two kinds of channels, notifications are off. */
  public boolean areOn() {
    return hasKeyspaceChannels() || hasKeyeventChannels();
  }

  boolean hasKeyspaceChannels() {
    return has('K');
  }

  boolean hasKeyeventChannels() {
    return has('E');
  }

  boolean include(Notification notification) {
    return has(classOf(notification.event()));
  }

  private boolean has(char letter) {
    return letters.indexOf(letter) >= 0;
  }

  /** The name of most events begins with the letter of their type, as that of commands does. */
  private static char classOf(String event) {
    if (GENERIC.contains(event)) {
      return 'g';
    }
    return switch (event) {
      case "expired" -> 'x';
      case "evicted" -> 'e';
      case Notification.CREATED -> 'n';
      case "rpush", "rpop", "sortstore" -> 'l';
      default ->
          switch (event.charAt(0)) {
            case 'l' -> 'l';
            case 'h' -> 'h';
            case 'z', 'g' -> 'z';
            case 'x' -> 't';
            case 's' -> OF_STRINGS.contains(event) ? '$' : 's';
            default -> '$';
          };
    };
  }
}
