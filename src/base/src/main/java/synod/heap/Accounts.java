package synod.heap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * Counts all memory that the clients of a replica hold. It belongs to the event loop.
 *
 * <ol>
 *   <li>An {@link Account} may borrow what the others do not use, until seven eighths of the memory
 *       are taken. The next sixteenth is for accounts within their quotas, and the last one for
 *       what can neither wait nor be refused. So clients that can wait never cause a disconnection.
 *   <li>Clients that wait for an account are resumed in the order in which they asked.
 *   <li>Large requests borrow only until half of the memory is taken. Beyond that, one client at a
 *       time completes its request. So incomplete requests cannot wait for each other, and the plan
 *       may shrink as their data enters the state.
 *   <li>If more than all memory is in use, the clients that hold the most are disconnected.
 *   <li>While a client waits or is refused, the largest stalled clients are disconnected too.
 * </ol>
 */
@SuppressWarnings("EnumOrdinal") // the order is not stored
public final class Accounts {
  static final int COUNT = Account.values().length;

  /**
   * A request may borrow beyond half of the memory while this many of its size still fit. So it
   * does not queue behind much larger ones, whose clients may be slow.
   */
  private static final int FURTHER_REQUESTS = 32;

  final SharedStrings strings = new SharedStrings(this);

  private final LongSupplier planned;
  private final long[] used = new long[COUNT];
  private final long[] own = new long[COUNT];
  private final Set<ClientMemory> clients = new LinkedHashSet<>();

  /** The clients that wait for an account, and the bytes that they need. No queue is empty. */
  private final Map<Account, Map<ClientMemory, Long>> queues = new EnumMap<>(Account.class);

  private long size;
  private long total;
  private long ceiling = Long.MAX_VALUE;

  /** The expected size of the answers to the commands in flight. They take no memory yet. */
  private long expected;

  /** The part of {@link Account#ANSWERS} that was expected, and so has waited for its memory. */
  long foreseen;

  /** The largest request for memory that was refused since the last sweep, in bytes. */
  private long refused;

  /**
   * The client that held the most at the last search. It is cached, because one request may ask for
   * memory for each of its arguments.
   */
  private @Nullable ClientMemory large;

  /** The client that may complete its request or transaction beyond the limit of the others. */
  private @Nullable ClientMemory finisher;

  private long requestProgress;
  private @Nullable ClientMemory resumed;
  private Consumer<Runnable> later = task -> {};
  private boolean isScheduled;

  /** {@code planned}: the bytes of all accounts together. It may change at any time. */
  public Accounts(LongSupplier planned) {
    this.planned = planned;
    followPlan();
  }

  /**
   * A server begins to use the accounts.
   *
   * @param post runs a task on the event loop, and never inside its caller
   * @param maxMemory see {@link #ceiling}
   */
  public void serve(Consumer<Runnable> post, long maxMemory) {
    later = post;
    ceiling = maxMemory;
    isScheduled = false;
    followPlan();
  }

  private void followPlan() {
    size = planned.getAsLong();
    for (Account account : Account.values()) {
      own[account.ordinal()] = Math.min(size / Account.PARTS * account.parts(), most(account));
    }
  }

  public ClientMemory newClient() {
    return new ClientMemory(this);
  }

  // ---------------------------------------------------------------- figures

  public long size() {
    return size;
  }

  /**
   * The setting {@code clients.max-memory}. It bounds what gains nothing from a larger heap, such
   * as the commands in flight and the backlog of one subscriber.
   */
  public long ceiling() {
    return ceiling;
  }

  public long used() {
    return total;
  }

  public long used(Account account) {
    return used[account.ordinal()];
  }

  /** The quota of an account. Within it, the account has priority over those that borrow. */
  public long own(Account account) {
    return own[account.ordinal()];
  }

  /** How far an account can grow now. */
  public long capacity(Account account) {
    return Math.min(most(account), Math.max(own(account), used(account) + lendable() - total));
  }

  private long lendable() {
    return size - size / 8;
  }

  /**
   * The most that an account may hold, even by borrowing. Commands are limited because all replicas
   * keep copies of them, and output because its encoded bytes lie outside the heap.
   */
  private long most(Account account) {
    return switch (account) {
      case COMMANDS -> Math.min(size / Account.PARTS * account.parts(), ceiling / 2);
      case OUTPUT -> ceiling;
      default -> Long.MAX_VALUE;
    };
  }

  /** An empty account takes one item of any size. */
  public boolean hasCapacity(Account account, long bytes) {
    long before = used(account);
    if (before < own(account)) {
      // A command is counted already, and results leave within one pass of the event loop.
      boolean addsNothing = account == Account.COMMANDS || account == Account.RESULTS;
      return before == 0 || addsNothing || total + bytes <= size - size / 16;
    }
    return before + bytes < capacity(account);
  }

  /**
   * Whether all writes should wait, because answers that nobody has expected fill the memory.
   * Stalled clients are disconnected meanwhile.
   */
  public boolean isShortOfMemoryForAnswers() {
    boolean lacks =
        used(Account.ANSWERS) - foreseen >= own(Account.ANSWERS)
            && !hasCapacity(Account.ANSWERS, margin());
    refused = lacks ? Math.max(refused, margin()) : refused;
    return lacks;
  }

  /** The reserve for answers that are larger than expected. */
  private long margin() {
    return size / 4;
  }

  /** Adds the expected size of an answer when its command begins. Negative bytes remove it. */
  public void expectAnswer(long bytes) {
    expected += bytes;
    add(Account.ANSWERS, 0); // the queue may go on
  }

  /** Whether to grant these bytes to a client that is able to wait for them. */
  boolean admits(Account account, long bytes) {
    if (account != Account.ANSWERS) {
      return hasCapacity(account, bytes);
    }
    long before = used(account) + expected;
    // Each large answer takes a slot, for which the later writes of the gateway wait.
    return expected < ceiling
        && (before < own(account) || before + bytes + margin() < capacity(account));
  }

  /** See {@link ClientMemory#growRequestOrQueue}. */
  boolean admitsRequest(ClientMemory client, long bytes) {
    if (used(Account.REQUESTS) < own(Account.REQUESTS)) {
      return client.mayTake(Account.REQUESTS, bytes);
    }
    long whole = client.held(Account.REQUESTS) + bytes;
    if (total + bytes <= size / 2 || total + FURTHER_REQUESTS * whole <= size - margin()) {
      return true;
    }
    if (finisher != null && finisher.held(Account.REQUESTS) <= ClientMemory.SMALL) {
      finisher = null;
    }
    Map<ClientMemory, Long> queue = queues.get(Account.REQUESTS);
    boolean isFirst =
        queue == null || client.equals(resumed) || client.equals(queue.keySet().iterator().next());
    boolean mayFinish =
        (finisher == null ? isFirst && !waitsForTheLog() : isFinisher(client))
            && total + bytes <= size - size / 16;
    finisher = mayFinish ? client : finisher;
    return mayFinish;
  }

  /** Whether a further complete request would only wait, and take memory. */
  private boolean waitsForTheLog() {
    return used(Account.COMMANDS) >= own(Account.COMMANDS);
  }

  boolean isFinisher(ClientMemory client) {
    return client.equals(finisher);
  }

  /** A number that changes while the queue of requests advances, or waits for the log. */
  public long requestProgress() {
    return requestProgress;
  }

  /** Whether a client holds an equal string already: see {@link ClientMemory#send}. */
  public boolean isSending(Bytes string) {
    return strings.has(string);
  }

  /** Counts memory that belongs to no single client. Negative bytes are released. */
  public void add(Account account, long bytes) {
    used[account.ordinal()] += bytes;
    total += bytes;
    if (!isScheduled && (bytes > 0 ? total > size : !queues.isEmpty())) {
      isScheduled = true;
      later.accept(this::settle);
    }
  }

  // ---------------------------------------------------------------- clients

  void enter(ClientMemory client) {
    clients.add(client);
  }

  void leave(ClientMemory client) {
    clients.remove(client);
    queues.values().forEach(queue -> queue.remove(client));
    queues.values().removeIf(Map::isEmpty);
    finisher = isFinisher(client) ? null : finisher;
    if (client.frozen() > 0) {
      countFrozen();
    }
  }

  /**
   * Whether to grant bytes beyond the capacity, because the client is small or another one holds at
   * least twice as much. {@code claim} is what the client would hold with these bytes.
   */
  boolean grantsAtExpense(long claim, long bytes) {
    if (claim <= ClientMemory.SMALL) {
      return true;
    }
    if (large == null || large.claim() < 2 * claim) {
      large = clients.stream().max(Comparator.comparingLong(ClientMemory::claim)).orElse(null);
    }
    boolean grants = large != null && large.claim() >= 2 * claim;
    refused = grants ? refused : Math.max(refused, bytes);
    return grants;
  }

  boolean isNext(ClientMemory client, Account account) {
    return queues.isEmpty() || client.equals(resumed) || !queues.containsKey(account);
  }

  void queue(ClientMemory client, Account account, long bytes) {
    queues.computeIfAbsent(account, first -> new LinkedHashMap<>()).put(client, bytes);
  }

  void dequeue(ClientMemory client, Account account) {
    Map<ClientMemory, Long> queue = queues.get(account);
    if (queue != null && queue.remove(client) != null && queue.isEmpty()) {
      queues.remove(account);
    }
  }

  // ---------------------------------------------------------------- shortage

  /** Follows the plan, and ends a shortage that stalled clients cause. Call it now and then. */
  public void sweep() {
    followPlan();
    clients.forEach(ClientMemory::measureFrozen);
    countFrozen();
    finisher = finisher != null && finisher.owner().isStalled() ? null : finisher;
    requestProgress += waitsForTheLog() ? 1 : 0;
    long wanted = refused;
    refused = 0;
    for (var queue : queues.entrySet()) {
      if (queue.getKey() == Account.ANSWERS) {
        wanted += margin() + queue.getValue().values().iterator().next();
      } else if (queue.getKey() != Account.COMMANDS) { // it waits for the log, and for no client
        wanted += queue.getValue().values().stream().mapToLong(Long::longValue).sum();
      }
    }
    if (wanted > 0) {
      long least = Math.min(ClientMemory.SMALL, halfOfFairShare());
      evictDownTo(
          lendable() - wanted, client -> client.claim() > least && client.owner().isStalled());
    }
    settle();
  }

  private void countFrozen() {
    long oldest = clients.stream().mapToLong(ClientMemory::frozen).max().orElse(0);
    add(Account.FROZEN, oldest - used(Account.FROZEN));
  }

  private void settle() {
    isScheduled = false;
    if (queues.containsKey(Account.REQUESTS)) {
      followPlan(); // large writes shrink it faster than the sweeps come
    }
    long least = halfOfFairShare();
    evictDownTo(size + used(Account.RESULTS), client -> client.claim() > least);
    List.copyOf(queues.keySet()).forEach(this::resumeQueue);
  }

  /** A client with less is not the cause of a shortage. */
  private long halfOfFairShare() {
    return size / 2 / Math.max(1, clients.size());
  }

  private void evictDownTo(long target, Predicate<ClientMemory> mayEvict) {
    if (total <= target) {
      return;
    }
    List<ClientMemory> victims = new ArrayList<>(clients.stream().filter(mayEvict).toList());
    victims.sort(
        Comparator.comparing(ClientMemory::isEvictedLast)
            .thenComparingLong(client -> -client.claim()));
    for (int i = 0; i < victims.size() && total > target; i++) {
      victims.get(i).owner().evict();
      victims.get(i).close();
    }
  }

  /** A client that joins the queue again meanwhile has to wait for the next release. */
  private void resumeQueue(Account account) {
    Map<ClientMemory, Long> queue = queues.getOrDefault(account, new LinkedHashMap<>());
    for (int left = queue.size(); left > 0 && !queue.isEmpty(); left--) {
      boolean isOfRequests = account == Account.REQUESTS;
      ClientMemory first =
          isOfRequests && finisher != null && queue.containsKey(finisher)
              ? finisher
              : queue.keySet().iterator().next();
      long bytes = queue.getOrDefault(first, 0L);
      if (!(isOfRequests ? admitsRequest(first, bytes) : admits(account, bytes))) {
        return;
      }
      requestProgress += isOfRequests ? 1 : 0;
      dequeue(first, account);
      resumed = first;
      first.owner().resume();
      resumed = null;
    }
  }
}
