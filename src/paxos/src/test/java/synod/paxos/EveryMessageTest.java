package synod.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.fixtures.Clocks;
import synod.fixtures.Samples;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.Learner;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.lease.LeaseGrants;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.proposer.ProposerSettings.Sizes;

/** Every message to a role has an effect on that role. */
class EveryMessageTest {
  private static final Ballot BALLOT = ballot(1, 1);

  /** The messages before, the message, and the messages after it that would show a difference. */
  record Story(List<Message> before, Message message, List<Message> after) {
    Story(List<Message> before, Message message) {
      this(before, message, List.of());
    }

    @Override
    public String toString() {
      return message.getClass().getSimpleName();
    }
  }

  private static Message.Promise promise() {
    return new Message.Promise(BALLOT, 1, List.of(), 0, 0, 0);
  }

  private static final Epoch NEXT =
      Epoch.of(Members.of(Probe.replicas(1)))
          .next(
              Level.NEWEST, Epoch.of(Members.of(Probe.replicas(3))).members(), Quorums.majority(3));

  /** One for each message. */
  private static List<Story> stories() {
    Message lead = new Message.Lead(0, 0);
    Snapshot snapshot = new Snapshot(5, 1, 10);
    IncarnationHistory history = IncarnationHistory.of(new Incarnation(7, 1));
    List<Message> leading = List.of(lead, promise(), Probe.slotChosen(BALLOT, 1));
    List<Message> fetching =
        List.of(new Message.Learned(1, List.of(batch("a")), 1), new Message.Fetch(1));
    Message page = new Message.PageRead(new ReplicaId(1), 1, List.of(batch("a")));
    return List.of(
        new Story(List.of(), new Message.Prepare(BALLOT, 1)),
        new Story(List.of(), new Message.Accept(BALLOT, 1, batch("a"), 0)),
        new Story(List.of(), new Message.Known(1), List.of(new Message.Prepare(BALLOT, 1))),
        new Story(List.of(), new Message.Confirm(BALLOT, 1)),
        new Story(
            List.of(new Message.Accept(BALLOT, 1, batch("a"), 0, false)),
            new Message.AskVotes(BALLOT, 1, 1, 0)),
        new Story(List.of(), new Message.AskGap(2, 0)),
        new Story(List.of(lead, promise()), new Message.Missing(BALLOT, 0, List.of(1L))),
        new Story(leading, new Message.AskReceipt(1)),
        new Story(fetching, page),
        new Story(
            Stream.concat(fetching.stream(), Stream.of(page)).toList(), new Message.Gap(0, 1)),
        new Story(
            List.of(new Message.Chosen(BALLOT, 1)), new Message.GapAsked(new ReplicaId(2), 2, 0)),
        new Story(
            List.of(new Message.Confirm(BALLOT, 1), new Message.Prepare(ballot(2, 2), 1)),
            new Message.Release(BALLOT)),
        new Story(
            List.of(new Message.Chosen(BALLOT, 1)),
            new Message.Recalled(1, List.of(new Acceptance(1, BALLOT, batch("a"))))),
        new Story(List.of(), new Message.Hello(history, DiskStatus.Kind.RETURNING)),
        new Story(List.of(), new Message.AskDisk(7)),
        new Story(List.of(lead), promise()),
        new Story(List.of(lead), new Message.Rejected(BALLOT, ballot(2, 2))),
        new Story(leading, new Message.Submit(Bytes.utf8("a"))),
        new Story(leading, new Message.Read(1)),
        new Story(List.of(lead, promise()), Probe.slotChosen(BALLOT, 1)),
        new Story(
            Stream.concat(leading.stream(), Stream.of(new Message.Read(1))).toList(),
            new Message.Confirmed(BALLOT, 1)),
        new Story(List.of(), lead),
        new Story(List.of(lead), new Message.StepDown(ballot(2, 2))),
        new Story(leading, new Message.HandOver(BALLOT)),
        new Story(leading, new Message.Change(NEXT.encode())),
        new Story(List.of(), new Message.Accepted(BALLOT, 1)),
        new Story(
            List.of(new Message.Chosen(BALLOT, 1)),
            new Message.Journaled(BALLOT, 1, batch("a"), 0)),
        new Story(
            List.of(new Message.Chosen(BALLOT, 1)), new Message.Proposed(BALLOT, 1, batch("a"), 0)),
        new Story(
            List.of(new Message.Journaled(BALLOT, 1, batch("a"), 0)),
            new Message.Chosen(BALLOT, 1)),
        new Story(List.of(), new Message.Fetch(1)),
        new Story(List.of(), new Message.FetchFrom(new ReplicaId(2))),
        new Story(List.of(), new Message.SnapshotOffer(snapshot)),
        new Story(List.of(), new Message.FetchSnapshot(snapshot, 0)),
        new Story(
            List.of(new Message.SnapshotOffer(snapshot)),
            new Message.SnapshotPiece(snapshot, 0, Bytes.utf8("four"))),
        new Story(List.of(), new Message.Learned(1, List.of(batch("a")), 1)));
  }

  @ParameterizedTest
  @MethodSource("stories")
  void eachMessageMakesADifference(Story story) {
    List<Message> without = new ArrayList<>(story.before());
    without.addAll(story.after());
    List<Message> with = new ArrayList<>(story.before());
    with.add(story.message());
    with.addAll(story.after());

    assertNotEquals(new Living().all(without), new Living().all(with));
  }

  @ParameterizedTest
  @MethodSource("stories")
  void aDuplicatedMessageHasTheEffectOfOne(Story story) {
    Living living = new Living();
    living.all(story.before());
    living.all(List.of(story.message()));
    String once = living.kept();

    living.all(List.of(story.message()));

    assertEquals(once, living.kept());
  }

  /** Every message, of a ballot and a slot that mean something here and of some that do not. */
  private static List<Message> messages() {
    return stories().stream()
        .map(Story::message)
        .flatMap(message -> Stream.of(message, Samples.of(message.getClass())))
        .toList();
  }

  /** The messages that bring a role into one of its states. */
  static List<List<Message>> states() {
    return stories().stream().map(Story::before).distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("states")
  void inEachStateADuplicateOfEachMessageHasNoEffect(List<Message> state) {
    for (Message message : messages()) {
      Living living = new Living();
      living.all(state);
      living.all(List.of(message));
      String once = living.kept();

      living.all(List.of(message));

      assertEquals(once, living.kept(), message::toString);
    }
  }

  static List<Class<?>> groups() {
    return List.of(Message.ToAcceptor.class, Message.ToProposer.class, Message.ToLearner.class);
  }

  /**
   * Mean something only to an acceptor that may not answer yet ({@code AcceptorAdmissionTest}), to
   * a leader with a distant quorum ({@code DistantQuorumTest}), or once time has passed ({@code
   * LeaseGrantsTest}, {@code SlowPathsTest}).
   */
  private static final List<Class<?>> ELSEWHERE =
      List.of(
          Message.Met.class, Message.Alarm.class, Message.GrantEnded.class, Message.Writing.class);

  @ParameterizedTest
  @MethodSource("groups")
  void everyMessageHasAStory(Class<?> group) {
    assertEquals(
        names(Stream.of(group.getPermittedSubclasses()).filter(kind -> !ELSEWHERE.contains(kind))),
        names(
            stories().stream()
                .<Class<?>>map(story -> story.message().getClass())
                .filter(group::isAssignableFrom)));
  }

  private static List<String> names(Stream<Class<?>> classes) {
    return classes.map(Class::getSimpleName).sorted(Comparator.naturalOrder()).toList();
  }

  /** A lone replica, so that a single answer decides. */
  private static final class Living {
    private final Probe probe = new Probe(1);
    private final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
    private final Quorums quorums = new Quorums(1, 1);
    private final Proposer proposer =
        new Proposer(
            probe.journal(),
            new ProposerSettings(
                Probe.replicas(1), quorums, Cluster.TIMING, new Sizes(4, 100, 1_000)),
            Clocks.standing());
    private final AdmittedAcceptor acceptor =
        new AdmittedAcceptor(
            probe.journal(), Samples.ACCEPTING, LeaseGrants.first(Clocks.standing().source()));
    private final CatchUpLearner learner =
        new CatchUpLearner(
            probe.journal(),
            machine,
            Clocks.standing(),
            new Learner.Settings(Probe.replicas(1), quorums, 4, 100, Learner.Settings.Retain.ALL));

    /** All that is said and all that happens in answer to these. */
    String all(List<Message> messages) {
      messages.forEach(this::tell);
      return probe.all() + " " + probe.events() + " " + kept();
    }

    private void tell(Message message) {
      if (message instanceof Message.ToProposer m) {
        probe.tell(proposer, 1, m);
      } else if (message instanceof Message.ToAcceptor m) {
        probe.tell(acceptor, 1, m);
      } else if (message instanceof Message.ToLearner m) {
        probe.tell(learner, 1, m);
      }
    }

    /** The state that outlives the role. */
    String kept() {
      return List.of(
              probe.journal().promised(),
              probe.journal().ownBallot(),
              probe.journal().accepted(1, 10_000),
              probe.journal().truncated(),
              probe.journal().met(new ReplicaId(1)),
              machine.snapshots().received(),
              machine.batches())
          .toString();
    }
  }
}
