package synod.replica.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.Settings;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.EpochGate;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.replica.platform.Links;
import synod.replica.platform.ReplicaStorage;

/**
 * The members of the cluster as this replica knows them. The configuration defines them until the
 * first membership change, and the log from then on.
 *
 * <p>A replica enters an epoch in this order: its links know the new members, then its roles are
 * built again, and then they get a message that came too early. The links to former members stay
 * for a while, so that these hear of the change.
 */
public final class Membership {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

  private final ReplicaId self;
  private final Settings configured;
  private final EpochGate gate;
  private volatile Settings settings;
  private volatile boolean leadsNext;

  /**
   * Whether this replica became a newcomer because an existing cluster contacted it, and not by
   * configuration.
   */
  private volatile boolean wasCalled;

  private volatile Links links = Links.NONE;

  /**
   * Takes the members from the stored state, or else from the configuration file, {@code
   * configured}.
   */
  public Membership(ReplicaId self, Settings configured, ReplicaStorage storage) {
    this.self = self;
    this.configured = configured;
    Optional<Epoch> stored = storage.machine().epoch();
    Epoch first = configured.firstEpoch();
    Epoch epoch =
        stored.orElse(storage.joins() ? Epoch.unknown(first.members(), first.quorums()) : first);
    this.gate = new EpochGate(epoch);
    this.settings = stored.map(record -> configured.withMembers(record, self)).orElse(configured);
    stored.ifPresent(this::tellDifferences);
    stored.ifPresent(this::tellAnnounced);
    tellLeases(false, epoch);
  }

  /**
   * Logs where the configuration differs from the epoch. The membership in the log overrides the
   * configuration file, except for the listen address.
   */
  private void tellDifferences(Epoch epoch) {
    Optional<Epoch.Address> known = epoch.member(self).map(Epoch.Member::address);
    if (known.isEmpty()) {
      LOG.warn(
          "replica {} is no member any more, and only learns: 'member add' in the console makes it"
              + " one again",
          self);
    } else if (!known.get().equals(address())) {
      LOG.warn(
          "the others look for this replica at {}, and it listens at {}: correct its configuration,"
              + " or type 'member move'. That needs a quorum: see docs/operate/members.md",
          known.get(),
          address());
    }
    if (!settings.firstEpoch().members().equals(configured.firstEpoch().members())) {
      LOG.info(
          "the configuration lists other replicas than the log, and the log takes precedence: {}",
          epoch.describe());
    }
  }

  private void tellAnnounced(Epoch epoch) {
    Optional<Epoch.Announced> own = configured.member(self).map(Settings.Member::announced);
    Optional<Epoch.Announced> told = epoch.member(self).flatMap(Epoch.Member::announced);
    boolean isSet = own.filter(at -> !at.equals(Epoch.Announced.at(address()))).isPresent();
    if (isSet && told.isPresent() && !told.equals(own)) {
      LOG.warn(
          "clients are told {}, since the log takes precedence: 'member move {} announce {}'"
              + " in the console tells them the address of the configuration",
          told.get(),
          self,
          own.orElseThrow());
    }
  }

  private static void tellLeases(boolean wereOn, Epoch epoch) {
    if (epoch.leases() && !wereOn) {
      LOG.info("leases are on: reads rely on the monotonic clocks of the voters");
    } else if (wereOn && !epoch.leases()) {
      LOG.info("leases are off: a quorum confirms every read");
    }
  }

  /** Returns the settings as the configuration file has them, without later membership changes. */
  public Settings configured() {
    return configured;
  }

  /**
   * Returns whether this replica is a member. One that was started to join is not, until the log
   * adds it. One that an existing cluster has contacted counts as a member until the log says
   * otherwise, and its clients wait meanwhile.
   */
  public boolean isMember() {
    return epoch().isUnknown() ? wasCalled : gate.hasMember(self);
  }

  public void connectLinks(Links peers) {
    links = peers;
  }

  /** The other replicas of the configuration file that are not members of this epoch. */
  public List<ReplicaId> configuredBeside(Epoch epoch) {
    return configured.members().replicas().stream()
        .filter(id -> !id.equals(self) && epoch.member(id).isEmpty())
        .toList();
  }

  /** See {@link synod.gateway.MemberView#announced}. */
  public List<Epoch.Address> announced(ReplicaId replica) {
    return replica.equals(self) ? List.of(address()) : links.announced(replica);
  }

  /** See {@link synod.gateway.MemberView#askAt}. */
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    links.askAt(addresses);
  }

  /** Drops the links to former members, once they have had time to learn of the change. */
  public void forgetFormerMembers() {
    links.setMembers(settings.replicas());
  }

  public EpochGate gate() {
    return gate;
  }

  public Epoch epoch() {
    return gate.epoch();
  }

  /** The configuration, with the current members in the place of the configured ones. */
  public Settings settings() {
    return settings;
  }

  /**
   * Returns this replica's address for peers. Its own configuration takes precedence over the log.
   */
  public Epoch.Address address() {
    return configured
        .firstEpoch()
        .member(self)
        .or(() -> epoch().member(self))
        .orElseThrow(() -> new IllegalArgumentException("no replica " + self + " is configured"))
        .address();
  }

  /** The other replicas. */
  public List<ReplicaId> others() {
    return epoch().ids().stream().filter(id -> !id.equals(self)).toList();
  }

  /**
   * Enters the epoch that the applied log has reached.
   *
   * @param leader the ballot of the last leader that was heard here
   * @param rebuild builds the roles again
   * @param deliver gives an early message to its role
   */
  public void enter(
      Event.EpochBegan began, Ballot leader, Runnable rebuild, Consumer<Envelope<?>> deliver) {
    Epoch next = began.epoch();
    tellLeases(epoch().leases(), next);
    Settings before = settings;
    settings = configured.withMembers(next, self);
    links.setMembers(union(settings.replicas(), before.replicas()));
    leadsNext =
        began.latest()
            && leader.epoch() == next.number() - 1
            && next.firstLeader(leader.replica()).equals(self);
    Optional<Envelope<?>> early = gate.enter(next);
    rebuild.run();
    early.ifPresent(deliver);
  }

  /**
   * Makes this replica a newcomer, because the cluster has left the first epoch and this replica
   * has none of its slots.
   */
  void becomeNewcomer() {
    Epoch first = epoch();
    wasCalled = true;
    gate.enter(Epoch.unknown(first.members(), first.quorums()));
  }

  /** Returns the current members, followed by those that have just been removed. */
  private static List<Settings.Member> union(
      List<Settings.Member> members, List<Settings.Member> former) {
    List<Settings.Member> all = new ArrayList<>(members);
    former.stream()
        .filter(old -> members.stream().noneMatch(member -> member.id().equals(old.id())))
        .forEach(all::add);
    return all;
  }

  /**
   * Returns whether the elector that is being built should lead at once. The call clears the flag,
   * so it returns true at most once in an epoch.
   */
  public boolean takeLead() {
    boolean leads = leadsNext;
    leadsNext = false;
    return leads;
  }
}
