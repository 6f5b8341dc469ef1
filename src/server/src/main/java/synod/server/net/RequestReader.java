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
import synod.gateway.WriteBudget;
import synod.heap.Account;
import synod.heap.Accounts;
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
 * <p>Invariants: 1. a request waits for memory only while others advance, or for a bounded time; 2.
 * the arguments of an incomplete request stay within the {@link RequestLimits}; 3. a request that
 * is too large is read and discarded, and the connection stays open; 4. an incomplete request
 * counts in {@link Account#REQUESTS}.
 */
final class RequestReader implements RequestDecoder.Assembler {
  private static final Bytes RESTORE = Bytes.utf8("restore");

  /** A refused request keeps this many arguments, so that {@code SYNOD DO} can find its number. */
  private static final int KEPT_IF_REFUSED = 16;

  /** The growth factor of an argument's buffer. It bounds the allocation ahead of the input. */
  private static final int GROWTH = 16;

  static final long MEMORY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final byte[] NOTHING = {};

  private final ClientMemory memory;
  private final Clock clock;
  private final WriteBudget log;
  private final RequestLimits limits;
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
  private long seenProgress;

  /** The wait has timed out. The further arguments of this request do not wait again. */
  private boolean isOverdue;

  RequestReader(RequestLimits limits, ClientMemory memory, Clock clock, WriteBudget log) {
    this.log = log;
    this.clock = clock;
    this.limits = limits;
    this.memory = memory;
  }

  int unfinishedBytes() {
    return bytes;
  }

  @Override
  public void beginRequest(long length) {
    if (missingArguments > 0) {
      throw new ProtocolError("expected '$', got '*'");
    }
    if (length > Integer.MAX_VALUE) {
      throw new ProtocolError("invalid multibulk length");
    }
    refuse(limits.refusalOfCount(length));
    missingArguments = (int) Math.max(0, length);
  }

  @Override
  public void beginArgument(int length) {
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
    boolean fits =
        whole <= ClientMemory.SMALL || isAlone() || memory.growRequestOrQueue(whole - charged);
    if (!fits && mayWait()) {
      isWaiting = true;
      return;
    }
    isWaiting = false;
    memory.stopWaitingToGrow();
    if (fits || memory.mayTake(Account.REQUESTS, whole - charged)) {
      int capacity = capacityFor(filled + more);
      argument = filled == 0 ? new byte[capacity] : Arrays.copyOf(argument, capacity);
    } else {
      refuse(Optional.of(NotDone.of(Cause.CLIENT_MEMORY, memory.accounts().size())));
      argument = NOTHING;
    }
  }

  /**
   * The next size of the buffer. Beyond the account's quota a large buffer grows to its full size,
   * or the parts of many waiting requests would fill the memory.
   */
  private int capacityFor(int content) {
    int capacity = announced;
    while (capacity / GROWTH > content) {
      capacity /= GROWTH;
    }
    Accounts accounts = memory.accounts();
    boolean isCrowded = accounts.used(Account.REQUESTS) >= accounts.own(Account.REQUESTS);
    return isCrowded && content > ClientMemory.SMALL ? announced : capacity;
  }

  /**
   * A request waits for as long as its queue advances. The request that all others wait for gives
   * up first, since that frees memory for them. In an outage none waits: the queue would advance
   * only once per command timeout.
   */
  private boolean mayWait() {
    long progress = memory.accounts().requestProgress();
    if (!isOverdue && (!isWaiting || progress != seenProgress)) {
      seenProgress = progress;
      waitsSince = clock.now();
    }
    long timeout = memory.finishesFirst() ? MEMORY_TIMEOUT_NANOS : 3 * MEMORY_TIMEOUT_NANOS;
    isOverdue |= clock.now() - waitsSince >= timeout;
    return !isOverdue && !log.isStalled();
  }

  /** The only request in memory may have one argument of any size. */
  private boolean isAlone() {
    return bytes <= ClientMemory.SMALL && memory.accounts().used(Account.REQUESTS) == charged;
  }

  /** The payload of RESTORE holds many values, or one with a header. */
  private boolean isPayload() {
    return arguments.size() == 3 && Arguments.lowerCase(arguments.get(0)).equals(RESTORE);
  }

  private void refuse(Optional<NotDone> reason) {
    if (refusal.isEmpty()) {
      refusal = reason;
    }
  }

  @Override
  public boolean readContent(byte[] content, int from, int length) {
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

  @Override
  public void endArgument() {
    Bytes read = Bytes.of(argument);
    argument = NOTHING;
    if (refusal.isEmpty() || arguments.size() < KEPT_IF_REFUSED) {
      bytes += read.size() + ARGUMENT_OVERHEAD;
      arguments.add(read);
    }
    missingArguments--;
    isComplete = missingArguments == 0;
  }

  @Override
  public void readInline(String line) {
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

  @Override
  public boolean isComplete() {
    return isComplete;
  }

  /** Returns an assembler that continues the incomplete request. */
  LookAhead lookAhead(int maxKeyBytes) {
    LookAhead ahead = new LookAhead(arguments, missingArguments, maxKeyBytes);
    ahead.beginArgument(announced);
    ahead.readContent(argument, 0, Math.min(filled, argument.length));
    return ahead;
  }

  Request take() {
    Request request = new Request(arguments, bytes, refusal);
    arguments = new ArrayList<>(4);
    bytes = 0;
    charge(0);
    refusal = Optional.empty();
    isComplete = false;
    isOverdue = false;
    return request;
  }
}
