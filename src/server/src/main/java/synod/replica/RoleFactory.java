package synod.replica;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.config.Settings;
import synod.gateway.Gateway;
import synod.paxos.Epoch;
import synod.paxos.InEpoch;
import synod.paxos.JournalView;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.lease.LeaderLease;
import synod.paxos.lease.LeaseGrants;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.time.LogClock;
import synod.replica.hosting.AnswerBacklog;
import synod.replica.peers.Membership;
import synod.ring.Elector;
import synod.ring.ElectorSettings;
import synod.ring.Ring;
import synod.store.log.SessionId;

/**
 * Builds the four roles and the gateway of a replica. Each incarnation of a role has the members of
 * the current epoch, and hears only the messages of that epoch ({@link InEpoch}).
 */
final class RoleFactory {
  /**
   * The interval at which chosen slots are announced: see {@link ProposerSettings.Timing#tellMs}.
   */
  private static final long TELL_MS = 10;

  /**
   * A quorum counts as distant if its round trip takes at least this long. A busy machine alone can
   * cause a round trip of 1 ms.
   */
  private static final long DISTANT_MS = 2;

  private final ReplicaParts parts;
  private final BusyReplicas busy;
  private final ProgressTracker tracker;
  private final Settings settings;
  private final Membership membership;
  private final JournalView journal;
  private final LogClock clock;
  private final StateMachine machine;

  RoleFactory(ReplicaParts parts, BusyReplicas busy, LinkView links) {
    this.tracker = new ProgressTracker(links);
    this.parts = parts;
    this.busy = busy;
    this.settings = parts.settings();
    this.membership = parts.membership();
    this.journal = parts.storage().journal();
    this.clock = parts.storage().clock();
    this.machine = parts.platform().hooks().machine(parts.storage().machine());
  }

  Role<Message.ToProposer> proposer() {
    Epoch epoch = membership.epoch();
    var options =
        new ProposerSettings(
            voters(epoch),
            epoch.quorums(),
            ProposerSettings.Group.of(epoch),
            timing(settings),
            sizes(settings),
            new ProposerSettings.Stamps(
                parts.platform().hooks().levels(), settings.countsDowntime()));
    Lease.Holder lease =
        epoch.leases() ? new LeaderLease(parts.lease(), epoch.voters()) : Lease.Holder.NONE;
    var proposer =
        new Proposer(
            journal, options, clock, new Proposer.Host(this::epochOfLog, lease, busy, tracker));
    return in(epoch, proposer);
  }

  private int epochOfLog() {
    return machine.epoch().orElseGet(membership::epoch).number();
  }

  Role<Message.ToAcceptor> acceptor() {
    Epoch epoch = membership.epoch();
    var options =
        new AdmittedAcceptor.Settings(
            voters(epoch),
            epoch.quorums(),
            settings.proposing().retransmit().toMillis(),
            Optional.of(epoch),
            parts.platform().hooks().levels().newest());
    return in(epoch, new AdmittedAcceptor(journal, options, grants(epoch)));
  }

  /**
   * Creates the acceptor's side of leases. It assumes that an earlier incarnation has granted a
   * lease. The exception is an acceptor that enters the epoch now, in the very process that the
   * membership change listed.
   */
  private Lease.Grantor grants(Epoch epoch) {
    if (!epoch.leases()) {
      return Lease.Grantor.NONE;
    }

    boolean isFirst =
        journal.epoch() < epoch.number() && epoch.lists(parts.self(), journal.incarnation());

    return isFirst ? LeaseGrants.first(clock.source()) : LeaseGrants.restarted(clock.source());
  }

  Role<Message.ToLearner> learner() {
    Epoch epoch = membership.epoch();
    var options =
        new Learner.Settings(
            epoch.ids(),
            epoch.quorums(),
            epoch.number(),
            settings.proposing().window(),
            settings.liveness().suspect().toMillis(),
            new Learner.Settings.Retain(settings.log().maxSlots(), settings.log().maxBytes()));
    var learner =
        new CatchUpLearner(journal, new CatchUpLearner.Host(machine, clock, tracker), options);
    learner.addContacts(membership.configuredBeside(epoch));
    return in(epoch, learner);
  }

  Role<Message.ToElector> elector() {
    Epoch epoch = membership.epoch();
    var origin =
        new Elector.Origin(
            parts.self(),
            epoch.number(),
            journal.promised(),
            clock,
            membership.takeLead(),
            parts.gauges()::figures);
    var elector =
        new Elector(
            origin, ring(epoch), elections(settings), parts.platform().random().split(), busy);
    return in(epoch, elector);
  }

  /** Creates the gateway. Unlike a role, it is never rebuilt while the process runs. */
  Gateway gateway(MessageRouter router) {
    GatewayHost host = new GatewayHost(parts, router);
    Gateway gateway = new Gateway(gatewaySettings(), host, parts.capacities(), host);
    parts.storage().machine().observeWith(gateway.observer());
    return gateway;
  }

  /** Creates the backlog of answers, and registers it with the state machine. */
  AnswerBacklog backlog() {
    AnswerBacklog backlog = new AnswerBacklog(session(), parts.accounts());
    parts.storage().machine().handOverWith(backlog::admit);
    return backlog;
  }

  private SessionId session() {
    return new SessionId(parts.self(), parts.storage().incarnation());
  }

  private Gateway.Settings gatewaySettings() {
    Settings.Gateway gateway = settings.gateway();
    return new Gateway.Settings(
        session().value(),
        Math.toIntExact(settings.proposing().maxBatch()),
        Math.toIntExact(gateway.maxPending()),
        new Gateway.Settings.Timing(
            gateway.retry().toMillis(), gateway.commandTimeout().toMillis()),
        settings.sessions().limits());
  }

  private static Ring ring(Epoch epoch) {
    Map<ReplicaId, Integer> priorities = new TreeMap<>();
    epoch.members().forEach(member -> priorities.put(member.id(), member.priority()));
    List<ReplicaId> nonVoters = ProposerSettings.Group.of(epoch).nonVoters();
    return new Ring(voters(epoch), nonVoters, priorities, epoch.quorums());
  }

  /** Returns the voters in ring order. */
  private static List<ReplicaId> voters(Epoch epoch) {
    return epoch.members().stream().filter(Epoch.Member::votes).map(Epoch.Member::id).toList();
  }

  private <M extends Message> Role<M> in(Epoch epoch, Role<M> role) {
    return new InEpoch<>(role, epoch.number(), membership.gate()::epochNumber);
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

  private static ProposerSettings.Sizes sizes(Settings settings) {
    Settings.Proposing proposing = settings.proposing();
    return new ProposerSettings.Sizes(
        proposing.window(),
        Math.toIntExact(proposing.maxBatch()),
        Math.toIntExact(proposing.maxWaiting()),
        Math.toIntExact(settings.links().maxMessage()));
  }

  private static ElectorSettings elections(Settings settings) {
    Settings.Ring ring = settings.ring();
    return new ElectorSettings(
        new ElectorSettings.Detection(
            settings.liveness().keepAlive().toMillis(),
            settings.liveness().suspect().toMillis(),
            ring.pingInterval().toMillis()),
        new ElectorSettings.Lap(ring.hopTimeout().toMillis(), ring.takeoverTime().toMillis()),
        ElectorSettings.DEFAULTS.backoff(),
        ring.replacesSlowLeader());
  }
}
