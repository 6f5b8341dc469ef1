package synod.diagnostics;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Something that happened at one replica, as a trace records it. */
public sealed interface Fact {

  /** The message, if there is one. */
  default Optional<MessageSummary> message() {
    return Optional.empty();
  }

  /** The slot; 0 if there is none. */
  default long slot() {
    return message().map(MessageSummary::slot).orElse(0L);
  }

  /** A fact about a message. */
  sealed interface OfMessage extends Fact {
    /** Links the sending of the message to its receipt. */
    String id();

    /** The replica at the other end, which may be this one. */
    int peer();

    MessageSummary said();

    @Override
    default Optional<MessageSummary> message() {
      return Optional.of(said());
    }
  }

  /**
   * A message was sent.
   *
   * @param id unique in the whole trace; a message to several replicas counts as several messages
   * @param to the receiver, which may be this replica
   */
  record Sent(String id, int to, MessageSummary said) implements OfMessage {
    @Override
    public int peer() {
      return to;
    }
  }

  /** A message has arrived, whether or not a role takes it. */
  sealed interface Arrived extends OfMessage {
    int from();

    @Override
    default int peer() {
      return from();
    }
  }

  /** The role has taken the message; twice if the network has duplicated it. */
  record Received(String id, int from, MessageSummary said) implements Arrived {}

  /** The message was dropped on arrival because the mailbox was full. */
  record Dropped(String id, int from, MessageSummary said) implements Arrived {}

  /** The message will not arrive: there is no connection, or its queue is full. */
  record Lost(String id, int to, MessageSummary said) implements OfMessage {
    @Override
    public int peer() {
      return to;
    }
  }

  /** How much an event matters, with the names of Redis's log levels, the least first. */
  enum Severity {
    /** There is one for each slot or read, and so thousands in a second. */
    DEBUG,
    /** A step of an election, or a change that other events imply. */
    VERBOSE,
    /** A new leader, a restart, or another change of state. It is in the log. */
    NOTICE,
    /** A person should look at it. It is in the log. */
    WARNING;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * An event of a role or of the process: a crash, a restart, chosen, applied, led, elected.
   *
   * @param kind the name of the event, such as {@code RoleCrashed} or {@code SlotChosen}; for a
   *     process {@code Began} and {@code Ended}
   * @param fields all that programs may want to know, by name: {@code role}, {@code ballot}, {@code
   *     slot} and others, without those that the event does not have
   * @param text the same for a person; no program reads it
   */
  record Happened(String kind, Severity severity, Map<String, String> fields, String text)
      implements Fact {
    private static final String SLOT = "slot";

    public Happened {
      fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** An event that is told by its text. Without a ballot or a slot, they are empty and 0. */
    public Happened(String role, String kind, String ballot, long slot, String text) {
      this(kind, Severity.NOTICE, fields(role, ballot, slot), text);
    }

    private static Map<String, String> fields(String role, String ballot, long slot) {
      Map<String, String> fields = new LinkedHashMap<>(Map.of("role", role));
      if (!ballot.isEmpty()) {
        fields.put("ballot", ballot);
      }
      if (slot != 0) {
        fields.put(SLOT, Long.toString(slot));
      }
      return fields;
    }

    /** Empty if the event has no such field. */
    public String field(String name) {
      return fields.getOrDefault(name, "");
    }

    /** The role, or {@code process} for an event of the whole replica. */
    public String role() {
      return field("role");
    }

    /** Empty if there is none. */
    public String ballot() {
      return field("ballot");
    }

    @Override
    public long slot() {
      return number(SLOT);
    }

    /** The value of a field that is a whole number; 0 if the event has no such field. */
    public long number(String name) {
      String number = field(name);
      return number.isEmpty() ? 0 : Long.parseLong(number);
    }
  }

  /** A sync of the writes of a role has completed. */
  record Synced(String role, long tookMicros) implements Fact {}
}
