package synod.heap;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/** What one client holds in the {@link Accounts}. */
@SuppressWarnings("EnumOrdinal") // the order is not stored
public final class ClientMemory {
  /** The bytes that a client may hold under any load. */
  public static final int SMALL = 16 << 10;

  /** The bytes of one entry in a queue of shared messages. */
  private static final int REFERENCE = 8;

  private final Accounts accounts;
  private final long[] held = new long[Accounts.COUNT];

  private long sum;
  private long foreseen;

  /** The full size of the messages that it holds together with others. */
  private long shared;

  /** The last result of {@link Owner#frozenBytes}. */
  private long frozen;

  private SharedStrings.@Nullable Copy sent;
  private @Nullable Owner owner;
  private boolean isEvictedLast;
  private boolean isClosed;

  /** The connection of the client. It is never called from within a method of this class. */
  public interface Owner {
    /** The account that it waited for has capacity: see {@link #admitOrQueue}. */
    void resume();

    /**
     * Whether it will release nothing until its client acts, which has not happened for a while.
     */
    boolean isStalled();

    /**
     * The bytes of the old records that its slow reads keep. They include those that any newer read
     * keeps.
     */
    long frozenBytes();

    /** Closes the connection, and lets go of its {@link SharedBytes}. */
    void evict();
  }

  ClientMemory(Accounts accounts) {
    this.accounts = accounts;
  }

  public Accounts accounts() {
    return accounts;
  }

  /** From now on the client can wait for an account, and can be disconnected for its memory. */
  public void belongTo(Owner connection) {
    owner = connection;
    accounts.enter(this);
  }

  /** An operator can ask for that, in order to stay connected while memory is short. */
  public void evictLast(boolean on) {
    isEvictedLast = on;
  }

  public boolean isEvictedLast() {
    return isEvictedLast;
  }

  Owner owner() {
    if (owner == null) {
      throw new IllegalStateException("the memory has no owner");
    }
    return owner;
  }

  // ---------------------------------------------------------------- what it holds

  /** With the full size of what it shares with others. */
  public long held(Account account) {
    long common =
        switch (account) {
          case MESSAGES -> shared;
          case FROZEN -> frozen;
          case REPLIES -> sentBytes();
          default -> 0;
        };
    return held[account.ordinal()] + common;
  }

  public long held() {
    return sum + shared + frozen + sentBytes();
  }

  private long sentBytes() {
    return sent == null ? 0 : sent.string.size();
  }

  /** The account in which it holds the most. */
  public Account mostlyIn() {
    return Collections.max(List.of(Account.values()), Comparator.comparingLong(this::held));
  }

  /**
   * The bytes that closing its connection frees. The gateway keeps a command also after its client
   * has left.
   */
  long claim() {
    return held() - held(Account.COMMANDS);
  }

  /** Counts memory that is in use, also beyond the capacity. Negative bytes are released. */
  public void add(Account account, long bytes) {
    if (!isClosed && bytes != 0) {
      held[account.ordinal()] += bytes;
      sum += bytes;
      accounts.add(account, bytes);
    }
  }

  public void set(Account account, long bytes) {
    add(account, bytes - held[account.ordinal()]);
  }

  /** Counts these bytes of its answers as {@linkplain Accounts#expectAnswer expected}. */
  public void foresee(long bytes) {
    if (!isClosed) {
      foreseen += bytes;
      accounts.foreseen += bytes;
    }
  }

  public void move(Account from, Account to, long bytes) {
    add(from, -bytes);
    add(to, bytes);
  }

  /** Holds a message. The caller has to {@link #leave} it, also after {@link #close}. */
  public void join(SharedBytes message) {
    count(message, 1);
  }

  public void leave(SharedBytes message) {
    count(message, -1);
  }

  private void count(SharedBytes message, int sign) {
    shared += sign * message.size();
    accounts.add(Account.MESSAGES, (long) sign * REFERENCE + message.count(sign));
  }

  /**
   * Holds the long string of a reply until {@link #endReply}, in place of its reservation.
   *
   * @return the copy to send, which other clients may hold too
   */
  public Bytes send(Bytes string) {
    if (isClosed) {
      return string;
    }
    endReply();
    sent = accounts.strings.hold(string);
    return sent.string;
  }

  /** Releases all that it holds in {@link Account#REPLIES}. */
  public void endReply() {
    set(Account.REPLIES, 0);
    if (sent != null) {
      accounts.strings.release(sent);
      sent = null;
    }
  }

  long frozen() {
    return frozen;
  }

  void measureFrozen() {
    frozen = owner().frozenBytes();
  }

  // ---------------------------------------------------------------- admission

  /**
   * For memory that cannot wait: whether the client may have it, or has to be refused. A client
   * that holds far less than another one may, and the other one is disconnected if that becomes
   * necessary.
   *
   * <p>Even a full account grants the memory if the client would then hold at most {@link #SMALL}
   * bytes, or at most half as much as the largest client.
   */
  public boolean mayTake(Account account, long bytes) {
    return accounts.hasCapacity(account, bytes) || accounts.grantsAtExpense(claim() + bytes, bytes);
  }

  /** Whether the account has capacity, and no other client has waited for it. */
  public boolean isAdmitted(Account account, long bytes) {
    return accounts.isNext(this, account) && accounts.admits(account, bytes);
  }

  /**
   * Like {@link #isAdmitted}. Otherwise the client joins the account's queue, and is resumed when
   * it reaches the head.
   */
  public boolean admitOrQueue(Account account, long bytes) {
    boolean isAdmitted = isAdmitted(account, bytes);
    if (!isAdmitted && !isClosed) {
      accounts.queue(this, account, bytes);
    }
    return isAdmitted;
  }

  /**
   * Whether an incomplete request may grow by these bytes. Otherwise the client joins the queue of
   * {@link Account#REQUESTS}, until it is resumed or {@linkplain #stopWaitingToGrow stops waiting}.
   */
  public boolean growRequestOrQueue(long bytes) {
    boolean isAdmitted = accounts.admitsRequest(this, bytes);
    if (!isAdmitted && !isClosed) {
      accounts.queue(this, Account.REQUESTS, bytes);
    }
    return isAdmitted;
  }

  public void stopWaitingToGrow() {
    accounts.dequeue(this, Account.REQUESTS);
  }

  /** Whether the other large requests wait until this client has completed its own. */
  public boolean finishesFirst() {
    return accounts.isFinisher(this);
  }

  /** Releases all but the shared messages. Later additions have no effect. */
  public void close() {
    endReply();
    for (Account account : Account.values()) {
      set(account, 0);
    }
    foresee(-foreseen);
    isClosed = true;
    accounts.leave(this);
    frozen = 0;
    owner = null; // statistics keep a client for a while, and must not keep its buffers
  }
}
