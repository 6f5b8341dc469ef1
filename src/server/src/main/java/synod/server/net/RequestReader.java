package synod.server.net;

import static synod.server.call.RequestLimits.ARGUMENT_OVERHEAD;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Request;
import synod.server.call.RequestLimits;
import synod.server.net.RequestDecoder.ProtocolError;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.transport.Clock;

/**
 * Assembles requests from the pieces that the {@link RequestDecoder} finds.
 *
 * <p>Invariants: 1. only a request that holds little memory waits for more, which prevents
 * deadlock; 2. the arguments of an incomplete request stay within the {@link RequestLimits}; 3. a
 * request that is too large is read and discarded, and the connection stays open; 4. an incomplete
 * request counts in {@link Account#REQUESTS}.
 */
final class RequestReader {
  private static final Bytes RESTORE = Bytes.utf8("restore");

  /** A refused request keeps this many arguments, so that {@code SYNOD DO} can find its number. */
  private static final int KEPT_IF_REFUSED = 16;

  /** The growth factor of an argument's buffer. It bounds the allocation ahead of the input. */
  private static final int GROWTH = 16;

  static final long MEMORY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final byte[] NOTHING = {};

  private final ClientMemory memory;
  private final Clock clock;
  private RequestLimits limits;
  private List<Bytes> arguments = new ArrayList<>();
  private int missingArguments;
  private int bytes;
  private long charged;
  private Optional<NotDone> refusal = Optional.empty();
  private boolean isComplete;

  /** The argument being read. It grows with its content, unless it is discarded. */
  private byte[] argument = NOTHING;

  private int announced;
  private int filled;
  private boolean isWaiting;
  private long waitsSince;

  RequestReader(RequestLimits limits, ClientMemory memory, Clock clock) {
    this.clock = clock;
    this.limits = limits;
    this.memory = memory;
  }

  void setLimits(RequestLimits present) {
    limits = present;
  }

  int unfinishedBytes() {
    return bytes;
  }

  void beginRequest(long length) {
    if (missingArguments > 0) {
      throw new ProtocolError("expected '$', got '*'");
    }
    if (length > Integer.MAX_VALUE) {
      throw new ProtocolError("invalid multibulk length");
    }
    refuse(limits.refusalOfCount(length));
    missingArguments = (int) Math.max(0, length);
  }

  void beginArgument(int length) {
    if (missingArguments == 0) {
      throw new ProtocolError("expected '*', got '$'");
    }
    if (length > limits.maxValue() && !isPayload()) {
      refuse(limits.refusalOfValue(length));
    }
    refuse(limits.refusalOfSize(arguments.size() + 1L, (long) bytes + length + ARGUMENT_OVERHEAD));
    announced = length;
    filled = 0;
  }

  /** Whether the current argument waits for memory. Nothing may be read meanwhile. */
  boolean isWaiting() {
    return isWaiting;
  }

  /**
   * Grows the argument's buffer, waits for memory, or refuses the request. A buffer grows only if
   * the whole argument would fit, so the request that grew last can always complete.
   */
  private void grow(int more) {
    long whole = (long) bytes + announced;
    if (whole > ClientMemory.SMALL) {
      countUnfinished();
    }
    if (whole <= ClientMemory.SMALL
        || isAlone()
        || memory.mayTake(Account.REQUESTS, whole - charged)) {
      int capacity = announced;
      while (capacity / GROWTH > filled + more) {
        capacity /= GROWTH;
      }
      isWaiting = false;
      argument = filled == 0 ? new byte[capacity] : Arrays.copyOf(argument, capacity);
      return;
    }
    waitsSince = isWaiting ? waitsSince : clock.now();
    isWaiting = bytes <= ClientMemory.SMALL && clock.now() - waitsSince < MEMORY_TIMEOUT_NANOS;
    memory.admitOrQueue(Account.REQUESTS, isWaiting ? whole - charged : 0);
    if (!isWaiting) {
      refuse(Optional.of(NotDone.of(Cause.CLIENT_MEMORY, memory.accounts().size())));
      argument = NOTHING;
    }
  }

  /** The only request in memory may have one argument of any size. */
  private boolean isAlone() {
    return bytes <= ClientMemory.SMALL && memory.accounts().used(Account.REQUESTS) == charged;
  }

  /** The payload of RESTORE holds many values, or one with a header. */
  private boolean isPayload() {
    return arguments.size() == 3
        && !limits.awaitsUpgrade()
        && Arguments.lowerCase(arguments.get(0)).equals(RESTORE);
  }

  private void refuse(Optional<NotDone> reason) {
    if (refusal.isEmpty()) {
      refusal = reason;
    }
  }

  /** Appends bytes to the current argument. Returns false, and takes none, if it must wait. */
  boolean readContent(byte[] content, int from, int length) {
    if (refusal.isEmpty() && (filled + length > argument.length || announced == 0)) {
      grow(length);
    }
    if (refusal.isEmpty() && !isWaiting) {
      System.arraycopy(content, from, argument, filled, length);
      filled += length;
    }
    return !isWaiting;
  }

  /** Charges the incomplete request to the client's account. A complete one has a reservation. */
  void countUnfinished() {
    charge((long) bytes + argument.length);
  }

  private void charge(long size) {
    memory.add(Account.REQUESTS, size - charged);
    charged = size;
  }

  void endArgument() {
    Bytes read = Bytes.of(argument);
    argument = NOTHING;
    if (refusal.isEmpty() || arguments.size() < KEPT_IF_REFUSED) {
      bytes += read.size() + ARGUMENT_OVERHEAD;
      arguments.add(read);
    }
    missingArguments--;
    isComplete = missingArguments == 0;
  }

  void readInline(String line) {
    if (missingArguments > 0) {
      throw new ProtocolError("expected '$', got '" + (line + " ").charAt(0) + "'");
    }
    if (isHttp(line)) {
      throw ProtocolError.http();
    }
    for (Bytes read : InlineCommand.split(line)) {
      arguments.add(read);
      bytes += read.size() + ARGUMENT_OVERHEAD;
    }
    refuse(limits.refusalOfCount(arguments.size()));
    isComplete = !arguments.isEmpty();
  }

  /**
   * Whether a line is the first of an HTTP request ({@code PUT /path HTTP/1.1}) or a header ({@code
   * host: x}), RFC 9112, 3 and 5. A web page can make a browser send any request to a port of its
   * machine, and the server would execute lines of the body. No command has a colon in its name.
   */
  private static boolean isHttp(String line) {
    String[] arguments = line.strip().split("\\s+", 4);
    boolean request =
        arguments.length == 3 && arguments[2].toUpperCase(Locale.ROOT).startsWith("HTTP/");
    return request || arguments[0].indexOf(':') >= 0;
  }

  boolean isComplete() {
    return isComplete;
  }

  Request take() {
    Request request = new Request(arguments, bytes, refusal);
    arguments = new ArrayList<>(4);
    bytes = 0;
    charge(0);
    refusal = Optional.empty();
    isComplete = false;
    return request;
  }
}
