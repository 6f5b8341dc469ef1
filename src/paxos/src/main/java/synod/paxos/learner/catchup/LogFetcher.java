package synod.paxos.learner.catchup;

import java.util.List;
import java.util.Optional;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.flow.LinkView;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;

/**
 * Gets the slots that this replica has missed: from its own disk if its acceptor has them, and else
 * from a peer.
 *
 * <p>It prefers the leader. Only the leader can withhold new accepts meanwhile, which would
 * otherwise take a share of the link and be dropped here. Without a leader that answers, it asks
 * the other replicas in turn, and stays with one that helps.
 */
final class LogFetcher {
  /** A fetch from a peer that is ahead times out after {@code fetchMs} divided by this number. */
  private static final int ANSWERS_PER_FETCH = 4;

  private final JournalView journal;
  private final StateMachine machine;
  private final LinkView links;
  private final Learner learner;
  private final Learner.Settings settings;
  private final PeerRotation peers;
  private Optional<PeerRotation> contacts = Optional.empty();

  /** The peer that has sent missing slots or a snapshot last, and when. */
  private Optional<ReplicaId> helper = Optional.empty();

  private long lastHelp;

  /** The sender of the last snapshot. It has kept the log after that, which the leader may lack. */
  private Optional<ReplicaId> keeper = Optional.empty();

  /** The last slot that has arrived in a page, and the applied slot at the last fetch. */
  private long pagesEnd;

  private long acknowledged;

  /** When this replica last needed nothing, made progress, or saw that something is on its way. */
  private long lastSign;

  /** When a payload of the leader last arrived. Its announcements wait behind payloads. */
  private long payloadOfLeaderAt = Long.MIN_VALUE;

  private long avoidsLeaderUntil = Long.MIN_VALUE;

  /** The time at which the last fetch from a peer that is ahead times out. */
  private long answerDue = Long.MIN_VALUE;

  /**
   * The slot from which the disk has last been asked for acceptances, and whether it has answered.
   */
  private long recalled;

  private boolean isRecalling;
  private long now;
  private long lastFetch;
  private long appliedAtTick;
  private long partialSyncs;

  LogFetcher(
      JournalView journal, CatchUpLearner.Host host, Learner learner, Learner.Settings settings) {
    this.journal = journal;
    this.machine = host.machine();
    this.links = host.tracker().links();
    this.learner = learner;
    this.settings = settings;
    this.peers = new PeerRotation(settings.replicas());
  }

  /** See {@link CatchUpLearner#addContacts}. */
  void addContacts(List<ReplicaId> replicas) {
    contacts = replicas.isEmpty() ? Optional.empty() : Optional.of(new PeerRotation(replicas));
  }

  void start(long time) {
    now = time;
    lastFetch = time;
    lastSign = time;
    appliedAtTick = machine.applied();
  }

  /** Fetches if the learner has been stuck since the last tick, or has heard no leader for long. */
  void tick(long time, Outbox out) {
    now = time;
    boolean isStuck = learner.lacksNext() && machine.applied() == appliedAtTick;
    appliedAtTick = machine.applied();
    if (links.isReceiving(learner.announcedBy().replica())) {
      payloadOfLeaderAt = now;
    }
    acknowledge(out);
    if (isOnItsWay()) {
      lastSign = now;
      lastFetch = now;
      // The leader must hear of a gap before it has sent all that follows.
      if (isStuck) {
        forgetASilentHelper();
        recall(out);
        source(out).ifPresent(peer -> fetch(peer, out));
      }
    } else if (isStuck) {
      recall(out);
      giveUpOnASilentLeader(out);
      fetchFromNext(out);
    } else {
      lastSign = now;
      if (now - Math.max(lastFetch, learner.announcedAt()) >= settings.fetchMs()) {
        fetchFromNext(out);
      }
    }
  }

  private void forgetASilentHelper() {
    if (helper.filter(links::isReceiving).isPresent()) {
      lastHelp = now;
    } else if (now - lastHelp >= settings.fetchMs()) {
      helper = Optional.empty();
      keeper = Optional.empty();
    }
  }

  /** Returns whether a large message is arriving, or is being written to the disk. */
  private boolean isOnItsWay() {
    long before = partialSyncs;
    partialSyncs = journal.partialSyncs();
    return partialSyncs != before
        || helper.filter(links::isReceiving).isPresent()
        || settings.replicas().stream().anyMatch(links::isReceiving);
  }

  /** The leader may be heard here although it does not hear this replica. */
  private void giveUpOnASilentLeader(Outbox out) {
    if (leader(out).isEmpty()) {
      lastSign = now;
    } else if (now - lastSign >= settings.fetchMs()) {
      avoidsLeaderUntil = now + settings.fetchMs();
    }
  }

  /**
   * Tells the leader of a snapshot that another replica sends, by a request for no piece. The
   * leader then withholds its accepts, and keeps its log.
   */
  void tickInTransfer(long time, Snapshot incoming, Optional<ReplicaId> source, Outbox out) {
    now = time;
    lastSign = now;
    Optional<ReplicaId> leader = leader(out);
    if (now - lastFetch >= settings.fetchMs() && source.isPresent() && !source.equals(leader)) {
      lastFetch = now;
      leader.ifPresent(to -> out.send(to, new Message.FetchSnapshot(incoming, incoming.bytes())));
    }
  }

  // ---------------------------------------------------------------- the own disk

  /**
   * Reads the next acceptances from the journal. They may be the batches that the leader has
   * announced.
   */
  private void recall(Outbox out) {
    long from = machine.applied() + 1;
    if (mayRecall() && !isRecalling) {
      recalled = from;
      isRecalling =
          out.sendRead(
              out.self(),
              () ->
                  Optional.of(
                      new Message.Recalled(from, journal.accepted(from, LogSender.PAGE_BYTES))));
    }
  }

  private boolean mayRecall() {
    return journal.highest() > machine.applied() && recalled <= machine.applied();
  }

  /** Continues after the learner has handled the acceptances from the disk. */
  void recalled(Outbox out) {
    isRecalling = false;
    if (learner.lacksNext()) {
      recall(out);
    }
  }

  // ---------------------------------------------------------------- peers

  /** Continues after the learner has handled a page. */
  void learned(ReplicaId from, Message.Learned page, Outbox out) {
    long end = page.from() + page.batches().size() - 1;
    if (page.chosen() - end <= settings.window()) {
      // The leader has the rest, and withholds its accepts until it gets a fetch.
      keeper = keeper.filter(peer -> !peer.equals(from));
    }
    if (!page.batches().isEmpty() && end > acknowledged) {
      helped(from);
      pagesEnd = end;
      acknowledge(out);
    }
  }

  /** Continues with the log of the peer whose snapshot has been installed. */
  void installed(ReplicaId sender, Outbox out) {
    keeper = Optional.of(sender);
    helped(sender);
    fetchFromAhead(sender, out);
  }

  private void helped(ReplicaId peer) {
    helper = Optional.of(peer);
    keeper = keeper.filter(peer::equals);
    lastHelp = now;
    lastSign = now;
  }

  /** Tells the sender of pages how far they are applied, which makes it send further ones. */
  private void acknowledge(Outbox out) {
    if (acknowledged < pagesEnd && machine.applied() > acknowledged) {
      source(out).ifPresent(peer -> fetchFromAhead(peer, out));
    }
  }

  private Optional<ReplicaId> source(Outbox out) {
    return keeper.or(() -> leader(out)).or(() -> helper);
  }

  /**
   * Answers a peer that has sent all slots before {@code asked.next()}, if one of them is missing.
   */
  void answer(Message.GapAsked asked, Outbox out) {
    long next = machine.applied() + 1;
    lastSign = now;
    // Without a leader, only the lost page would have told that its slots are chosen.
    boolean isUnannounced = next > learner.known() && leader(out).isEmpty();
    if (next < asked.next() && (learner.lacksNext() || isUnannounced)) {
      recall(out);
      if (!isRecalling) {
        out.send(asked.peer(), new Message.Gap(asked.question(), next));
      }
    }
  }

  /**
   * Fetches from a peer in a later epoch, unless a fetch is in flight. Each message from that epoch
   * triggers this call.
   */
  void fetchFromLaterEpoch(ReplicaId peer, Outbox out) {
    if (now >= answerDue && helper.filter(links::isReceiving).isEmpty()) {
      fetchFromAhead(peer, out);
    }
  }

  private void fetchFromAhead(ReplicaId peer, Outbox out) {
    answerDue = now + settings.fetchMs() / ANSWERS_PER_FETCH;
    fetch(peer, out);
  }

  private void fetchFromNext(Outbox out) {
    forgetASilentHelper();
    fetch(source(out).orElseGet(() -> peers.next(out.self())), out);
    if (helper.isEmpty() && now - learner.announcedAt() >= settings.fetchMs()) {
      contacts.ifPresent(others -> fetch(others.next(out.self()), out));
    }
  }

  /** Returns the leader, if it is another replica and has been heard lately. */
  private Optional<ReplicaId> leader(Outbox out) {
    ReplicaId leader = learner.announcedBy().replica();
    long heardAt = Math.max(learner.announcedAt(), payloadOfLeaderAt);
    boolean isHeard = now - heardAt < settings.fetchMs() && now >= avoidsLeaderUntil;
    return isHeard && settings.replicas().contains(leader) && !leader.equals(out.self())
        ? Optional.of(leader)
        : Optional.empty();
  }

  private void fetch(ReplicaId peer, Outbox out) {
    lastFetch = now;
    acknowledged = machine.applied();
    if (!peer.equals(out.self())) {
      out.send(peer, new Message.Fetch(machine.applied() + 1));
    }
  }
}
