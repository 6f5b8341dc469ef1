package synod.store.log;

import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;

/**
 * Identifies a command. Every copy that is sent carries the same id, so the state machine applies
 * the command once.
 *
 * @param session a {@link SessionId} as a long
 * @param number 1 or more; each number of a session belongs to one command
 * @param answeredBelow the client has the answers to all lower numbers and will not send them
 *     again; at most {@code number}
 * @param after a lower number that must have an outcome first, or 0. Only a client's command has
 *     one
 */
public record CommandId(long session, long number, long answeredBelow, long after) {
  public CommandId(long session, long number, long answeredBelow) {
    this(session, number, answeredBelow, 0);
  }

  public CommandId {
    if (number < 1 || answeredBelow < 0 || answeredBelow > number) {
      throw new IllegalArgumentException(
          "invalid command number " + number + " with answers below " + answeredBelow);
    }
    if (after < 0 || after >= number) {
      throw new IllegalArgumentException("command " + number + " cannot follow " + after);
    }
  }

  public CommandId withAfter(long earlier) {
    return new CommandId(session, number, answeredBelow, earlier);
  }

  static CommandId decode(ByteReader from) {
    long session = from.readLong();
    long number = from.readVarint();
    long unanswered = from.readVarint();
    try {
      return new CommandId(session, number, number - unanswered);
    } catch (IllegalArgumentException e) {
      throw new MalformedException("invalid command id: " + e.getMessage());
    }
  }

  /**
   * Writes the session (8 bytes), the number (varint) and {@code number - answeredBelow} (varint).
   */
  void encode(ByteSink to) {
    to.putLong(session).varint(number).varint(number - answeredBelow);
  }

  /** Consecutive commands of one session, both ends included. */
  public record Range(long session, long first, long last) {
    static Range of(CommandId id) {
      return new Range(id.session(), id.number(), id.number());
    }

    boolean isFollowedBy(CommandId id) {
      return id.session() == session && id.number() == last + 1;
    }

    Range extendedTo(CommandId id) {
      return new Range(session, first, id.number());
    }

    /** Returns whether both ranges contain a common command. */
    public boolean overlaps(Range that) {
      return session == that.session && first <= that.last && that.first <= last;
    }
  }
}
