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
 *       are taken. The next sixteenth is for accounts within their own parts, and the last one for
 *       what can neither wait nor be refused. So clients that can wait make nobody pay.
 *   <li>Clients that wait for an account get their turns in the order in which they asked.
 *   <li>If more than all memory is in use, the clients that hold the most are disconnected.
 *   <li>While a client waits or is refused, so are the largest of those that have stalled.
 * </ol>
 */
@SuppressWarnings("EnumOrdinal") // the order is not stored
public final class Accounts {
  static final int COUNT = Account.values().length;

  final SharedStrings strings = new SharedStrings(this);

  private final LongSupplier planned;
  private final long[] used = new long[COUNT];
  private final Set<Share> clients = new LinkedHashSet<>();

  /** The clients that wait for an account, and the bytes that they need. No line is empty. */
  private final Map<Account, Map<Share, Long>> lines = new EnumMap<>(Account.class);

  private long size;
  private long total;
  private long ceiling = Long.MAX_VALUE;

  /** The answers that commands under way are expected to get. They take no memory yet. */
  private long expected;

  /** The part of {@link Account#ANSWERS} that was expected, and so has waited for its room. */
  long foreseen;

  /** The most that a client was refused since the last sweep. */
  private long refused;

  /** The client that held the most at the last search. A request may ask for each argument. */
  private @Nullable Share large;

  private @Nullable Share resumed;
  private Consumer<Runnable> later = task -> {};
  private boolean isScheduled;

  /** {@code planned}: the bytes of all accounts together. Each {@link #sweep} asks again. */
  public Accounts(LongSupplier planned) {
    this.planned = planned;
    this.size = planned.getAsLong();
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
  }

  public Share share() {
    return new Share(this);
  }

  // ---------------------------------------------------------------- figures

  public long size() {
    return size;
  }

  /**
   * The setting {@code clients.max-memory}. It bounds what gains nothing from a larger heap, such
   * as the commands under way and the backlog of one subscriber.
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

  /** Within this part an account goes before those that borrow. */
  public long own(Account account) {
    return Math.min(size / Account.PARTS * account.parts(), most(account));
  }

  /** How far an account can grow now. */
  public long capacity(Account account) {
    return Math.min(most(account), Math.max(own(account), used(account) + lendable() - total));
  }

  private long lendable() {
    return size - size / 8;
  }

  /** Commands have copies at all replicas, and encoded bytes lie outside the heap. */
  private long most(Account account) {
    return switch (account) {
      case COMMANDS -> Math.min(size / Account.PARTS * account.parts(), ceiling / 2);
      case OUTPUT -> ceiling;
      default -> Long.MAX_VALUE;
    };
  }

  /** An empty account takes one item of any size. */
  public boolean hasRoom(Account account, long bytes) {
    long before = used(account);
    if (before < own(account)) {
      // A command is counted already, and results leave within one turn of the event loop.
      boolean addsNothing = account == Account.COMMANDS || account == Account.RESULTS;
      return before == 0 || addsNothing || total + bytes <= size - size / 16;
    }
    return before + bytes < capacity(account);
  }

  /**
   * Whether all writes should wait, because answers that nobody has expected fill the memory.
   * Stalled clients pay meanwhile.
   */
  public boolean lacksRoomForAnswers() {
    boolean lacks =
        used(Account.ANSWERS) - foreseen >= own(Account.ANSWERS)
            && !hasRoom(Account.ANSWERS, margin());
    refused = lacks ? Math.max(refused, margin()) : refused;
    return lacks;
  }

  /** So much stays free for answers that are larger than expected. */
  private long margin() {
    return size / 4;
  }

  /** A command with an answer of about so many bytes begins, or ends if they are negative. */
  public void expectAnswer(long bytes) {
    expected += bytes;
    add(Account.ANSWERS, 0); // the line may go on
  }

  /** Whether a client that could wait may have so many bytes. */
  boolean admits(Account account, long bytes) {
    if (account != Account.ANSWERS) {
      return hasRoom(account, bytes);
    }
    long before = used(account) + expected;
    // Each large answer takes a slot, for which the later writes of the gateway wait.
    return expected < ceiling
        && (before < own(account) || before + bytes + margin() < capacity(account));
  }

  /** Whether a client holds an equal string already: see {@link Share#send}. */
  public boolean isSending(Bytes string) {
    return strings.has(string);
  }

  /** Counts memory that belongs to no single client. Negative bytes are released. */
  public void add(Account account, long bytes) {
    used[account.ordinal()] += bytes;
    total += bytes;
    if (!isScheduled && (bytes > 0 ? total > size : !lines.isEmpty())) {
      isScheduled = true;
      later.accept(this::settle);
    }
  }

  // ---------------------------------------------------------------- clients

  void enter(Share client) {
    clients.add(client);
  }

  void leave(Share client) {
    clients.remove(client);
    lines.values().forEach(line -> line.remove(client));
    lines.values().removeIf(Map::isEmpty);
    if (client.frozen() > 0) {
      countFrozen();
    }
  }

  /** {@code claim}: what the client would hold with these bytes. */
  boolean grantsAtExpense(long claim, long bytes) {
    if (claim <= Share.SMALL) {
      return true;
    }
    if (large == null || large.claim() < 2 * claim) {
      large = clients.stream().max(Comparator.comparingLong(Share::claim)).orElse(null);
    }
    boolean grants = large != null && large.claim() >= 2 * claim;
    refused = grants ? refused : Math.max(refused, bytes);
    return grants;
  }

  boolean isNext(Share client, Account account) {
    return client.equals(resumed) || !lines.containsKey(account);
  }

  void queue(Share client, Account account, long bytes) {
    lines.computeIfAbsent(account, first -> new LinkedHashMap<>()).put(client, bytes);
  }

  // ---------------------------------------------------------------- shortage

  /** Follows the plan, and ends a shortage that stalled clients cause. Call it now and then. */
  public void sweep() {
    size = planned.getAsLong();
    clients.forEach(Share::measureFrozen);
    countFrozen();
    long wanted = refused;
    refused = 0;
    for (var line : lines.entrySet()) {
      if (line.getKey() == Account.ANSWERS) {
        wanted += margin() + line.getValue().values().iterator().next();
      } else if (line.getKey() != Account.COMMANDS) { // it waits for the log, and for no client
        wanted += line.getValue().values().stream().mapToLong(Long::longValue).sum();
      }
    }
    if (wanted > 0) {
      long least = Math.min(Share.SMALL, halfOfEqualShare());
      evictDownTo(
          lendable() - wanted, client -> client.claim() > least && client.owner().isStalled());
    }
    settle();
  }

  private void countFrozen() {
    long oldest = clients.stream().mapToLong(Share::frozen).max().orElse(0);
    add(Account.FROZEN, oldest - used(Account.FROZEN));
  }

  private void settle() {
    isScheduled = false;
    long least = halfOfEqualShare();
    evictDownTo(size + used(Account.RESULTS), client -> client.claim() > least);
    List.copyOf(lines.keySet()).forEach(this::resumeLine);
  }

  /** A client with less is not the cause of a shortage. */
  private long halfOfEqualShare() {
    return size / 2 / Math.max(1, clients.size());
  }

  private void evictDownTo(long target, Predicate<Share> mayPay) {
    if (total <= target) {
      return;
    }
    List<Share> payers = new ArrayList<>(clients.stream().filter(mayPay).toList());
    payers.sort(Comparator.comparing(Share::paysLast).thenComparingLong(client -> -client.claim()));
    for (int i = 0; i < payers.size() && total > target; i++) {
      payers.get(i).owner().evict();
      payers.get(i).close();
    }
  }

  /** A client that joins the line again meanwhile has to wait for the next release. */
  private void resumeLine(Account account) {
    Map<Share, Long> line = lines.getOrDefault(account, new LinkedHashMap<>());
    for (int turns = line.size(); turns > 0 && !line.isEmpty(); turns--) {
      Share first = line.keySet().iterator().next();
      if (!admits(account, line.getOrDefault(first, 0L))) {
        return;
      }
      line.remove(first);
      lines.values().removeIf(Map::isEmpty);
      resumed = first;
      first.owner().resume();
      resumed = null;
    }
  }
}
