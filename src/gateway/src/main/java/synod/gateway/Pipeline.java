package synod.gateway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.store.FrozenState;
import synod.store.InterimState;
import synod.store.StoreReader;
import synod.store.keys.Query;
import synod.store.keys.ScriptTrial;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.log.ReplyCodec;
import synod.store.log.ScriptGrant;

/**
 * The unfinished reads of one connection. A later write need not wait for them: they are
 * <em>piggybacked</em> on it, and this replica answers them from the state just before it applies
 * that write.
 *
 * <pre>{@code
 * connection   SET a    GET a    SET b    GET b
 * slot         SET a  ^          SET b             the log has no reads
 *                     GET a                GET b: no write follows, so a quorum confirms it
 * }</pre>
 *
 * <ol>
 *   <li>A read sees no write that follows it on its connection. Each write carries all unfinished
 *       reads before it, so it does not matter which of these writes are refused or lost.
 *   <li>A piggybacked read sees every write that was acknowledged before it arrived. That write and
 *       all slots before it were chosen by then, and the carrying write was proposed later.
 *   <li>A read sees the writes before it on its connection, unless their outcome is unknown. A
 *       gateway's commands take effect in order.
 *   <li>Every read also asks for a confirmation, as if it were not piggybacked. So it never depends
 *       on the outcome of a write, and gets exactly one outcome: the first of the two.
 *   <li>A read needs a slot at most once. A piggybacked read never does: the slot of its write was
 *       stamped after it had arrived.
 *   <li>A read whose position in the log has passed without an answer is refused. It never gets a
 *       later state.
 *   <li>A write overtakes only reads whose keys fit into half of {@link Account#RIDING}, and into
 *       an eighth for one connection. The rest is for reads that are piggybacked already. A read
 *       does not run before its position is reached, so the elements of a collection do not count.
 *       A frozen state shares them with the store.
 * </ol>
 */
public final class Pipeline {
  private static final Result SKIPPED = refusal(Cause.READ_SKIPPED);
  private static final Result OUTGROWN = refusal(Cause.READ_OUTGROWN);

  /** A reply that exceeds its read's reservation by at most this many bytes is always kept. */
  private static final int SMALL_REPLY = 1024;

  private final ClientMemory memory;

  /** The reads that no write has overtaken yet. */
  private final Deque<Read> notOvertaken = new ArrayDeque<>(2);

  /** The reads that a write has overtaken, until the learner reaches their position in the log. */
  private final Deque<Read> piggybacked = new ArrayDeque<>(2);

  /** The reads that have a result from their position in the log, which is not reported yet. */
  private final Deque<Read> arrived = new ArrayDeque<>(2);

  /** All unfinished reads that a write has overtaken. */
  private final Deque<Read> overtaken = new ArrayDeque<>(2);

  private final PiggybackedReads noReads = new PiggybackedReads(this, 0);
  private long lastNumber;
  private boolean isAbandoned;
  private BooleanSupplier hasTimedOut = () -> false;

  /**
   * The newest frozen view of the state. It is kept until all overtaken reads have ended, and no
   * write overtakes a read meanwhile.
   */
  private InterimState.@Nullable Kept frozen;

  public Pipeline(ClientMemory memory) {
    this.memory = memory;
  }

  /** The result of a read at its position in the log: a reply, or a frozen state to read later. */
  private sealed interface Result {}

  private record Ready(Reply reply) implements Result {}

  private record Later(FrozenState state) implements Result {}

  private static Result refusal(Cause cause) {
    return new Ready(new Reply.Failure(NotDone.of(cause).error()));
  }

  // ---------------------------------------------------------------- the connection

  /**
   * Begins a read. The caller passes the result to {@link Gateway#read}.
   *
   * @param then gets one outcome. After {@link Outcome.Done}, and once all earlier requests of the
   *     connection have their outcomes, {@link Read#reply} has the reply
   */
  public Read read(Query query, CallLimits limits, Consumer<Outcome> then) {
    Read read = new Read(++lastNumber, query, limits, then);
    notOvertaken.add(read);
    return read;
  }

  /**
   * Returns whether a write may start now, ahead of the unfinished reads. It reserves memory for
   * each read that the write would overtake. If it returns false, call it again when a read has
   * ended.
   */
  public boolean admitsWrite(StoreReader state) {
    while (!notOvertaken.isEmpty()) {
      Read read = notOvertaken.element();
      long bytes = read.bytesOfKeys(state);
      long ofOne = memory.accounts().capacity(Account.RIDING) / 8;
      boolean fits = memory.held(Account.RIDING) + bytes <= ofOne && fitsIntoHalf(bytes);
      if (frozen != null || !fits) {
        return false;
      }
      read.hold(bytes);
      overtaken.add(notOvertaken.remove());
      piggybacked.add(read);
    }
    return true;
  }

  private boolean fitsIntoHalf(long more) {
    return memory.accounts().used(Account.RIDING) + more
        <= memory.accounts().capacity(Account.RIDING) / 2;
  }

  /**
   * Returns the reads that are piggybacked on the next write. Call it after {@link #admitsWrite}
   * has returned true.
   */
  public PiggybackedReads piggybacked() {
    return overtaken.isEmpty() ? noReads : new PiggybackedReads(this, overtaken.getLast().number);
  }

  /** Returns the memory that is retained only by the frozen states of this connection's reads. */
  public long frozenBytes() {
    return overtaken.stream()
        .mapToLong(
            read -> read.resultInLog instanceof Later later ? later.state().frozenBytes() : 0)
        .max()
        .orElse(0);
  }

  /** Marks the client as disconnected. After a process pause, the gateway abandons its writes. */
  public void abandon() {
    isAbandoned = true;
  }

  public boolean isAbandoned() {
    return isAbandoned;
  }

  /**
   * The client has waited for a reply, and then left. The gateway does not repeat its writes,
   * unless the client has closed only its side and still reads.
   */
  public void timeOut(BooleanSupplier stillReads) {
    hasTimedOut = () -> !stillReads.getAsBoolean();
  }

  boolean hasTimedOut() {
    return hasTimedOut.getAsBoolean();
  }

  /** Ends all reads, because the connection has closed. */
  public void close() {
    abandon();
    notOvertaken.clear();
    List.copyOf(overtaken).forEach(Read::end);
  }

  // ---------------------------------------------------------------- the replica

  /** Answers the piggybacked reads up to number {@code last}, while a slot is being applied. */
  void answer(long last, InterimState state) {
    for (Read read = poll(piggybacked, last); read != null; read = poll(piggybacked, last)) {
      Optional<Reply> reply =
          frozen == null ? state.read(read.query, read.limits) : Optional.empty();
      long bytes = reply.isPresent() ? ReplyCodec.size(reply.get()) : 0;
      long more = bytes - read.ownBytes;
      if (reply.isPresent() && (more <= SMALL_REPLY || fitsIntoHalf(more))) {
        read.firstMissed = state.nextVersion();
        arrive(read, new Ready(reply.get()), bytes);
      } else {
        freeze(read, last, state);
      }
    }
  }

  /**
   * Freezes the state once for this read and the remaining reads of the same write. Refuses them if
   * there is no memory for that.
   */
  private void freeze(Read first, long last, InterimState state) {
    Result result = OUTGROWN;
    Optional<InterimState.Kept> kept =
        memory.accounts().hasCapacity(Account.RIDING, 0) ? state.freeze(frozen) : Optional.empty();
    if (kept.isPresent()) {
      frozen = kept.get();
      memory.add(Account.RIDING, frozen.bytes());
      result = new Later(kept.get().state());
    }
    for (Read read = first; read != null; read = poll(piggybacked, last)) {
      read.firstMissed = state.nextVersion();
      arrive(read, result, 0);
    }
  }

  /** Refuses the piggybacked reads up to number {@code last}. */
  void skip(long last) {
    for (Read read = poll(piggybacked, last); read != null; read = poll(piggybacked, last)) {
      arrive(read, SKIPPED, 0);
    }
  }

  private void arrive(Read read, Result result, long bytes) {
    read.resultInLog = result;
    read.hold(bytes);
    arrived.add(read);
  }

  /**
   * Reports the outcome of each read up to number {@code last} that has a result from its position
   * in the log. The gateway calls it.
   */
  void report(long last) {
    for (Read read = poll(arrived, last); read != null; read = poll(arrived, last)) {
      read.accept(Confirmation.BY_SLOT);
    }
  }

  /** Removes the first of these reads, unless its number is above {@code last}. */
  private static @Nullable Read poll(Deque<Read> reads, long last) {
    return !reads.isEmpty() && reads.element().number <= last ? reads.remove() : null;
  }

  /**
   * One read, from its start until its reply is written. It is also the callback that receives the
   * read's confirmation.
   */
  public final class Read implements Consumer<Outcome> {
    private static final long UNKNOWN = -1;

    private final long number;
    private final Query query;
    private final CallLimits limits;
    private final Consumer<Outcome> then;
    private long bytesOfKeys = UNKNOWN;
    private long ownBytes;
    private boolean hasOutcome;

    private long time;
    private @Nullable Result resultInLog;
    private long firstMissed = Long.MAX_VALUE;

    private Read(long number, Query query, CallLimits limits, Consumer<Outcome> then) {
      this.number = number;
      this.query = query;
      this.limits = limits;
      this.then = then;
    }

    private long bytesOfKeys(StoreReader state) {
      if (bytesOfKeys == UNKNOWN) {
        bytesOfKeys = state.bytesOfKeys(limits.database(), query);
      }
      return bytesOfKeys;
    }

    private void hold(long bytes) {
      memory.add(Account.RIDING, bytes - ownBytes);
      ownBytes = bytes;
    }

    @Override
    public void accept(Outcome outcome) {
      if (hasOutcome) {
        return;
      }
      hasOutcome = true;
      time = Confirmation.timeOf(outcome);
      then.accept(outcome);
    }

    /** Whether its reply comes from a state before the applied change with this version. */
    public boolean precedes(long version) {
      return version >= firstMissed;
    }

    /**
     * Prepares the read for a second outcome, after its reply was {@link Reply#NEEDS_SLOT}. The
     * read keeps its place among the requests of the connection. The caller passes the returned
     * callback to {@link Gateway#readAfterSlot}.
     */
    public Consumer<Outcome> again() {
      hasOutcome = false;
      return this;
    }

    /**
     * Returns the reply from the read's position in the log if it has one, or else from the current
     * state. The reply may be a {@link Reply.Slow}. The caller may call this method repeatedly
     * until {@link #end}. If the reply, or the result of a slow read, is {@link Reply#NEEDS_SLOT},
     * the caller must call {@link #again}.
     */
    public Reply reply(StoreReader state) {
      if (resultInLog instanceof Later later) {
        return later.state().read(query, limits);
      }
      return resultInLog instanceof Ready ready ? ready.reply() : state.read(query, limits, time);
    }

    /**
     * Returns a trial run of the script on a frozen state, after {@link Reply#NEEDS_TRIAL}. It is
     * empty if {@link #reply} has another reply by now.
     */
    public Optional<ScriptTrial> trial(StoreReader state, ScriptGrant grant) {
      if (resultInLog instanceof Ready) {
        return Optional.empty();
      }
      Optional<FrozenState> copy =
          resultInLog instanceof Later later ? Optional.of(later.state()) : state.freeze(time);
      Optional<ScriptGrant> larger = limits.grant().map(first -> grant.with(first.terms()));
      return copy.map(keys -> keys.trial(query, limits.with(larger)));
    }

    /**
     * Releases the read once the client has its reply or error. Reads end in the order of arrival.
     */
    public void end() {
      if (notOvertaken.peek() == this) {
        notOvertaken.remove();
      } else if (overtaken.remove(this)) {
        removeFirst(piggybacked);
        removeFirst(arrived);
        hold(0);
        if (overtaken.isEmpty()) {
          memory.set(Account.RIDING, 0);
          frozen = null;
        }
      } else {
        notOvertaken.remove(this);
      }
    }

    private void removeFirst(Deque<Read> reads) {
      if (reads.peek() == this) {
        reads.remove();
      }
    }
  }
}
