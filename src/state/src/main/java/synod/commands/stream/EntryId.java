package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;

/** The id of an entry of a stream, such as {@code 1700000000000-3}. Both parts have no sign. */
public record EntryId(long ms, long sequence) implements Comparable<EntryId> {
  /** No entry has it. */
  public static final EntryId ZERO = new EntryId(0, 0);

  public static final EntryId MAX = new EntryId(-1, -1);

  static final int BYTES = 2 * Long.BYTES;

  /** Redis takes no longer text. */
  private static final int MAX_TEXT = 127;

  // ---------------------------------------------------------------- arguments

  /** Reads {@code ms-sequence}, or {@code ms} for the first id of that ms. */
  public static EntryId parse(Bytes argument) {
    return tryParse(argument).orElseThrow(EntryId::invalid);
  }

  public static Optional<EntryId> tryParse(Bytes argument) {
    return parse(text(argument), 0);
  }

  /** Reads {@code ms-*}. Empty for all other arguments. */
  public static OptionalLong parseOnlyMs(Bytes argument) {
    String text = text(argument);
    return text.endsWith("-*")
        ? number(text.substring(0, text.length() - 2))
        : OptionalLong.empty();
  }

  /** Like {@link #parse}, and {@code -} and {@code +} are the least and the greatest id. */
  public static EntryId parseLimit(Bytes argument) {
    return limit(text(argument), 0);
  }

  /** The first id of a range. {@code (} excludes the id after it. */
  public static EntryId parseStart(Bytes argument) {
    String text = text(argument);
    return text.startsWith("(")
        ? excluded(text, 0)
            .next()
            .orElseThrow(() -> CommandError.of("invalid start ID for the interval"))
        : limit(text, 0);
  }

  /** The last id of a range. Without a sequence number it is the last one of its ms. */
  public static EntryId parseEnd(Bytes argument) {
    String text = text(argument);
    return text.startsWith("(")
        ? excluded(text, -1)
            .previous()
            .orElseThrow(() -> CommandError.of("invalid end ID for the interval"))
        : limit(text, -1);
  }

  private static EntryId excluded(String text, long sequence) {
    return parse(text.substring(1), sequence).orElseThrow(EntryId::invalid);
  }

  private static EntryId limit(String text, long sequence) {
    return switch (text) {
      case "-" -> ZERO;
      case "+" -> MAX;
      default -> parse(text, sequence).orElseThrow(EntryId::invalid);
    };
  }

  private static String text(Bytes argument) {
    return argument.size() > MAX_TEXT ? "" : argument.utf8();
  }

  private static Optional<EntryId> parse(String text, long missingSequence) {
    int dash = text.indexOf('-');
    OptionalLong ms = number(dash < 0 ? text : text.substring(0, dash));
    OptionalLong sequence =
        dash < 0 ? OptionalLong.of(missingSequence) : number(text.substring(dash + 1));
    return ms.isPresent() && sequence.isPresent()
        ? Optional.of(new EntryId(ms.getAsLong(), sequence.getAsLong()))
        : Optional.empty();
  }

  /** The JDK would take the digits of other scripts too, and each JDK knows other ones. */
  private static OptionalLong number(String digits) {
    if (digits.isEmpty() || !digits.chars().allMatch(each -> each >= '0' && each <= '9')) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseUnsignedLong(digits));
    } catch (NumberFormatException tooLarge) {
      return OptionalLong.empty();
    }
  }

  private static CommandError invalid() {
    return CommandError.of("Invalid stream ID specified as stream command argument");
  }

  public Reply reply() {
    return Reply.text(toString());
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(sequence);
  }

  // ---------------------------------------------------------------- order

  /** Empty for {@link #MAX}. */
  public Optional<EntryId> next() {
    return equals(MAX)
        ? Optional.empty()
        : Optional.of(new EntryId(sequence == -1 ? ms + 1 : ms, sequence + 1));
  }

  Optional<EntryId> previous() {
    return equals(ZERO)
        ? Optional.empty()
        : Optional.of(new EntryId(sequence == 0 ? ms - 1 : ms, sequence - 1));
  }

  public boolean isAfter(EntryId other) {
    return compareTo(other) > 0;
  }

  /** The greater one of two ids. */
  public EntryId atLeast(EntryId other) {
    return other.isAfter(this) ? other : this;
  }

  @Override
  public int compareTo(EntryId other) {
    int byMs = Long.compareUnsigned(ms, other.ms);
    return byMs == 0 ? Long.compareUnsigned(sequence, other.sequence) : byMs;
  }

  // ---------------------------------------------------------------- bytes

  static EntryId read(ByteBuffer from) {
    return new EntryId(from.getLong(), from.getLong());
  }

  static EntryId read(Bytes bytes) {
    return read(ByteBuffer.wrap(bytes.array()));
  }

  ByteBuffer write(ByteBuffer to) {
    return to.putLong(ms).putLong(sequence);
  }

  Bytes bytes() {
    return Bytes.of(write(ByteBuffer.allocate(BYTES)).array());
  }
}
