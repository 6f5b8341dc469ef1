package synod.diagnostics;

import static synod.diagnostics.Template.debug;
import static synod.diagnostics.Template.notice;
import static synod.diagnostics.Template.verbose;
import static synod.diagnostics.Template.warning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.diagnostics.Template.Sentence;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Event;
import synod.paxos.Slowness;

/**
 * The table of all events: their severity, their sentence and its values. The log, the feeds, the
 * live view, {@code explain} and traces all use it.
 *
 * <p>Kinds and names of fields are an interface for programs, and people search the log for the
 * sentences. So never change a kind or a name, and change a sentence only if it misleads.
 */
public final class EventText {
  private EventText() {}

  // ---------------------------------------------------------------- proposer

  private static final List<Row<?>> PROPOSER =
      List.of(
          row(Event.BallotMade.class, verbose("made ballot {ballot}"), e -> List.of(e.ballot())),
          row(
              Event.Prepared.class,
              notice("sent prepare at ballot {ballot} for all slots from {slot}"),
              e -> List.of(e.ballot(), e.from())),
          row(Event.Recovered.class, EventText::recovered),
          row(
              Event.Proposed.class,
              debug("proposed slot {slot} at ballot {ballot}, {bytes} bytes"),
              e -> List.of(e.slot(), e.ballot(), e.bytes())),
          row(
              Event.Adopted.class,
              debug(
                  "adopts for slot {slot} what was accepted at ballot {from}, at ballot {ballot}"),
              e -> List.of(e.slot(), e.from(), e.ballot())),
          row(
              Event.Retransmitted.class,
              debug("sent the accept of slot {slot} at ballot {ballot} again"),
              e -> List.of(e.slot(), e.ballot())),
          row(Event.Downtime.class, EventText::downtime),
          row(
              Event.Led.class,
              notice("leads at ballot {ballot}: its no-op is chosen in slot {slot}"),
              e -> List.of(e.ballot(), e.slot())),
          row(Event.StoodDown.class, EventText::stoodDown),
          row(
              Event.Outbid.class,
              notice(
                  "some acceptors have promised ballot {promised}, and a quorum is reached at ballot"
                      + " {ballot}"),
              e -> List.of(e.promised(), e.ballot())),
          row(
              Event.HandsOver.class,
              notice("hands over from ballot {ballot} to replica {successor}"),
              e -> List.of(e.ballot(), e.successor())),
          row(
              Event.GoesOn.class,
              notice("goes on at ballot {ballot}: replica {successor} did not take over in time"),
              e -> List.of(e.ballot(), e.successor())),
          row(
              Event.ReadRound.class,
              debug("read round {round} at ballot {ballot} for {reads}"),
              e -> List.of(e.round(), e.ballot(), e.reads())),
          row(
              Event.ReadsRide.class,
              debug("{reads} reads are piggybacked on slot {slot} at ballot {ballot}"),
              e -> List.of(e.reads(), e.slot(), e.ballot())));

  private static Sentence recovered(Event.Recovered e) {
    return notice(
            "a quorum promised ballot {ballot}: proposes from slot {slot}, {adopted} adopted,"
                + " {gaps} gaps")
        .fill(e.ballot(), e.from(), e.adopted(), e.gaps())
        .with("acceptors", e.acceptors());
  }

  /** Without a higher ballot it reached no quorum, and a person should look at that. */
  private static Sentence stoodDown(Event.StoodDown e) {
    Sentence sentence =
        e.rejectedBy().equals(Ballot.NONE)
            ? warning("stood down from ballot {ballot}: {why}").fill(e.ballot(), ReasonText.of(e))
            : notice("stood down from ballot {ballot}: {why} ({higher})")
                .fill(e.ballot(), ReasonText.of(e), e.rejectedBy());
    return sentence.with("reason", e.reason());
  }

  // ---------------------------------------------------------------- acceptor

  private static final List<Row<?>> ACCEPTOR =
      List.of(
          row(Event.Promised.class, verbose("promised ballot {ballot}"), e -> List.of(e.ballot())),
          row(
              Event.Accepted.class,
              debug("accepted slot {slot} at ballot {ballot}"),
              e -> List.of(e.slot(), e.ballot())),
          row(
              Event.Rejected.class,
              verbose("rejected ballot {ballot}: promised {promised}"),
              e -> List.of(e.ballot(), e.promised())),
          row(
              Event.Truncated.class,
              verbose("truncated the log up to slot {slot}"),
              e -> List.of(e.slot())),
          row(Event.Stands.class, e -> disk(e.status()).with("disk", e.status().kind())),
          row(
              Event.Listens.class,
              notice("its replica is not a voter: it only learns"),
              e -> List.of()),
          row(
              Event.Distrusted.class,
              warning(
                  "distrusts the disk of replica {replica}: it is {incarnation}, and does not follow {met},"
                      + " which was met before"),
              e -> List.of(e.replica(), e.incarnation(), e.met())));

  private static Sentence disk(DiskStatus status) {
    return switch (status.kind()) {
      case FRESH ->
          notice("its data directory is new: asks its peers whether it has run before").fill();
      case RETURNING -> notice("asks its peers whether its data directory is up to date").fill();
      case VOTING -> notice("its acceptor votes from now on").fill();
      case QUARANTINED ->
          warning(
                  "its data directory is new or an old copy, so it does not vote; if the right"
                      + " directory is lost for good, type 'member replace N' in the console")
              .fill();
      case REPAIRING ->
          warning(
                  "its log has lost synced records: its acceptor votes again when slot"
                      + " {until} is safe in its state")
              .fill(status.slot());
    };
  }

  // ---------------------------------------------------------------- learner

  private static final List<Row<?>> LEARNER =
      List.of(
          row(
              Event.SlotChosen.class,
              debug("slot {slot} is chosen at ballot {ballot} by {acceptors}"),
              e -> List.of(e.slot(), e.ballot(), e.acceptors())),
          row(
              Event.Applied.class,
              debug("applied slot {slot}, {commands} commands"),
              e -> List.of(e.slot(), e.commands())),
          row(
              Event.EpochBegan.class,
              notice(
                  "epoch {epoch} begins with slot {slot}: members {members}, quorums {phase1} and"
                      + " {phase2}"),
              e ->
                  List.of(
                      e.epoch().number(),
                      e.epoch().first(),
                      e.epoch().ids(),
                      e.epoch().quorums().phase1(),
                      e.epoch().quorums().phase2())),
          row(
              Event.FellBehind.class,
              notice("is behind: applied slot {slot}, chosen is slot {chosen}"),
              e -> List.of(e.applied(), e.chosen())),
          row(
              Event.CaughtUp.class,
              notice("has caught up at slot {slot}"),
              e -> List.of(e.applied())),
          row(
              Event.SnapshotBegun.class,
              notice("receives the state at slot {slot} from replica {from}, {bytes} bytes"),
              e -> List.of(e.snapshot().slot(), e.from(), e.snapshot().bytes())),
          row(
              Event.SnapshotResumed.class,
              notice("goes on receiving the state at slot {slot}: has {received} of {bytes} bytes"),
              e -> List.of(e.snapshot().slot(), e.received(), e.snapshot().bytes())),
          row(
              Event.SnapshotAbandoned.class,
              notice("abandons the snapshot of slot {slot}"),
              e -> List.of(e.snapshot().slot())),
          row(
              Event.SnapshotDamaged.class,
              warning("the state at slot {slot} arrived damaged: requests another snapshot"),
              e -> List.of(e.snapshot().slot())),
          row(
              Event.SnapshotInstalled.class,
              notice("took over the state at slot {slot}, {bytes} bytes"),
              e -> List.of(e.slot(), e.bytes())));

  // ---------------------------------------------------------------- elector

  private static final String TOKEN = "the round-{round} token of replica {initiator}";
  private static final String SLOW =
      "leader {leader} is slow: {why}. That adds {leader_ms} ms to a write, and replica {successor}"
          + " would need {successor_ms} ms";
  private static final String STAYS =
      ". It keeps the leadership, because the last leader was slow too: look for a limit that all"
          + " machines have, or move it with 'lead'";

  private static final List<Row<?>> ELECTOR =
      List.of(
          row(Event.LeaderChanged.class, e -> leader(e.ballot())),
          row(Event.Suspected.class, EventText::suspected),
          row(
              Event.TokenStarted.class,
              verbose("starts an election with a token for round {round}"),
              e -> List.of(Ballot.numberOf(e.round()))),
          row(Event.TokenForwarded.class, EventText::forwarded),
          row(
              Event.HopSkipped.class,
              verbose(TOKEN + " skips replica {skipped}, which is silent"),
              e -> List.of(Ballot.numberOf(e.round()), e.initiator(), e.skipped())),
          row(Event.RingClosed.class, EventText::closed),
          row(
              Event.PeersAsked.class,
              verbose("the ring does not close: asks all replicas directly in round {round}"),
              e -> List.of(Ballot.numberOf(e.round()))),
          row(Event.Elected.class, EventText::elected),
          row(Event.ElectionAborted.class, EventText::aborted),
          row(Event.Nominates.class, e -> slow("hands over, because " + SLOW, e.ballot(), e.why())),
          row(Event.Nominated.class, e -> slow("takes over, because " + SLOW, e.ballot(), e.why())),
          row(Event.StaysSlow.class, e -> slow(SLOW + STAYS, e.ballot(), e.why())),
          row(Event.TakeoverEnded.class, EventText::takeover),
          row(Event.ReachChanged.class, verbose("reaches {replicas}"), e -> List.of(e.reach())),
          row(Event.ClockCompared.class, e -> clock(e).with("clock", e.state())));

  private static Sentence forwarded(Event.TokenForwarded e) {
    String visited = e.entries() == 1 ? "{entries} replica" : "{entries} replicas";
    return verbose("passes " + TOKEN + " to replica {to}; it has visited " + visited)
        .fill(Ballot.numberOf(e.round()), e.initiator(), e.to(), e.entries());
  }

  private static Sentence closed(Event.RingClosed e) {
    String visited = e.path().size() == 1 ? "only replica {path}" : "replicas {path}";
    return verbose("closes the ring: " + TOKEN + " has visited " + visited)
        .fill(Ballot.numberOf(e.round()), e.initiator(), e.path());
  }

  private static Sentence elected(Event.Elected e) {
    return notice("round {round} names replica {winner}: {why}")
        .fill(Ballot.numberOf(e.round()), e.winner(), ReasonText.of(e))
        .with("reason", e.merit().reason())
        .with("prefix", e.merit().prefix())
        .with("suspecters", e.suspecters())
        .with("forced", e.forced());
  }

  private static Sentence aborted(Event.ElectionAborted e) {
    return notice("round {round} ends without a winner: {why}")
        .fill(Ballot.numberOf(e.round()), ReasonText.of(e))
        .with("reason", e.reason())
        .with("suspecting", e.suspecting());
  }

  private static Sentence slow(String words, Ballot ballot, Slowness why) {
    return warning(words)
        .fill(
            ballot.replica(),
            ReasonText.of(why),
            why.leaderMs(),
            why.successor(),
            why.successorMs())
        .with("ballot", ballot)
        .with("reason", why.cause());
  }

  private static Sentence takeover(Event.TakeoverEnded e) {
    Sentence sentence =
        e.reason() == Event.TakeoverEnded.Reason.LEADS
            ? notice("leads, as it was asked to").fill()
            : notice("cannot take over: {why}").fill(ReasonText.of(e));
    return sentence.with("reason", e.reason());
  }

  private static Sentence leader(Ballot ballot) {
    return ballot.equals(Ballot.NONE)
        ? verbose("nobody is known to lead").fill()
        : notice("takes replica {leader} for the leader, at ballot {ballot}")
            .fill(ballot.replica(), ballot);
  }

  private static Sentence suspected(Event.Suspected e) {
    return e.leader().equals(Ballot.NONE)
        ? notice("has heard no leader for {silent_ms} ms").fill(e.silentMs())
        : notice(
                "suspects replica {leader}, the leader at ballot {ballot}: silent for {silent_ms}"
                    + " ms")
            .fill(e.leader().replica(), e.leader(), e.silentMs());
  }

  private static Sentence downtime(Event.Downtime e) {
    String text =
        e.counted()
            ? "by the wall clocks, the store did not serve for {ms} ms: ordinary keys expire sooner"
                + " by that (clocks.count-downtime)"
            : "by the wall clock, the store did not serve for {ms} ms: times to live do not count"
                + " that (clocks.count-downtime)";
    return notice(text).fill(e.ms()).with("counted", e.counted());
  }

  private static Sentence clock(Event.ClockCompared e) {
    return switch (e.state()) {
      case RIGHT -> notice("the wall clock of this machine is right again").fill();
      case WRONG ->
          warning(
                  "the wall clock of this machine is {seconds} s {direction} those of the other"
                      + " replicas: correct it")
              .fill(Math.abs(e.aheadMs()) / 1_000, e.aheadMs() > 0 ? "ahead of" : "behind");
      case DISPUTED ->
          warning("the wall clocks of the replicas differ, and no majority agrees: correct them")
              .fill();
    };
  }

  // ---------------------------------------------------------------- every role

  private static final List<Row<?>> EVERY_ROLE =
      List.of(
          row(
              Event.RoleStarted.class,
              e ->
                  e.restarts() == 0
                      ? notice("{role} started").fill(e.role())
                      : notice("{role} restarted ({restarts})").fill(e.role(), e.restarts())),
          row(
              Event.RoleCrashed.class,
              warning("{role} crashed: {why}"),
              e -> List.of(e.role(), e.why())));

  // ---------------------------------------------------------------- the table

  private static final Map<Class<?>, Row<?>> TABLE =
      Stream.of(
              EVERY_ROLE.stream(),
              PROPOSER.stream().map(row -> row.of(RoleName.PROPOSER)),
              ACCEPTOR.stream().map(row -> row.of(RoleName.ACCEPTOR)),
              LEARNER.stream().map(row -> row.of(RoleName.LEARNER)),
              ELECTOR.stream().map(row -> row.of(RoleName.ELECTOR)))
          .flatMap(rows -> rows)
          .collect(Collectors.toUnmodifiableMap(Row::kind, row -> row));

  /** The event as data, with its sentence. */
  public static Fact.Happened happened(Event event) {
    return row(event).happened(event);
  }

  /** The sentence alone. */
  public static String of(Event event) {
    return row(event).sentence(event).text();
  }

  /** Whether it has the severity DEBUG. Costs less than {@link #happened}. */
  static boolean isFrequent(Event event) {
    return event instanceof Event.Applied
        || event instanceof Event.Accepted
        || event instanceof Event.Proposed
        || event instanceof Event.SlotChosen
        || event instanceof Event.ReadRound
        || event instanceof Event.ReadsRide
        || event instanceof Event.Retransmitted
        || event instanceof Event.Adopted;
  }

  private static Row<?> row(Event event) {
    Row<?> row = TABLE.get(event.getClass());
    if (row == null) {
      throw new IllegalArgumentException("the table has no sentence for " + event);
    }
    return row;
  }

  /** {@code role}: empty if the event itself has it. */
  private record Row<E extends Event>(String role, Class<E> kind, Function<E, Sentence> sentence) {

    Row<E> of(RoleName name) {
      return new Row<>(name.toString(), kind, sentence);
    }

    Sentence sentence(Event event) {
      return sentence.apply(kind.cast(event));
    }

    Fact.Happened happened(Event event) {
      Sentence said = sentence(event);
      Map<String, String> fields = new LinkedHashMap<>(Map.of("role", role));
      fields.putAll(said.fields());
      return new Fact.Happened(kind.getSimpleName(), said.severity(), fields, said.text());
    }
  }

  private static <E extends Event> Row<E> row(
      Class<E> kind, Template template, Function<E, List<?>> values) {

    return new Row<>("", kind, e -> template.fill(values.apply(e)));
  }

  /** An event whose sentence depends on its values. */
  private static <E extends Event> Row<E> row(Class<E> kind, Function<E, Sentence> sentence) {
    return new Row<>("", kind, sentence);
  }
}
