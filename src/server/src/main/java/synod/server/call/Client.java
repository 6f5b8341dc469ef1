package synod.server.call;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.acl.Denial;
import synod.acl.Rights;
import synod.acl.User;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.CommandError;
import synod.heap.ClientMemory;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/** The state of a client's connection that commands read and set, such as its name and protocol. */
public final class Client {
  /** The error for a plaintext client on a TLS port. */
  public static final String NO_TLS =
      "this port speaks TLS: connect with it, such as by 'redis-cli --tls' or 'rediss://'";

  private static final String LOOPBACK_6 = "0:0:0:0:0:0:0:1";

  private final long id;
  private final String address;
  private final String localAddress;
  private final String host;
  private final boolean isLocal;
  private final ClientMemory memory;
  private final Transaction transaction;
  private final LibraryQuirks quirks = new LibraryQuirks();
  private final long connectedAt;
  private int protocol = 2;
  private int database;
  private long session;

  // See isSenderOf.
  private long unownedSession;
  private @Nullable CommandId unusedNumber;
  private Outcome.@Nullable Unknown lastUnknown;

  private String lastCommand = "NULL";
  private boolean isToFollower;
  private boolean monitoring;
  private boolean waiting;
  private boolean touchesKeys = true;
  private boolean mayOnlyAskReadiness;
  private boolean isInReserve;
  private Optional<User> user = Optional.empty();
  private @Nullable String shownUser;
  private Bytes userId = Bytes.EMPTY;
  private final Login login = new Login();
  private boolean isUnlimited;
  private Replies replies = Replies.ALL;
  private String name = "";
  private String libraryName = "";
  private String libraryVersion = "";
  private Optional<ClientTracker> tracker = Optional.empty();
  private Optional<Feed> invalidations = Optional.empty();
  private final Queue<List<Bytes>> feedRequests = new ArrayDeque<>(0);

  public Client(
      long id,
      SocketAddress address,
      SocketAddress localAddress,
      ClientMemory memory,
      long connectedAt) {
    this.connectedAt = connectedAt;
    this.memory = memory;
    this.transaction = new Transaction(memory);
    this.id = id;
    this.address = hostAndPort(address);
    this.host = host(address);
    this.isLocal =
        host.startsWith("127.") || host.equals(LOOPBACK_6) || host.equals(host(localAddress));
    this.localAddress = hostAndPort(localAddress);
  }

  private static String hostAndPort(SocketAddress address) {
    String text = String.valueOf(address);
    return text.substring(text.indexOf('/') + 1);
  }

  private static String host(SocketAddress address) {
    return address instanceof InetSocketAddress inet
        ? inet.getAddress().getHostAddress()
        : String.valueOf(address);
  }

  /** The client's address without the port. */
  public String host() {
    return host;
  }

  /** Whether the client connects from loopback or from the server's own address. */
  public boolean isLocal() {
    return isLocal;
  }

  /** By the clock of the loop. */
  public long connectedAt() {
    return connectedAt;
  }

  public long id() {
    return id;
  }

  public String address() {
    return address;
  }

  public String localAddress() {
    return localAddress;
  }

  /** The name of an unknown command is empty, and is ignored. */
  public void setLastCommand(String command) {
    if (!command.isEmpty() && !command.equals(lastCommand)) {
      lastCommand = command;
      quirks.sends(command);
    }
  }

  public String lastCommand() {
    return lastCommand;
  }

  /** Names the client for an operator, in the format of CLIENT LIST. */
  public String label() {
    String named = name.isEmpty() ? "" : " name=" + name;
    return "id=" + id + " addr=" + address + " user=" + shownUser() + named;
  }

  public ClientMemory memory() {
    return memory;
  }

  public Transaction transaction() {
    return transaction;
  }

  /** Present while {@code CLIENT TRACKING} is on. */
  public Optional<ClientTracker> tracker() {
    return tracker;
  }

  public void setTracker(Optional<ClientTracker> next) {
    tracker = next;
  }

  /** The id in {@code REDIRECT}: 0 without one, -1 without tracking. */
  public long redirect() {
    return tracker.map(ClientTracker::redirect).orElse(-1L);
  }

  /** Present once the client has tracked keys, or another one has redirected to it. */
  public Optional<Feed> invalidations() {
    return invalidations;
  }

  /** Whether invalidation messages must precede the next reply. */
  public boolean hasInvalidationsDue() {
    return invalidations.isPresent() && protocol() == 3 && invalidations.get().hasNext();
  }

  public void setInvalidations(Feed queue) {
    invalidations = Optional.of(queue);
  }

  /**
   * Whether a client with Cluster support takes this replica for a follower: it has sent {@code
   * READONLY} while the replica did not lead. It may not hear of a later change of the leader.
   */
  public boolean isToFollower() {
    return isToFollower;
  }

  public void setToFollower(boolean on) {
    isToFollower = on;
  }

  /** The request of the feed that the client follows, and then those whose feeds will begin. */
  public Queue<List<Bytes>> feedRequests() {
    return feedRequests;
  }

  public void setMonitoring(boolean on) {
    monitoring = on;
  }

  /** Whether reads count as use for cache eviction. {@code CLIENT NO-TOUCH ON} turns that off. */
  public boolean touchesKeys() {
    return touchesKeys;
  }

  public void setTouchesKeys(boolean on) {
    touchesKeys = on;
  }

  /** Whether the client is blocked in a command such as {@code BLPOP}. */
  public boolean isWaiting() {
    return waiting;
  }

  public void setWaiting(boolean on) {
    waiting = on;
  }

  public void refuseAllButReadiness() {
    mayOnlyAskReadiness = true;
  }

  public boolean mayOnlyAskReadiness() {
    return mayOnlyAskReadiness;
  }

  /** Whether its connection is beyond the limit, and so only for an operator or a health check. */
  public boolean isInReserve() {
    return isInReserve;
  }

  void setInReserve(boolean on) {
    isInReserve = on;
  }

  /** The RESP version: 2 or 3. */
  public int protocol() {
    return protocol;
  }

  public void setProtocol(int version) {
    protocol = version;
  }

  /** The database of the next request. A request that has started has its own: {@link Call}. */
  public int database() {
    return database;
  }

  public void setDatabase(int number) {
    database = number;
  }

  /** The session in which the client numbers its commands, or 0. */
  public long session() {
    return session;
  }

  public void setSession(long sessionId) {
    session = sessionId;
  }

  /** The last {@code SYNOD DO} that was answered without the log. */
  public @Nullable CommandId unusedNumber() {
    return unusedNumber;
  }

  public void setUnusedNumber(CommandId id) {
    unusedNumber = id;
  }

  /** The client has opened this session, and the log is too old to record its user. */
  public void setUnownedSession(long sessionId) {
    unownedSession = sessionId;
  }

  void setLastUnknown(Outcome.Unknown outcome) {
    lastUnknown = outcome;
  }

  /** Whether this connection shows the command to be its user's, should the log know no owner. */
  public boolean isSenderOf(long sessionId, long number) {
    return sessionId == unownedSession
        || (lastUnknown != null
            && lastUnknown.session() == sessionId
            && lastUnknown.number() == number);
  }

  public String name() {
    return name;
  }

  public void setName(String newName) {
    name = newName;
    quirks.setConnectionName(newName);
  }

  public String libraryName() {
    return libraryName;
  }

  public String libraryVersion() {
    return libraryVersion;
  }

  public void setLibraryName(String library) {
    libraryName = library;
    quirks.setLibrary(library);
  }

  public LibraryQuirks quirks() {
    return quirks;
  }

  public void setLibraryVersion(String version) {
    libraryVersion = version;
  }

  /** Empty if the client has to log in. */
  public Optional<User> user() {
    return user;
  }

  /** The name of the user for a log or a list. */
  public String shownUser() {
    if (shownUser == null) {
      shownUser = user.map(User::name).map(UserText::show).orElse("(none)");
    }
    return shownUser;
  }

  public void setUser(Optional<User> next) {
    user = next;
    shownUser = null;
    Bytes id = next.map(UserId::of).orElse(Bytes.EMPTY);
    if (!id.equals(userId)) {
      unownedSession = 0;
      lastUnknown = null;
    }
    userId = id;
    isUnlimited = next.filter(one -> one.rights().areUnlimited()).isPresent();
  }

  public Login login() {
    return login;
  }

  public boolean mayDoEverything() {
    return isUnlimited && !mayOnlyAskReadiness;
  }

  public boolean has(Predicate<Rights> right) {
    return isUnlimited || user.map(User::rights).filter(right).isPresent();
  }

  public static CommandError notLoggedIn() {
    return new CommandError(Denial.NO_LOGIN);
  }

  /** Throws a {@link CommandError} if the client has to log in. */
  public Bytes userId() {
    if (user.isEmpty()) {
      throw notLoggedIn();
    }
    return userId;
  }

  /** Which requests get a reply. */
  public enum Replies {
    ALL,
    NONE,
    /** The next request gets none. */
    NOT_NEXT
  }

  public Replies replies() {
    return replies;
  }

  public void setReplies(Replies next) {
    replies = next;
  }

  /** Whether the request that starts now gets a reply. */
  public boolean takesReply() {
    boolean takes = replies == Replies.ALL;
    replies = replies == Replies.NOT_NEXT ? Replies.ALL : replies;
    return takes;
  }

  /** Restores the state of a new connection. */
  public void reset() {
    replies = Replies.ALL;
    protocol = 2;
    database = 0;
    session = 0;
    setName("");
    memory.evictLast(false);
    touchesKeys = true;
    isToFollower = false;
    transaction.end();
  }

  /**
   * What {@code CLIENT LIST} says about the connection itself.
   *
   * @param idle seconds since the last input
   * @param channels subscriptions besides those to patterns and sharded channels
   * @param unread bytes that are not parsed, or of a request that is incomplete
   * @param unsent bytes of replies and messages
   * @param memory all bytes that are charged to the client
   */
  public record Traffic(
      long age,
      long idle,
      int channels,
      int patterns,
      int shards,
      long unread,
      long unsent,
      long memory) {}

  /**
   * Appends the line of CLIENT LIST, with all fields of Redis 7: some libraries need them. Fields
   * for Redis internals are 0.
   */
  public void describe(Traffic traffic, StringBuilder to) {
    to.append("id=").append(id);
    to.append(" addr=").append(address);
    to.append(" laddr=").append(localAddress);
    to.append(" fd=0 name=").append(name);
    to.append(" age=").append(traffic.age());
    to.append(" idle=").append(traffic.idle());
    to.append(" flags=").append(flags(traffic));
    to.append(" db=").append(database);
    to.append(" sub=").append(traffic.channels());
    to.append(" psub=").append(traffic.patterns());
    to.append(" ssub=").append(traffic.shards());
    to.append(" multi=").append(transaction.size());
    to.append(" qbuf=").append(traffic.unread());
    to.append(" qbuf-free=0 argv-mem=0 multi-mem=").append(transaction.bytes());
    to.append(" rbs=0 rbp=0 obl=0 oll=0 omem=").append(traffic.unsent());
    to.append(" tot-mem=").append(traffic.memory());
    to.append(" events=r cmd=").append(lastCommand);
    to.append(" user=").append(shownUser());
    to.append(" redir=").append(redirect());
    to.append(" resp=").append(protocol);
    to.append(" lib-name=").append(libraryName);
    to.append(" lib-ver=").append(libraryVersion);
  }

  public String flags(Traffic traffic) {
    String flags =
        (monitoring ? "O" : "")
            + (waiting ? "b" : "")
            + (traffic.channels() + traffic.patterns() + traffic.shards() > 0 ? "P" : "")
            + (transaction.isOpen() ? "x" : "")
            + tracker.map(ClientTracker::flags).orElse("")
            + (memory.isEvictedLast() ? "e" : "")
            + (touchesKeys ? "" : "T");
    return flags.isEmpty() ? "N" : flags;
  }
}
