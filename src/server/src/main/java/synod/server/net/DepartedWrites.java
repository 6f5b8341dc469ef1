package synod.server.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.ConditionalCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.ConnectionState;
import synod.server.call.Hold;
import synod.server.call.WaitReason;
import synod.store.tables.Hash64;
import synod.transport.ClientScheduler;

/**
 * Keeps a write behind the unfinished writes to its keys that other clients had sent before they
 * left. A client that times out connects again, and its old write must not replace the new one.
 *
 * <ol>
 *   <li>A departed client <em>claims</em> the keys that its writes name, until each write has its
 *       place in the log, has been answered, or is dropped. It claims only what it may write.
 *   <li>A request waits only for clients that had left when it was read. So no two clients wait for
 *       each other, and later departures starve nobody.
 *   <li>The claims of a client are collected when the first write asks, in that write's time
 *       slices.
 *   <li>A claim is a hash of the key's name, whatever its database. So a write may wait for one to
 *       another database, but does not drop it.
 *   <li>No write waits for a client that is <em>stalled</em> by the trial of a script. The writes
 *       of that client which could replace the new one are dropped, with all later ones. Those that
 *       only {@linkplain Trait#ACCUMULATES accumulate} run late. Only a call of the same script
 *       still waits, since it is likely to need a trial too. Its client is then stalled as well.
 * </ol>
 *
 * <p>The order has these limits:
 *
 * <ul>
 *   <li>Of a pipeline that has not started, it covers the first 16,384 arguments ({@link
 *       LookAhead}), as far as the memory for clients allows.
 *   <li>It ends for a client that has only half-closed, and takes none of its replies for about a
 *       second.
 *   <li>Clients that send a script and close must not get just one slot each. So a client that has
 *       left does not wait for a first attempt in flight, unless the client of that attempt has
 *       timed out. If the script turns out to be long, it is overtaken.
 * </ul>
 */
public final class DepartedWrites implements Hold {
  /** A claim and its entry in the tree. */
  private static final int CLAIM_BYTES = 96;

  /** So many claims of a client need no free memory. */
  private static final int FREE_CLAIMS = 16;

  private static final long ALL_KEYS = 0;

  private final ClientScheduler scheduler;
  private final Accounts accounts;
  private final BiPredicate<Client, List<Bytes>> mayRun;
  private final NavigableSet<Claim> claims =
      new TreeSet<>(
          Comparator.comparingLong(Claim::key)
              .thenComparingLong(Claim::departure)
              .thenComparingLong(Claim::request)
              .thenComparing(Claim::replaces));
  private final Map<Claim, Set<Connection>> waiting = new HashMap<>();

  /** Both are in the order of departure. */
  private final Set<Claims> uncollected = new LinkedHashSet<>();

  private final Map<Long, Claims> collected = new LinkedHashMap<>();
  private long departures;

  /** {@code request} counts the requests of the connection, from 0. */
  private record Claim(long key, long departure, long request, boolean replaces) {}

  /** The unfinished writes of a client that has left. */
  interface Writer {
    /** Has to {@link Claims#add} its writes. */
    void collect();

    /** Other clients that have left wait only for this request and later ones. */
    long firstUnsent();

    /** The start of its first trial, if it is stalled. */
    OptionalLong stalledSince();

    /** Whether the script that stalls it is among these commands. */
    boolean awaitsScriptOf(List<List<Bytes>> commands);

    /** Whether any of its writes may reach this database. */
    boolean uses(int database);

    /** This request must not run any more. */
    void drop(long request);
  }

  /** {@code mayRun} tells whether a client has the right to a command. */
  public DepartedWrites(
      ClientScheduler scheduler, Accounts accounts, BiPredicate<Client, List<Bytes>> mayRun) {
    this.mayRun = mayRun;
    this.scheduler = scheduler;
    this.accounts = accounts;
  }

  /** The number of clients that have left so far. */
  long departures() {
    return departures;
  }

  /** The number of those that may still have unfinished writes. */
  int size() {
    return uncollected.size() + collected.size();
  }

  /** A client has left. */
  Claims leaves(ClientMemory memory, Writer writer) {
    Claims own = new Claims(++departures, memory, writer);
    uncollected.add(own);
    return own;
  }

  @Override
  public WaitReason reasonToWait(Call call) {
    if ((uncollected.isEmpty() && collected.isEmpty()) || call.answered()) {
      return WaitReason.NONE;
    }
    List<Long> keys = new ArrayList<>();
    List<List<Bytes>> commands = ConditionalCommands.unfold(UnfinishedWrites.commandsOf(call));
    commands.forEach(command -> keys.addAll(keysOf(command)));
    if (keys.isEmpty()) {
      return WaitReason.NONE;
    }
    Connection connection = call.connection();
    if (!collectUpTo(call.earlierDepartures())) {
      connection.loop().post(connection::wake);
      return WaitReason.DEPARTED_CLIENT;
    }
    boolean hasLeft = connection.state().compareTo(ConnectionState.LEFT) >= 0;
    Set<Claims> stalled = new LinkedHashSet<>();
    Predicate<Claim> isAwaited =
        claim -> {
          Claims owner = ownerOf(claim);
          boolean isPassed =
              owner.writer.stalledSince().isPresent() && !owner.writer.awaitsScriptOf(commands);
          if (isPassed) {
            stalled.add(owner);
          }
          return !isPassed && (!hasLeft || claim.key() == ALL_KEYS || !isSent(claim));
        };
    Claim claim = claimOn(keys, call.earlierDepartures(), isAwaited);
    call.profile().endTrial();
    if (claim == null) {
      stalled.removeIf(
          owner -> !owner.writer.uses(call.client().database()) && !nameDatabases(commands));
      stalled.forEach(owner -> owner.overtake(permittedKeys(call.client(), commands)));
      return WaitReason.NONE;
    }
    ownerOf(claim).writer.stalledSince().ifPresent(call.profile()::beginTrial);
    waiting.computeIfAbsent(claim, first -> new LinkedHashSet<>()).add(connection);
    return WaitReason.DEPARTED_CLIENT;
  }

  /** Whether any of the commands uses a database besides the selected one, or selects one. */
  static boolean nameDatabases(List<List<Bytes>> commands) {
    return commands.stream()
        .flatMap(command -> RedisCommands.find(new Arguments(command)).stream())
        .anyMatch(known -> known.usage().rights().databases() != NamedDatabases.NONE);
  }

  private Claims ownerOf(Claim claim) {
    return Objects.requireNonNull(collected.get(claim.departure()));
  }

  private List<Long> permittedKeys(Client client, List<List<Bytes>> commands) {
    return commands.stream()
        .filter(command -> mayRun.test(client, command))
        .flatMap(command -> keysOf(command).stream())
        .toList();
  }

  /** A claim on one of the keys, by a client that has left up to this departure. */
  private @Nullable Claim claimOn(List<Long> keys, long departure, Predicate<Claim> counts) {
    Claim found = lastClaim(ALL_KEYS, departure, counts);
    for (int i = 0; i < keys.size() && found == null; i++) {
      long key = keys.get(i);
      found = key == ALL_KEYS ? anyClaim(departure, counts) : lastClaim(key, departure, counts);
    }
    return found;
  }

  private boolean isSent(Claim claim) {
    return claim.request() < ownerOf(claim).writer.firstUnsent();
  }

  /** Returns false if the time slice has ended before that. */
  private boolean collectUpTo(long departure) {
    for (int done = 0; !uncollected.isEmpty(); done++) {
      Claims next = uncollected.iterator().next();
      if (next.departure > departure) {
        break;
      }
      if (done > 0 && scheduler.isSliceOver()) {
        return false;
      }
      uncollected.remove(next);
      collected.put(next.departure, next);
      next.writer.collect();
    }
    return true;
  }

  /** A client's requests are sent in order, so its last claim stands for its earlier ones. */
  private @Nullable Claim lastClaim(long key, long departure, Predicate<Claim> counts) {
    Claim last = claims.floor(new Claim(key, departure, Long.MAX_VALUE, true));
    while (last != null && last.key() == key && !counts.test(last)) {
      last = claims.lower(new Claim(key, last.departure(), Long.MIN_VALUE, true));
    }
    return last != null && last.key() == key ? last : null;
  }

  private @Nullable Claim anyClaim(long departure, Predicate<Claim> counts) {
    return collected.values().stream()
        .takeWhile(each -> each.departure <= departure)
        .filter(each -> !each.own.isEmpty())
        .map(each -> each.own.getLast())
        .filter(counts)
        .findFirst()
        .orElse(null);
  }

  /** The hashes of the keys that a command may write. A script must declare its keys. */
  private static List<Long> keysOf(List<Bytes> command) {
    Arguments arguments = new Arguments(command);
    Usage usage = RedisCommands.find(arguments).map(RedisCommand::usage).orElse(null);
    if (usage == null || !usage.kind().isWrite() || !usage.accepts(command.size())) {
      return List.of();
    }
    if (usage.keys() == Keys.NONE && usage.isIn(Category.KEYSPACE)) {
      return List.of(ALL_KEYS);
    }
    return usage.keys().of(arguments).stream().map(key -> Hash64.mix(0, key) | 1).toList();
  }

  /** The claims of one departed client. */
  final class Claims {
    private final long departure;
    private final ClientMemory memory;
    private final Writer writer;
    private long wokenBelow;

    /** In the order of their requests. */
    private final Deque<Claim> own = new ArrayDeque<>(0);

    private Claims(long departure, ClientMemory memory, Writer writer) {
      this.departure = departure;
      this.memory = memory;
      this.writer = writer;
    }

    /** Claims the keys of a command. Call it in the order of the requests. */
    void add(long request, List<Bytes> command) {
      boolean replaces =
          RedisCommands.find(new Arguments(command))
              .filter(known -> known.usage().has(Trait.ACCUMULATES))
              .isEmpty();
      for (long key : keysOf(command)) {
        Claim claim = new Claim(key, departure, request, replaces);
        if (hasMemory() && claims.add(claim)) {
          own.add(claim);
          memory.add(Account.REQUESTS, CLAIM_BYTES);
        }
      }
    }

    private boolean hasMemory() {
      return own.size() < FREE_CLAIMS
          || (long) claims.size() * CLAIM_BYTES < accounts.own(Account.REQUESTS) / 2;
    }

    boolean isEmpty() {
      return own.isEmpty();
    }

    /** Ends the claims of all requests but those from {@code first} to before {@code end}. */
    void keepOnly(long first, long end) {
      while (!own.isEmpty() && own.getFirst().request() < first) {
        end(own.removeFirst());
      }
      while (!own.isEmpty() && own.getLast().request() >= end) {
        end(own.removeLast());
      }
    }

    /** Wakes the clients that wait for a request which has been sent since the last call. */
    void wakeBehindSent() {
      long end = writer.firstUnsent();
      if (end > wokenBelow) {
        own.stream().takeWhile(claim -> claim.request() < end).forEach(this::wakeBehind);
      }
      wokenBelow = end;
    }

    void wakeAll() {
      own.forEach(this::wakeBehind);
    }

    /** A write to these keys goes first. */
    private void overtake(List<Long> keys) {
      if (keys.isEmpty()) {
        return;
      }
      Stream<Claim> overtaken =
          keys.contains(ALL_KEYS)
              ? own.stream()
              : Stream.concat(Stream.of(ALL_KEYS), keys.stream()).flatMap(this::onKey);
      overtaken.filter(Claim::replaces).mapToLong(Claim::request).min().ifPresent(writer::drop);
    }

    private Stream<Claim> onKey(long key) {
      return claims
          .subSet(new Claim(key, departure, 0, false), new Claim(key, departure + 1, 0, false))
          .stream();
    }

    /** Ends all claims, and makes no further ones. */
    void close() {
      keepOnly(0, 0);
      uncollected.remove(this);
      collected.remove(departure);
    }

    private void end(Claim claim) {
      claims.remove(claim);
      memory.add(Account.REQUESTS, -CLAIM_BYTES);
      wakeBehind(claim);
    }

    private void wakeBehind(Claim claim) {
      Set<Connection> woken = waiting.remove(claim);
      if (woken != null) {
        woken.forEach(Connection::wake);
      }
    }
  }
}
