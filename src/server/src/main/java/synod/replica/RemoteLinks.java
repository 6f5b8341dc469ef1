package synod.replica;

import akka.actor.typed.ActorSystem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.config.Listen;
import synod.config.Settings;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Link;
import synod.replica.peers.Membership;
import synod.replica.platform.Links;
import synod.replica.platform.ReplicaStorage;
import synod.replica.remote.ArteryConnections;
import synod.replica.remote.Sealed;
import synod.replica.remote.WireCodec;
import synod.store.KvStateMachine;
import synod.system.LinkKey;
import synod.tls.PemFiles;
import synod.transport.EventLoopThread;
import synod.transport.Packets;
import synod.transport.PeerTrust;
import synod.transport.PeerTrust.Demand;
import synod.transport.TcpNetwork;
import synod.transport.Tls;
import synod.transport.TransportSettings;

/** The links of a server: Akka remoting for the ring, and TCP for all other messages. */
final class RemoteLinks implements Links, AutoCloseable {
  private final ReplicaId self;
  private final Membership membership;
  private final Optional<Tls> tls;
  private final PeerTrust trust;
  private final WireCodec codec;
  private final TcpNetwork network;
  private volatile Optional<ActorSystem<?>> system = Optional.empty();
  private volatile RemoteElectors electors = RemoteElectors.NONE;

  /** Listens on the link port. It connects to no peer before {@link #connect}. */
  RemoteLinks(ReplicaAssembly replica, WireCodec codec, EventLoopThread loop) {
    this.self = replica.parts().self();
    this.membership = replica.parts().membership();
    this.tls = tls(self, membership);
    this.trust = trust(membership.configured(), replica.parts().storage());
    this.codec = codec;
    this.network = TcpNetwork.open(transportSettings(), codec, loop, replica.listener());
    network.setContacts(addresses(membership.configured().replicas()));
  }

  private static Optional<Tls> tls(ReplicaId self, Membership members) {
    return members
        .settings()
        .security()
        .certificates()
        .map(directory -> PemFiles.ofReplica(directory, self.number()))
        .map(files ->
            Tls.forReplicas(files, members.address().host(), () -> !members.others().isEmpty()));
  }

  private static PeerTrust trust(Settings settings, ReplicaStorage storage) {
    Optional<LinkKey> key = storage.disk().linkKey();
    if (key.isEmpty() || settings.security().certificates().isPresent()) {
      return PeerTrust.withoutKey();
    }
    return settings.security().insecure()
        ? PeerTrust.insecure(key.get())
        : PeerTrust.demanding(key.get(), () -> demand(settings, storage.machine()));
  }

  /** Any stored user counts as a password: it may have rights that the user default lacks. */
  private static Demand demand(Settings settings, KvStateMachine state) {
    boolean isOpen = settings.server().password().isEmpty() && state.users().isEmpty();
    return isOpen ? Demand.NONE : Demand.OF_ALL;
  }

  private TransportSettings transportSettings() {
    Settings settings = membership.settings();
    Listen listen = membership.configured().member(self).orElseThrow().listen();
    return new TransportSettings(
        settings.cluster(),
        self,
        membership.address(),
        new TransportSettings.Member(self, listen.host(), listen.linkPort()),
        membership::epoch,
        Math.toIntExact(settings.links().maxQueue()),
        Math.toIntExact(settings.links().maxMessage()),
        tls,
        trust);
  }

  private static List<TransportSettings.Member> addresses(List<Settings.Member> members) {
    return members.stream()
        .map(member -> new TransportSettings.Member(member.id(), member.host(), member.linkPort()))
        .toList();
  }

  Optional<Tls> tls() {
    return tls;
  }

  void connect(ActorSystem<?> actors) {
    system = Optional.of(actors);
    resolveElectors();
    network.connect();
  }

  private void resolveElectors() {
    electors = RemoteElectors.resolve(system.orElseThrow(), membership.settings(), self);
  }

  /** Returns the epoch number that each connected peer announced when it connected. */
  Map<ReplicaId, Integer> announcedEpochs() {
    return network.announcedEpochs();
  }

  @Override
  public void send(Envelope<?> envelope) {
    network.send(envelope);
  }

  /** Sends a ring message, such as the token, to a replica's elector by Akka remoting. */
  @Override
  public void sendToElector(Envelope<Message.ToElector> envelope) {
    trust
        .seal(envelope.to(), codec.encodeCbor(envelope))
        .map(seal -> new Sealed<>(envelope, Bytes.of(seal)))
        .ifPresentOrElse(electors::send, () -> electors.send(envelope));
  }

  @Override
  public boolean isGenuine(Envelope<?> envelope, Bytes seal) {
    return trust.hasSealed(envelope.from(), codec.encodeCbor(envelope), seal.array())
        || !trust.demandsProofs();
  }

  @Override
  public void reconnectElectors() {
    system.ifPresent(ArteryConnections::closeAll);
  }

  @Override
  public void flush(List<ReplicaId> replicas) {
    network.flush(replicas);
  }

  @Override
  public Optional<Link> linkTo(ReplicaId peer) {
    return network.linkTo(peer);
  }

  @Override
  public Packets packetsTo(ReplicaId peer) {
    return network.packetsTo(peer);
  }

  @Override
  public boolean isUnanswered(ReplicaId peer) {
    return network.isUnanswered(peer);
  }

  @Override
  public void mark() {
    network.mark();
  }

  @Override
  public void reset(ReplicaId peer) {
    network.reset(peer);
  }

  @Override
  public void setMembers(List<Settings.Member> members) {
    network.setMembers(addresses(members));
    resolveElectors();
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return network.announced(replica);
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    network.askAt(addresses);
  }

  @Override
  public boolean hasEnded(ReplicaId peer) {
    return network.hasEnded(peer);
  }

  @Override
  public boolean wouldRefuseWithPassword(ReplicaId peer) {
    return network.wouldRefuseWithPassword(peer);
  }

  @Override
  public Map<ReplicaId, String> refusals() {
    return network.refusals();
  }

  @Override
  public Map<ReplicaId, Epoch.Address> guests() {
    return network.guests();
  }

  @Override
  public Optional<Instant> certificateEnds() {
    return tls.map(Tls::expires);
  }

  @Override
  public void close() {
    network.close();
    trust.close();
    tls.ifPresent(Tls::close);
  }
}
