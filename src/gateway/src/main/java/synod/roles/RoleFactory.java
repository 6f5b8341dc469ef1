package synod.roles;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.gateway.Capacities;
import synod.gateway.Gateway;
import synod.gateway.MemberView;
import synod.paxos.Epoch;
import synod.paxos.InEpoch;
import synod.paxos.JournalView;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.Learner;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.lease.LeaderLease;
import synod.paxos.lease.LeaseGrants;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.time.LogClock;
import synod.ring.Elector;
import synod.ring.Ring;
import synod.store.log.SessionId;

/**
 * Builds the four roles and the gateway of a replica. Each incarnation of a role has the members of
 * the present epoch, and hears only the messages of that epoch ({@link InEpoch}).
 */
public final class RoleFactory {
  private final RoleSettings settings;
  private final Environment replica;

  public RoleFactory(RoleSettings settings, Environment replica) {
    this.settings = settings;
    this.replica = replica;
  }

  public Role<Message.ToProposer> proposer() {
    Epoch epoch = replica.epoch();
    var options =
        new ProposerSettings(
            voters(epoch),
            epoch.quorums(),
            ProposerSettings.Group.of(epoch),
            settings.timing(),
            settings.sizes(),
            new ProposerSettings.Stamps(replica.levels(), settings.downtime()));
    Lease.Holder lease =
        epoch.leases() ? new LeaderLease(replica.readLease(), epoch.voters()) : Lease.Holder.NONE;
    var proposer =
        new Proposer(replica.journal(), options, replica.logClock(), this::epochOfLog, lease);
    return in(epoch, proposer.excusing(replica.busyReplicas()));
  }

  private int epochOfLog() {
    return replica.machine().epoch().orElseGet(replica::epoch).number();
  }

  public Role<Message.ToAcceptor> acceptor() {
    Epoch epoch = replica.epoch();
    var options =
        new AdmittedAcceptor.Settings(
            voters(epoch),
            epoch.quorums(),
            settings.timing().retransmitMs(),
            Optional.of(epoch),
            replica.levels().newest());
    return in(epoch, new AdmittedAcceptor(replica.journal(), options, grants(epoch)));
  }

  /** Only the process that the change has listed knows that no earlier one has answered. */
  private Lease.Grantor grants(Epoch epoch) {
    if (!epoch.leases()) {
      return Lease.Grantor.NONE;
    }
    JournalView journal = replica.journal();
    boolean isFirst =
        journal.epoch() < epoch.number() && epoch.lists(replica.self(), journal.incarnation());
    LogClock.Source clock = replica.logClock().source();
    return isFirst ? LeaseGrants.first(clock) : LeaseGrants.restarted(clock);
  }

  public Role<Message.ToLearner> learner() {
    Epoch epoch = replica.epoch();
    var options =
        new Learner.Settings(
            epoch.ids(),
            epoch.quorums(),
            epoch.number(),
            settings.sizes().window(),
            settings.elections().detection().suspectMs(),
            settings.retain());
    var learner =
        new CatchUpLearner(replica.journal(), replica.machine(), replica.logClock(), options);
    learner.addContacts(replica.contacts(epoch));
    return in(epoch, learner);
  }

  public Role<Message.ToElector> elector() {
    Epoch epoch = replica.epoch();
    var origin =
        new Elector.Origin(
            replica.self(),
            epoch.number(),
            replica.journal().promised(),
            replica.logClock(),
            replica.takeLead());
    var elector = new Elector(origin, ring(epoch), settings.elections(), replica.newRandom());
    return in(epoch, elector.excusing(replica.busyReplicas()));
  }

  private static Ring ring(Epoch epoch) {
    Map<ReplicaId, Integer> priorities = new TreeMap<>();
    epoch.members().forEach(member -> priorities.put(member.id(), member.priority()));
    List<ReplicaId> nonVoters = ProposerSettings.Group.of(epoch).nonVoters();
    return new Ring(voters(epoch), nonVoters, priorities, epoch.quorums());
  }

  /** The gateway lives as long as its process, and has one session. */
  public Gateway gateway(SessionId session, MemberView members, Capacities capacities) {
    RoleSettings.Clients clients = settings.clients();
    var options =
        new Gateway.Settings(
            session.value(),
            settings.sizes().batchBytes(),
            clients.pendingBytes(),
            clients.timing(),
            clients.sessions());
    return new Gateway(options, members, capacities)
        .excusing(replica.busyReplicas())
        .readingUnder(replica.readLease()::allowsRead, replica.logClock()::time);
  }

  /** In the order of the ring. */
  private static List<ReplicaId> voters(Epoch epoch) {
    return epoch.members().stream().filter(Epoch.Member::votes).map(Epoch.Member::id).toList();
  }

  private <M extends Message> Role<M> in(Epoch epoch, Role<M> role) {
    return new InEpoch<>(role, epoch.number(), () -> replica.epoch().number());
  }
}
