package synod.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Link;

/**
 * Sends messages to the other replicas over TCP, and receives theirs. Any thread may send; all else
 * runs on the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class TcpNetwork implements Network, AutoCloseable {
  /** The connections count these checks as seconds. */
  private static final long CHECK_MS = 1000;

  /** For each replica. Old connections may remain for a while after their peer has died. */
  private static final int MAX_CONNECTIONS = 8;

  /** The number of different problems with incoming connections that the log names. */
  private static final int MAX_PROBLEMS = 100;

  private static final int CLOSE_TIMEOUT_SECONDS = 5;

  /** Receives the messages of the peers. All methods are called on the event loop. */
  public interface Listener {
    /**
     * A message has arrived.
     *
     * @param connection the name of the connection, which is the same at both ends and unique
     * @param position the number of the message on that connection, from 1, as the sender counts
     */
    void received(Envelope<?> envelope, long connection, long position);

    /** A piece of a large message has arrived. The message follows the last one. */
    default void receivedPiece(ReplicaId peer, boolean isLast) {}

    /** A message was sent, with this position on this connection. */
    default void sent(Envelope<?> envelope, long connection, long position) {}

    /** A message was dropped: there is no connection, or its queue is full. */
    default void lost(Envelope<?> envelope) {}

    /** Whether the peer has announced that it will answer nothing for a while. */
    default boolean isBusy(ReplicaId peer) {
      return false;
    }

    /** The process of the peer has ended: its machine refuses connections. */
    default void stopped(ReplicaId peer) {}
  }

  /** Converts messages to bytes. */
  public interface MessageCodec {
    byte[] encode(Message message);

    /**
     * Decodes a message.
     *
     * @throws RuntimeException if the bytes are no valid message
     */
    Message decode(byte[] bytes);
  }

  /** The port for the other replicas cannot be opened. */
  public static final class ListenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ListenException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private final TransportSettings settings;
  private final Listener listener;

  /** The messages of other threads, until the event loop takes them. */
  private final List<Envelope<?>> posted = new ArrayList<>();

  private final EventLoop loop;
  private final FrameCodec frames;
  private final PeerCompatibility compatibility;
  private final Peers peers;
  private final SideLinks sideLinks;
  private final Set<IncomingConnection> incoming = new LinkedHashSet<>();
  private final Set<String> problems = new LinkedHashSet<>();
  private final Channel serverChannel;
  private final Future<?> checks;
  private volatile List<Greeting.Sender> announced = List.of();
  private volatile List<TransportSettings.Member> contacts = List.of();
  private volatile Map<ReplicaId, Epoch.Address> askedAt = Map.of();

  private TcpNetwork(
      TransportSettings settings, MessageCodec codec, EventLoopThread loop, Listener listener) {
    this.settings = settings;
    this.listener = listener;
    this.loop = loop.group().next();
    this.frames = new FrameCodec(codec);
    this.compatibility = new PeerCompatibility(settings);
    Function<TransportSettings.Member, OutgoingConnection> opener =
        peer -> new OutgoingConnection(loop, settings, peer, frames, compatibility, listener);
    this.peers = new Peers(settings.self(), opener);
    this.sideLinks = new SideLinks(opener);
    peers.setMembers(TransportSettings.membersOf(settings.epoch().get()));
    this.serverChannel = listen(loop);
    this.checks =
        this.loop.scheduleWithFixedDelay(this::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * Opens the port of this replica.
   *
   * @throws ListenException if the port cannot be opened
   */
  public static TcpNetwork open(
      TransportSettings settings, MessageCodec codec, EventLoopThread loop, Listener listener) {
    return new TcpNetwork(settings, codec, loop, listener);
  }

  /** Starts to connect to the others. */
  public void connect() {
    loop.execute(peers::connect);
  }

  /**
   * The cluster has these members from now on, with or without this replica. Opens connections to
   * the new ones and to those that have moved, and closes those of the others. Any thread may call
   * it.
   */
  public void setMembers(List<TransportSettings.Member> members) {
    runOnLoop(() -> enter(members));
  }

  /** A former member may come back as a guest, and has to greet as one. */
  private void enter(List<TransportSettings.Member> members) {
    List<IncomingConnection> before =
        incoming.stream().filter(one -> one.sender().flatMap(peers::member).isPresent()).toList();
    peers.setMembers(members);
    before.stream()
        .filter(one -> one.sender().flatMap(peers::member).isEmpty())
        .forEach(IncomingConnection::close);
  }

  /**
   * The replicas that are connected to this one and are no members, with the addresses where they
   * listen. Any thread may call it.
   */
  public Map<ReplicaId, Epoch.Address> guests() {
    return peers.guests();
  }

  /**
   * Where the processes with this id that are connected to this replica say that they listen, the
   * newest last. Any thread may call it.
   */
  public List<Epoch.Address> announced(ReplicaId replica) {
    return announced.stream()
        .filter(sender -> sender.id().equals(replica))
        .map(Greeting.Sender::address)
        .toList();
  }

  /**
   * The epochs in which the replicas were when they connected to this one. Any thread may call it.
   */
  public Map<ReplicaId, Integer> announcedEpochs() {
    return announced.stream()
        .collect(Collectors.toMap(Greeting.Sender::id, Greeting.Sender::epoch, Math::max));
  }

  /**
   * Where to fetch the log from a replica that has no working connection. The addresses of an old
   * epoch may all be out of date. Any thread may call it.
   */
  public void setContacts(List<TransportSettings.Member> replicas) {
    contacts = List.copyOf(replicas);
  }

  /** From now on each {@link Message.AskDisk} goes to these addresses. Any thread may call it. */
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    askedAt = Map.copyOf(addresses);
  }

  private void runOnLoop(Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      loop.execute(task);
    }
  }

  private Channel listen(EventLoopThread on) {
    TransportSettings.Member own = settings.listen();
    InetSocketAddress at = new InetSocketAddress(own.host(), own.port());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(on.group())
            .channel(on.sockets().serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accept(channel);
                  }
                })
            .bind(at)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      String why = Sockets.bindError(at, bound.cause());
      throw new ListenException(
          String.format(
              Locale.ROOT,
              "cannot listen for replicas on %s:%d: %s (link-port of replica %s)",
              own.host(),
              own.port(),
              why,
              settings.self()),
          bound.cause());
    }
    return bound.channel();
  }

  /** The host with the most connections without a greeting gives one up. */
  private Optional<IncomingConnection> oldestOfTheGreediest() {
    Map<String, List<IncomingConnection>> strangers =
        incoming.stream()
            .filter(IncomingConnection::isStranger)
            .collect(Collectors.groupingBy(IncomingConnection::host));
    return strangers.values().stream()
        .max(Comparator.comparingInt(List::size))
        .map(greediest -> greediest.get(0));
  }

  /** While all places are taken, a new connection replaces an old one without a greeting. */
  private void accept(Channel channel) {
    if (incoming.size() >= MAX_CONNECTIONS * peers.size()) {
      Optional<IncomingConnection> stranger = oldestOfTheGreediest();
      if (stranger.isEmpty()) {
        channel.close();
        return;
      }
      stranger.get().close();
      incoming.remove(stranger.get());
    }
    IncomingConnection connection = new IncomingConnection(this, channel);
    incoming.add(connection);
    settings.tls().ifPresent(tls -> channel.pipeline().addLast(tls.handler(tls.fromReplica())));
    channel.pipeline().addLast(IncomingConnection.framing(Greeting.MAX_LENGTH)).addLast(connection);
  }

  // ---------------------------------------------------------------- sending

  @Override
  public void send(Envelope<?> envelope) {
    if (loop.inEventLoop()) {
      sendOnLoop(envelope);
    } else if (post(envelope)) {
      loop.execute(this::sendPosted);
    }
  }

  /** Returns whether no other message waits for the event loop. */
  private boolean post(Envelope<?> envelope) {
    synchronized (posted) {
      posted.add(envelope);
      return posted.size() == 1;
    }
  }

  /**
   * Writes at once. The learner is next after an acceptor's sync, and the leader must not wait
   * while it applies a slot.
   */
  private void sendPosted() {
    List<Envelope<?>> envelopes;
    synchronized (posted) {
      envelopes = new ArrayList<>(posted);
      posted.clear();
    }
    envelopes.forEach(this::sendOnLoop);
    envelopes.forEach(sent -> peers.to(sent.to()).ifPresent(OutgoingConnection::flush));
  }

  /** Writes the messages for these replicas, from within a task that blocks the event loop. */
  public void flush(List<ReplicaId> replicas) {
    if (loop.inEventLoop()) {
      replicas.forEach(replica -> peers.to(replica).ifPresent(OutgoingConnection::flush));
    }
  }

  /** Returns the link to a peer, while there is a connection. Only the event loop may call it. */
  public Optional<Link> linkTo(ReplicaId peer) {
    return peers.to(peer).flatMap(OutgoingConnection::link);
  }

  /** Counts the packets of the connection of {@link #linkTo}. Only the event loop may call it. */
  public Packets packetsTo(ReplicaId peer) {
    return peers.to(peer).map(OutgoingConnection::packets).orElse(Packets.NONE);
  }

  /** Whether the kernel retransmits to a peer in vain. Only the event loop may call it. */
  public boolean isUnanswered(ReplicaId peer) {
    return peers.to(peer).filter(OutgoingConnection::isUnanswered).isPresent();
  }

  /** Calls {@link Link#mark} on all links. Only the event loop may call it. */
  public void mark() {
    peers.forEach(connection -> connection.link().ifPresent(Link::mark));
  }

  /**
   * Discards the messages for a peer that have not left this machine, and connects again. Only the
   * event loop may call it.
   */
  public void reset(ReplicaId peer) {
    peers.to(peer).ifPresent(OutgoingConnection::reset);
  }

  private void sendOnLoop(Envelope<?> envelope) {
    Optional<TransportSettings.Member> side = sideAddress(envelope);
    if (side.isPresent()) {
      sideLinks.send(side.get(), envelope, System.nanoTime());
    } else {
      peers.to(envelope.to()).ifPresent(peer -> peer.send(envelope));
    }
  }

  /** Where the message goes instead of the regular address of its receiver. */
  private Optional<TransportSettings.Member> sideAddress(Envelope<?> envelope) {
    ReplicaId to = envelope.to();
    Message message = envelope.message();
    if (message instanceof Message.AskDisk) {
      return Optional.ofNullable(askedAt.get(to))
          .map(at -> TransportSettings.Member.of(to, at))
          .filter(side -> !peers.leadsTo(side));
    }
    boolean fetches =
        message instanceof Message.Fetch
            || message instanceof Message.Gap
            || message instanceof Message.FetchSnapshot;
    return fetches && peers.to(to).filter(OutgoingConnection::isUp).isEmpty()
        ? contacts.stream().filter(side -> side.id().equals(to) && !peers.leadsTo(side)).findFirst()
        : Optional.empty();
  }

  // ---------------------------------------------------------------- for incoming connections

  ReplicaId self() {
    return settings.self();
  }

  int maxMessage() {
    return settings.maxMessage();
  }

  FrameCodec frames() {
    return frames;
  }

  Listener listener() {
    return listener;
  }

  /**
   * Whether the certificate of the sender belongs to the replica that it claims to be. That of a
   * member names the host that the cluster has agreed on, and that of a guest the one in its
   * greeting. A member may also answer from the host at which this replica has just asked it.
   */
  boolean isGenuine(Greeting greeting, Channel channel) {
    String host =
        peers
            .member(greeting.from())
            .map(TransportSettings.Member::host)
            .orElse(greeting.sender().address().host());
    String ownHost = greeting.sender().address().host();
    return settings.tls().isEmpty()
        || Tls.isFrom(channel, host)
        || (sideLinks.leadsTo(greeting.from(), ownHost) && Tls.isFrom(channel, ownHost));
  }

  /** Whether the sender may send messages. If so, this replica connects to it as well. */
  boolean admits(Greeting greeting) {
    return compatibility.admits(greeting) && peers.welcome(greeting.sender(), System.nanoTime());
  }

  PeerTrust trust() {
    return settings.trust();
  }

  Epoch.Address address() {
    return settings.address();
  }

  PeerCompatibility compatibility() {
    return compatibility;
  }

  /** Whether the process of a peer is known to have ended. Only the event loop may call it. */
  public boolean hasEnded(ReplicaId peer) {
    return peers.to(peer).filter(OutgoingConnection::hasEnded).isPresent();
  }

  /**
   * Whether a peer is accepted only as long as the store has no password: see {@link PeerTrust}.
   * Only the event loop may call it.
   */
  public boolean wouldRefuseWithPassword(ReplicaId peer) {
    return trust().acceptsUntilPassword()
        && (peers.to(peer).filter(OutgoingConnection::isUnproven).isPresent()
            || incoming.stream().anyMatch(connection -> connection.isUnproven(peer)));
  }

  /** The refused replicas with the reason. Any thread may call it. */
  public Map<ReplicaId, String> refusals() {
    return compatibility.refusals();
  }

  /**
   * Whether the log has not named the problem yet. A refused peer reconnects five times a second.
   */
  boolean isNew(String problem) {
    return problems.size() < MAX_PROBLEMS && problems.add(problem);
  }

  void closed(IncomingConnection connection) {
    incoming.remove(connection);
    connectionsChanged();
  }

  void connectionsChanged() {
    announced = incoming.stream().flatMap(one -> one.announced().stream()).toList();
  }

  // ---------------------------------------------------------------- timer and end

  /**
   * The connections measure a peer's silence in checks. The clock would also count the time in
   * which this replica read nothing, such as a long slot just before the check.
   */
  private void check() {
    peers.check(
        incoming.stream()
            .flatMap(connection -> connection.sender().stream())
            .collect(Collectors.toSet()),
        System.nanoTime());
    sideLinks.check(System.nanoTime());
    List.copyOf(incoming).forEach(IncomingConnection::check);
    compatibility.check();
    frames.forget();
  }

  /** Closes all connections. The port is free when this method returns. */
  @Override
  public void close() {
    checks.cancel(false);
    Promise<Void> closed = loop.newPromise();
    loop.execute(() -> {
      serverChannel.close();
      peers.close();
      sideLinks.close();
      List.copyOf(incoming).forEach(IncomingConnection::close);
      frames.forget();
      closed.setSuccess(null);
    });
    if (closed.awaitUninterruptibly(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      Sockets.closeListener(serverChannel);
    }
  }
}
