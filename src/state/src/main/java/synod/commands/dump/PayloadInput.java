package synod.commands.dump;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import synod.base.Bytes;
import synod.base.Prices;
import synod.base.Rules;
import synod.commands.CommandError;
import synod.commands.CommandLimits;
import synod.commands.Database;
import synod.commands.Dialect;
import synod.commands.RefusalCode;
import synod.commands.stream.StreamEntry;

/**
 * The bytes of a payload, or of a packed part of it.
 *
 * <p>Numbers have their lowest byte first unless a method says otherwise.
 */
final class PayloadInput extends ValueInput {
  private final byte[] bytes;
  private final int end;
  private final Budget budget;
  private int at;

  /**
   * What a payload may become. A compressed one can grow to 88 times its size, and two bytes can
   * stand for an element. A replica does nothing else while it stores them.
   */
  static final class Budget {
    private static final CommandLimits OF_TOOLS =
        new CommandLimits(
            Database.MAX_WORK,
            CommandLimits.DEFAULTS.maxReply(),
            CommandLimits.DEFAULTS.maxMemory());

    private final int maxValueBytes;
    private final LongConsumer work;
    private final CommandLimits limits;
    private final Prices prices;
    private final PayloadFilter filter;
    private final Dialect dialect;
    private long left;
    private int elements;

    /** {@code work} counts what reading has cost, also if the payload turns out to be damaged. */
    Budget(int maxValueBytes, CommandLimits limits, LongConsumer work) {
      this.dialect = Dialect.PRESENT;
      this.limits = limits;
      this.prices = Rules.NEWEST.prices();
      this.filter = PayloadFilter.NONE;
      this.left = limits.maxMemory();
      this.maxValueBytes = maxValueBytes;
      this.work = work;
    }

    /** For the tools, whose heap is small. They read half a million elements at most. */
    Budget(int maxValueBytes, LongConsumer work) {
      this(maxValueBytes, OF_TOOLS, work);
    }

    /** With the limits of a command, which pays. */
    Budget(Database database, PayloadFilter filter) {
      this.dialect = database.dialect();
      this.limits = database.limits();
      this.prices = database.prices();
      this.filter = filter;
      this.left = limits.maxMemory();
      this.maxValueBytes = database.maxValueBytes();
      this.work = database::addWork;
    }

    /** Before that many bytes are unpacked. */
    void unpack(long size) {
      left -= size;
      if (size < 0 || left < 0) {
        throw RefusalCode.PAYLOAD_MEMORY.error();
      }
      work.accept(size / prices.steps().unpackedBytesPerStep());
    }

    void check(StreamEntry entry) {
      entry.checkSize(dialect.maxEntryBytes(limits, prices));
    }

    /** An element of the value, or a string. */
    Bytes element(Bytes element) {
      if (element.size() > maxValueBytes) {
        throw CommandError.tooLong();
      }
      count(1);
      return element;
    }

    /** Before so many elements are read, or something that costs as much. */
    void count(int more) {
      elements += more;
      work.accept((long) prices.steps().unpackedElement() * more);
      if (elements > limits.maxSteps() / prices.steps().limitPerUnpacked()) {
        throw RefusalCode.PAYLOAD_STEPS.error();
      }
      if ((long) prices.heap().unpackedItem() * elements > limits.maxMemory()) {
        throw RefusalCode.PAYLOAD_MEMORY.error();
      }
    }
  }

  PayloadInput(byte[] bytes, int end, Budget budget) {
    this.bytes = bytes;
    this.end = end;
    this.budget = budget;
  }

  Budget budget() {
    return budget;
  }

  static CommandError malformed() {
    return RefusalCode.BAD_FORMAT.error();
  }

  static void check(boolean isSound) {
    if (!isSound) {
      throw malformed();
    }
  }

  boolean isAtEnd() {
    return at == end;
  }

  int size() {
    return end;
  }

  /** The next byte, which stays. */
  int peek() {
    check(at < end);
    return bytes[at] & 0xff;
  }

  @Override
  int readByte() {
    int next = peek();
    at++;
    return next;
  }

  @Override
  void skip(long count) {
    check(count >= 0 && count <= end - at);
    at += (int) count;
  }

  @Override
  Bytes readBytes(long count) {
    int from = at;
    skip(count);
    budget.unpack(count);
    return Bytes.of(Arrays.copyOfRange(bytes, from, at));
  }

  /** A number without a sign, unless it has eight bytes. */
  long readUnsigned(int size) {
    long number = 0;
    for (int i = 0; i < size; i++) {
      number |= (long) readByte() << (i * Byte.SIZE);
    }
    return number;
  }

  @Override
  long readBigEndian(int size) {
    long number = 0;
    for (int i = 0; i < size; i++) {
      number = number << Byte.SIZE | readByte();
    }
    return number;
  }

  // ---------------------------------------------------------------- values

  @Override
  Bytes element() {
    return budget.element(name());
  }

  @Override
  Bytes name() {
    return string(Long.MAX_VALUE).orElseThrow();
  }

  @Override
  <T> List<T> unpacked(Function<PayloadInput, List<T>> elements) {
    Bytes part = name();
    return elements.apply(new PayloadInput(part.array(), part.size(), budget));
  }

  @Override
  boolean isIncomplete() {
    return false;
  }

  @Override
  void payForBytes(long size) {
    budget.unpack(size);
  }

  @Override
  void payForElements(int count) {
    budget.count(count);
  }

  @Override
  PayloadFilter filter() {
    return budget.filter;
  }
}
