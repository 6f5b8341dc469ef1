package synod.replica;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import synod.base.Levels;
import synod.config.Settings;
import synod.gateway.Gateway;
import synod.gateway.MemberView;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;
import synod.paxos.lease.ReadLease;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.time.LogClock;
import synod.replica.hosting.AnswerBacklog;
import synod.ring.ElectorSettings;
import synod.roles.Environment;
import synod.roles.RoleFactory;
import synod.roles.RoleSettings;
import synod.store.log.SessionId;

/** Gives the {@link RoleFactory} the settings, the storage and the members of a server. */
final class RoleEnvironment implements Environment, MemberView {
  /** {@link ProposerSettings.Timing#tellMs}. */
  private static final long TELL_MS = 10;

  /** {@link ProposerSettings.Timing#distantMs}. A busy machine alone can cause 1 ms. */
  private static final long DISTANT_MS = 2;

  private final ReplicaParts parts;
  private final BusyReplicas busy;
  private final StateMachine applying;

  RoleEnvironment(ReplicaParts parts, BusyReplicas busy) {
    this.parts = parts;
    this.busy = busy;
    this.applying = parts.platform().hooks().machine(parts.storage().machine());
  }

  @Override
  public BusyReplicas busyReplicas() {
    return busy;
  }

  RoleFactory factory() {
    Settings settings = parts.settings();
    var retain = new Learner.Settings.Retain(settings.log().maxSlots(), settings.log().maxBytes());
    return new RoleFactory(
        new RoleSettings(
            timing(settings),
            sizes(settings.proposing()),
            elections(settings),
            retain,
            settings.downtime(),
            clients(settings)),
        this);
  }

  Gateway gateway() {
    Gateway gateway = factory().gateway(session(), this, parts.capacities());
    parts.storage().machine().observeWith(gateway.observer());
    return gateway
        .waitingWhile(parts.accounts()::isShortOfMemoryForAnswers)
        .wakingUpWhile(parts::isWakingUp);
  }

  /** Connects a new one to the state machine. */
  AnswerBacklog backlog() {
    AnswerBacklog backlog = new AnswerBacklog(session(), parts.accounts());
    parts.storage().machine().handOverWith(backlog::admit);
    return backlog;
  }

  private SessionId session() {
    return new SessionId(parts.self(), parts.storage().incarnation());
  }

  // ---------------------------------------------------------------- settings

  private static ProposerSettings.Timing timing(Settings settings) {
    return new ProposerSettings.Timing(
        settings.liveness().heartbeat().toMillis(),
        settings.liveness().keepAlive().toMillis(),
        settings.proposing().retransmit().toMillis(),
        settings.liveness().leaderTimeout().toMillis(),
        settings.proposing().patience().toMillis(),
        TELL_MS,
        DISTANT_MS);
  }

  private static ProposerSettings.Sizes sizes(Settings.Proposing proposing) {
    return new ProposerSettings.Sizes(
        proposing.window(),
        Math.toIntExact(proposing.maxBatch()),
        Math.toIntExact(proposing.maxWaiting()));
  }

  private static ElectorSettings elections(Settings settings) {
    Settings.Ring ring = settings.ring();
    return new ElectorSettings(
        new ElectorSettings.Detection(
            settings.liveness().keepAlive().toMillis(),
            settings.liveness().suspect().toMillis(),
            ring.pingInterval().toMillis()),
        new ElectorSettings.Lap(ring.hopTimeout().toMillis(), ring.takeoverTime().toMillis()),
        ElectorSettings.DEFAULTS.backoff());
  }

  private static RoleSettings.Clients clients(Settings settings) {
    Settings.Gateway gateway = settings.gateway();
    return new RoleSettings.Clients(
        Math.toIntExact(gateway.maxPending()),
        new Gateway.Settings.Timing(
            gateway.retry().toMillis(), gateway.commandTimeout().toMillis()),
        settings.sessions().limitsWithoutEviction());
  }

  // ---------------------------------------------------------------- for the roles

  @Override
  public ReplicaId self() {
    return parts.self();
  }

  @Override
  public Epoch epoch() {
    return parts.membership().epoch();
  }

  @Override
  public Journal journal() {
    return parts.storage().journal();
  }

  @Override
  public StateMachine machine() {
    return applying;
  }

  @Override
  public LogClock logClock() {
    return parts.storage().clock();
  }

  @Override
  public ReadLease readLease() {
    return parts.lease();
  }

  @Override
  public boolean takeLead() {
    return parts.membership().takeLead();
  }

  @Override
  public RandomGenerator newRandom() {
    return parts.platform().random().split();
  }

  @Override
  public Levels levels() {
    return parts.platform().hooks().levels();
  }

  @Override
  public List<ReplicaId> contacts(Epoch epoch) {
    return parts.membership().configuredBeside(epoch);
  }

  // ---------------------------------------------------------------- for the gateway

  @Override
  public int level() {
    return machine().level();
  }

  @Override
  public Verdict compared(ReplicaId replica) {
    return parts.checks().verdict(replica);
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return journal().met(replica);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return parts.membership().announced(replica);
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    parts.membership().askAt(addresses);
  }
}
