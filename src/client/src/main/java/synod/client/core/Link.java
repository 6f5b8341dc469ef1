package synod.client.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.client.core.Replies.Failure;
import synod.client.core.Replies.Push;

/**
 * Keeps one connection to some replica. It matches replies with requests, and moves to the next
 * address when the replica fails, is silent or has left the cluster.
 */
final class Link {
  private static final long RECONNECT_DELAY = 50 * Timers.MILLISECOND;

  /** A replica needs much processor time to check a password. */
  private static final long DELAY_AFTER_REJECTION = Timers.SECOND;

  /**
   * While a second connection fails, the first one does its work. So it retries after 1 to 16 s.
   */
  private static final int MAX_DOUBLINGS_OF_DELAY = 4;

  /** Members that leave may be switched off soon after the change. */
  private static final long HEARTBEAT = Timers.SECOND;

  private final ClientCore.Settings settings;
  private final Environment environment;
  private final Timers timers;
  private final Listener listener;
  private final Diagnosis diagnosis;
  private final ReplyTimeout replyTimeout;
  private final Timers.Timer reconnect;
  private final Timers.Timer heartbeat;

  /** The receivers of the replies that are still to come, in order. */
  private final Deque<Consumer<Object>> awaited = new ArrayDeque<>();

  private Optional<Attempt> attempt = Optional.empty();
  private Addresses addresses;
  private String address = "";
  private Optional<String> clusterId = Optional.empty();
  private boolean followsAnother;
  private Dialing dialing = Dialing.IDLE;
  private boolean isReady;
  private boolean isAtFormerMember;

  /** False for a user without the right. */
  private boolean tellsMembers;

  /** Since then the replica owes a reply, and has sent none. */
  private long silentSince;

  /** The connections that have failed since a replica last served a request. */
  private long failures;

  private enum Dialing {
    /** Nobody needs a connection, or the link is closed. */
    IDLE,
    /** The timer for the next attempt runs. */
    DELAYED,
    /** It has a connection, which may not be ready yet. */
    ACTIVE
  }

  /** The events of all connections, one after the other. */
  interface Listener {
    void connected();

    /** No reply to an earlier request will come. */
    void disconnected();

    /** The next connection leads to a store in which known versions and sessions mean nothing. */
    void storeReplaced();

    void pushed(Push message);

    /** Called once a second on a ready connection. It may send requests. */
    void heartbeat();

    /** If not, the link makes no further attempt until {@link #resume}. */
    boolean isNeeded();
  }

  Link(ClientCore.Settings settings, Environment environment, Timers timers, Listener listener) {
    this.settings = settings;
    this.environment = environment;
    this.timers = timers;
    this.listener = listener;
    this.addresses = new Addresses(settings.addresses());
    this.diagnosis = new Diagnosis(settings.addresses().size());
    this.replyTimeout = new ReplyTimeout(settings);
    this.reconnect = timers.timer(this::connect);
    this.heartbeat = timers.timer(this::sendHeartbeat);
  }

  /** Connects to one of the given addresses. */
  void open() {
    addresses.beginAt(environment.random().nextInt(settings.addresses().size()));
    connectAfter(0);
  }

  /** Connects to the replica of another link. It moves on by itself, but never to another store. */
  void follow(Link first) {
    followsAnother = true;
    failures = 0;
    clusterId = first.clusterId;
    addresses = first.addresses.copyBeginningAt(first.address);
    replyTimeout.follow(first.replyTimeout);
    diagnosis.admitted();
    connectAfter(0);
  }

  /** Connects again if the link has stopped trying. */
  void resume() {
    if (dialing == Dialing.IDLE) {
      connectAfter(0);
    }
  }

  /** Whether it has a connection, or is making one. */
  boolean isActive() {
    return dialing == Dialing.ACTIVE;
  }

  /** Whether it has tried each replica in vain. */
  boolean hasFailedEverywhere() {
    return !isReady && failures > addresses.count();
  }

  boolean isReady() {
    return isReady;
  }

  /** A retry is useless at a replica that has left the cluster. */
  boolean isAtFormerMember() {
    return isAtFormerMember;
  }

  /** The receiver gets the reply, unless the connection ends before. */
  void send(List<byte[]> words, Consumer<Object> receiver) {
    boolean isAlone = awaited.isEmpty();
    if (isAlone) {
      silentSince = timers.now();
    }
    awaited.add(receiver);
    attempt.orElseThrow().connection.send(words, isAlone);
  }

  // ---------------------------------------------------------------- connecting

  private void connectAfter(long delay) {
    dialing = Dialing.DELAYED;
    reconnect.start(delay);
  }

  private void connect() {
    if (!listener.isNeeded()) {
      dialing = Dialing.IDLE;
      return;
    }
    dialing = Dialing.ACTIVE;
    address = addresses.next();
    silentSince = timers.now();
    attempt = Optional.of(new Attempt());
  }

  private void greet() {
    Origin origin = environment.origin();
    send(Request.words("HELLO", 3, "SETNAME", origin.process()), reply -> require(reply, ""));
    // A user without the right to these can still work.
    send(Request.words("CLIENT", "SETINFO", "LIB-NAME", Origin.LIBRARY), _ -> {});
    send(Request.words("CLIENT", "SETINFO", "LIB-VER", origin.version()), _ -> {});
    int database = settings.database();
    if (database != 0) {
      send(
          Request.words("SELECT", database),
          reply -> require(reply, "it refuses database " + database + ": "));
    }
    tellsMembers = true;
    sendHeartbeat();
  }

  private void require(Object reply, String context) {
    if (reply instanceof Failure failure) {
      boolean isMistake = failure.isPermanent() && !failure.isAboutMaxClients();
      drop(
          isMistake ? Connection.Fault.REJECTED : Connection.Fault.BROKEN,
          context + failure.text());
    }
  }

  private void sendHeartbeat() {
    if (isReady) {
      listener.heartbeat();
    }
    if (tellsMembers) {
      send(Request.words("SYNOD", "MEMBERS"), this::learnMembers);
    } else {
      send(Request.words("HELLO", 3), reply -> heartbeat.start(HEARTBEAT));
    }
  }

  /** Another cluster may have taken over the address of a member. Only given addresses count. */
  private void meetAnotherStore(String id) {
    drop(Connection.Fault.BROKEN, "it has another cluster id");
    if (!followsAnother && settings.addresses().contains(address)) {
      clusterId = Optional.of(id);
      addresses = new Addresses(settings.addresses());
      addresses.beginAt(settings.addresses().indexOf(address));
      listener.storeReplaced();
    }
  }

  private void learnMembers(Object reply) {
    Optional<String> told = MemberList.clusterId(reply);
    clusterId = clusterId.or(() -> told);
    if (told.isPresent() && !told.equals(clusterId)) {
      meetAnotherStore(told.get());
      return;
    }
    Optional<MemberList> members = MemberList.read(reply, address);
    if (members.isPresent() && addresses.learn(members.get(), address, environment.random())) {
      drop(Connection.Fault.BROKEN, "it is no member of the cluster any more");
      return;
    }
    isAtFormerMember = members.filter(list -> list.epoch() > 0 && !list.hasSelf()).isPresent();
    tellsMembers = !(reply instanceof Failure failure && failure.isPermanent());
    heartbeat.start(HEARTBEAT);
    if (!isReady) {
      isReady = true;
      diagnosis.admitted();
      if (!isAtFormerMember) {
        addresses.worked(address);
      }
      listener.connected();
    }
  }

  private void receive(Object value) {
    if (value instanceof Push message && !message.isConfirmation()) {
      listener.pushed(message);
    } else if (awaited.isEmpty()) {
      drop(
          Connection.Fault.BROKEN,
          value instanceof Failure failure ? failure.text() : "a reply without a request");
    } else {
      silentSince = timers.now();
      failures = isReady && !(value instanceof Failure) ? 0 : failures;
      awaited.remove().accept(value);
    }
  }

  /** One connection. Its events are ignored once it is dropped. */
  private final class Attempt implements Connection.Listener {
    private final Connection connection = environment.connect(address, this);

    private boolean isCurrent() {
      return equals(attempt.orElse(null));
    }

    @Override
    public void opened() {
      if (isCurrent()) {
        greet();
      }
    }

    @Override
    public void receiving() {
      if (isCurrent()) {
        silentSince = timers.now();
      }
    }

    @Override
    public void received(Object value) {
      if (isCurrent()) {
        receive(value);
      }
    }

    @Override
    public void failed(Connection.Fault fault, String reason) {
      if (isCurrent()) {
        drop(fault, reason);
      }
    }
  }

  // ---------------------------------------------------------------- failures

  /** Leaves a replica that has been silent for longer than the open requests allow. */
  void checkSilence(long maxSilence) {
    boolean owesReply = attempt.isPresent() && (!isReady || !awaited.isEmpty());
    if (owesReply && timers.now() - silentSince > allowedSilence(maxSilence)) {
      replyTimeout.timedOut(maxSilence);
      drop(
          Connection.Fault.SILENT,
          "it does not answer" + (isReady ? ", and may lack a quorum" : ""));
    }
  }

  long allowedSilence(long maxSilence) {
    return replyTimeout.of(maxSilence);
  }

  /** {@code took}: the time from the sending of the request to its reply. */
  void served(Request request, long took) {
    diagnosis.served();
    replyTimeout.served(request.maxSilence, took);
  }

  /** Closes the connection, and soon tries the next address. */
  void drop(Connection.Fault fault, String reason) {
    if (fault == Connection.Fault.REJECTED && diagnosis.hasNoVerdict()) {
      environment.warn("The client cannot use the replica " + address + ": " + reason);
    }
    diagnosis.failed(address, fault, reason);
    failures++;
    boolean wasInUse = isReady;
    close();
    connectAfter(delayAfter(fault));
    if (wasInUse) {
      if (fault == Connection.Fault.SILENT) {
        addresses.skip();
      }
      listener.disconnected();
    }
  }

  private long delayAfter(Connection.Fault fault) {
    if (followsAnother && hasFailedEverywhere()) {
      return Timers.SECOND << Math.min(failures - addresses.count() - 1, MAX_DOUBLINGS_OF_DELAY);
    }
    boolean isRejected = fault == Connection.Fault.REJECTED && failures >= addresses.count();
    return isRejected ? DELAY_AFTER_REJECTION : RECONNECT_DELAY;
  }

  void close() {
    attempt.ifPresent(current -> current.connection.close());
    attempt = Optional.empty();
    dialing = Dialing.IDLE;
    isReady = false;
    awaited.clear();
    heartbeat.stop();
    reconnect.stop();
  }

  /** Remembers why the present replica does not serve. */
  void note(String reason) {
    diagnosis.note(address, reason);
  }

  Diagnosis diagnosis() {
    return diagnosis;
  }
}
