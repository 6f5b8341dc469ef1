package synod.server.call;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Rules;
import synod.commands.usage.Trait;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Fingerprint;

/** The keys that a client watches, and the commands that it has queued since {@code MULTI}. */
public final class Transaction {
  private static final int NOT_OPEN = -1;

  /** The memory of a queued command besides its bytes. */
  private static final int OVERHEAD = 256;

  /** The same for a watched key. */
  private static final int WATCH_OVERHEAD = 96;

  /** More missing keys would evict each other from the state's table, and no EXEC would succeed. */
  public static final int MAX_MISSING = Rules.NEWEST.prices().quotas().missingKeys();

  /** No key has this version, so {@code EXEC} aborts unless the log has given another one. */
  public static final long UNKNOWN_VERSION = Long.MAX_VALUE;

  private final ClientMemory memory;
  private final Map<DatabaseKey, Long> watched = new LinkedHashMap<>();
  private List<List<Bytes>> calls = new ArrayList<>();
  private List<OfServer> ofServer = new ArrayList<>();
  private long bytes;
  private long arguments;

  /** The memory that is counted for queued commands, until {@link #takeMemory}. */
  private long held;

  /** The memory that is counted for watched keys. */
  private long watching;

  /** How many of the watched keys were missing. */
  private int missing;

  /**
   * A {@code WATCH} was refused. EXEC must fail, since a pipelining client may not have noticed.
   */
  private boolean lacksWatch;

  private int refusals;

  /** The sum of {@link Fingerprint#ofQueued} over the commands up to the last refused one. */
  private long hashOfStart;

  // The numbers of the queued commands among them.
  private int hashedCalls;
  private int hashedOfServer;

  /** A refused command was too large to be read. */
  private boolean lacksWords;

  private boolean needsLog;
  private OptionalInt selected = OptionalInt.empty();

  /** The number of queued commands. */
  private int size = NOT_OPEN;

  /** A command that the server answers itself. {@code place} is its index in the reply to EXEC. */
  public record OfServer(int place, Request request, Optional<CommandSpec> spec) {}

  Transaction(ClientMemory memory) {
    this.memory = memory;
  }

  public boolean isOpen() {
    return size != NOT_OPEN;
  }

  /** As CLIENT LIST shows it: -1 without a transaction. */
  int size() {
    return size;
  }

  public void open() {
    size = 0;
  }

  public long bytes() {
    return bytes;
  }

  public long arguments() {
    return arguments;
  }

  public void queue(Call call) {
    calls.add(call.arguments());
    needsLog |= !call.has(Trait.RIDES) || call.has(Trait.RUNS_SCRIPT);
    count(call.request());
  }

  /** Queues a command that is not for the log. */
  public void queueForServer(Call call) {
    ofServer.add(new OfServer(size, call.request(), call.spec()));
    count(call.request());
  }

  private void count(Request request) {
    bytes += request.bytes();
    arguments += request.arguments().size();
    memory.add(Account.REQUESTS, OVERHEAD + request.bytes());
    held += OVERHEAD + request.bytes();
    size = calls.size() + ofServer.size();
  }

  /** A command was refused. If a transaction is open, it will be refused too. */
  public void fail(Request refused) {
    if (isOpen()) {
      hashOfStart = hashOfQueued() + Fingerprint.ofQueued(size + refusals, refused.arguments());
      hashedCalls = calls.size();
      hashedOfServer = ofServer.size();
      lacksWords |= refused.refusal().isPresent();
      refusals++;
    }
  }

  /** The hash of all commands since {@code MULTI}, the refused ones too; 0 if it is not known. */
  public long fingerprint(int database) {
    return isOpen() && !lacksWords ? Fingerprint.ofTransaction(database, hashOfQueued()) : 0;
  }

  private long hashOfQueued() {
    long sum = hashOfStart;
    int call = hashedCalls;
    int local = hashedOfServer;
    for (int place = call + local; place < size; place++) {
      boolean isLocal = local < ofServer.size() && ofServer.get(local).place() == place;
      List<Bytes> words = isLocal ? ofServer.get(local++).request().arguments() : calls.get(call++);
      sum += Fingerprint.ofQueued(place + refusals, words);
    }
    return sum;
  }

  public int refusals() {
    return refusals;
  }

  public boolean hasFailed() {
    return refusals > 0 || lacksWatch || !canWatchAllMissing();
  }

  /**
   * Counts the memory for keys that are about to be watched. If there is none, the next transaction
   * is refused.
   */
  public boolean reserveWatch(int database, List<Bytes> keys) {
    long bytes = 0;
    for (Bytes key : keys) {
      bytes +=
          watched.containsKey(new DatabaseKey(database, key)) ? 0 : WATCH_OVERHEAD + key.size();
    }
    if (!memory.mayTake(Account.REQUESTS, bytes)) {
      lacksWatch = true;
      return false;
    }
    memory.add(Account.REQUESTS, bytes);
    watching += bytes;
    return true;
  }

  /**
   * Watches a key. The first version counts if it is watched twice.
   *
   * @return whether the key is missing, and should get a version from the log
   */
  public boolean watch(DatabaseKey key, long version) {
    boolean isMissing = watched.putIfAbsent(key, version) == null && version == 0;
    missing += isMissing ? 1 : 0;
    return isMissing;
  }

  /** Whether the state can tell a change of each missing key. If not, {@code EXEC} is refused. */
  public boolean canWatchAllMissing() {
    return missing <= MAX_MISSING;
  }

  public void replaceVersion(DatabaseKey key, long version) {
    watched.replace(key, version);
  }

  public void unwatch() {
    watched.clear();
    missing = 0;
    memory.add(Account.REQUESTS, -watching);
    watching = 0;
    lacksWatch = false;
  }

  /** The database that the last queued {@code SELECT} names. */
  public OptionalInt selected() {
    return selected;
  }

  public void select(int database) {
    selected = OptionalInt.of(database);
  }

  public List<OfServer> ofServer() {
    return ofServer;
  }

  /** The arguments of the queued commands for the log. */
  public List<List<Bytes>> calls() {
    return calls;
  }

  /** The arguments of all queued commands, in their order. */
  public List<List<Bytes>> all() {
    if (ofServer.isEmpty()) {
      return calls;
    }
    List<List<Bytes>> all = new ArrayList<>(calls);
    ofServer.forEach(local -> all.add(local.place(), local.request().arguments()));
    return all;
  }

  public Command.Transaction command(CallLimits limits) {
    return new Command.Transaction(watched(), calls, limits);
  }

  public List<Command.Transaction.Watched> watched() {
    List<Command.Transaction.Watched> keys = new ArrayList<>();
    watched.forEach((key, version) ->
        keys.add(new Command.Transaction.Watched(key.database(), key.name(), version)));
    return keys;
  }

  /** Whether {@code EXEC} will change nothing that the later requests of the client depend on. */
  public boolean concernsOnlyTheStore() {
    return isOpen() && ofServer.isEmpty() && selected.isEmpty();
  }

  /** Whether {@code EXEC} is a read, which needs no slot. */
  public boolean onlyReads() {
    return concernsOnlyTheStore() && !needsLog && !calls.isEmpty() && watched.isEmpty();
  }

  /** Hands the memory of the queued commands to the caller, which runs the result to release it. */
  public Runnable takeMemory() {
    long taken = held;
    held = 0;
    return () -> memory.add(Account.REQUESTS, -taken);
  }

  /** Forgets the queued commands and the watched keys. */
  public void end() {
    unwatch();
    takeMemory().run();
    calls = new ArrayList<>();
    ofServer = new ArrayList<>();
    bytes = 0;
    arguments = 0;
    refusals = 0;
    hashOfStart = 0;
    hashedCalls = 0;
    hashedOfServer = 0;
    lacksWords = false;
    needsLog = false;
    selected = OptionalInt.empty();
    size = NOT_OPEN;
  }
}
