package synod.server.monitoring;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.ReasonText;
import synod.diagnostics.Status;
import synod.paxos.Batch;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;
import synod.replica.api.Diagnostics;
import synod.server.admin.MemberCommands;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * The replies to {@code SYNOD EXPLAIN}: names and values, all bulk strings. An unknown value has no
 * field. Times are in microseconds since 1970 by this replica's clock.
 *
 * <pre>
 *   of a slot
 *     id 2   now 1796000000000000   applied 130   oldest 7   full no
 *     proposed.at proposed.ballot proposed.bytes      if this replica's proposer did
 *     adopted.from                                    the earlier ballot of the adopted batch
 *     resent.at resent.times
 *     accepted.at accepted.ballot accepted.sync       if its acceptor did; the sync in microseconds
 *     counted.at counted.ballot counted.by            if its learner counted the quorum: 1 2 3
 *     applied.at                                      if this process applied it
 *     batch.time batch.commands command.1 ...         if the log still holds it: the leader's ms,
 *       replica=2 session=S number=N client=C.M text  and each command; client: session.number
 *   of the leader
 *     all fields of SYNOD STATUS
 *     now proposer acceptor elector replicas reached
 *     disk_us                                         how long it has been waiting for its disk
 *     last.Led.at last.Led.text ...                   the last event of each of many kinds
 *     elected.round elected.winner elected.why  closed.round closed.path  led.ballot
 *     stooddown.ballot  takeover.leads
 *     nominated.ballot nominated.why nominated.leader_ms nominated.successor nominated.successor_ms
 *     staysslow.ballot staysslow.why ...              the same for the event StaysSlow
 *     recovered.ballot recovered.by recovered.from recovered.adopted recovered.gaps    phase 1
 * </pre>
 */
final class ExplainFields {
  /** Further commands of a batch are only counted. */
  private static final int MAX_COMMANDS = 100;

  private static final int MAX_TEXT = 100;

  private static final List<Class<? extends Event>> EVENTS =
      List.of(
          Event.BallotMade.class,
          Event.Prepared.class,
          Event.Recovered.class,
          Event.Led.class,
          Event.StoodDown.class,
          Event.Rejected.class,
          Event.Stands.class,
          Event.Suspected.class,
          Event.TokenStarted.class,
          Event.TokenForwarded.class,
          Event.HopSkipped.class,
          Event.PeersAsked.class,
          Event.RingClosed.class,
          Event.Elected.class,
          Event.ElectionAborted.class,
          Event.LeaderChanged.class,
          Event.TakeoverEnded.class,
          Event.Nominated.class,
          Event.StaysSlow.class,
          Event.RoleCrashed.class);

  private final Map<String, String> fields = new LinkedHashMap<>();

  private ExplainFields() {}

  // ---------------------------------------------------------------- a slot

  static Map<String, String> ofSlot(Diagnostics replica, long slot) {
    ExplainFields explained = new ExplainFields();
    FlightRecorder recorder = replica.flightRecorder();
    explained.put("id", replica.self());
    explained.put("now", recorder.now());
    explained.put("applied", replica.status().applied());
    explained.put("oldest", recorder.oldest());
    explained.put("full", recorder.isFull() ? "yes" : "no");
    explained.timeline(recorder.timeline(slot));
    replica.applied(slot).ifPresent(explained::batch);
    return explained.fields;
  }

  private void timeline(FlightRecorder.SlotTimeline timeline) {
    moment("proposed", timeline.proposed(), "bytes");
    timeline.adopted().ifPresent(moment -> put("adopted.from", moment.ballot()));
    moment("resent", timeline.resent(), "times");
    moment("accepted", timeline.accepted(), "sync");
    moment("counted", timeline.counted(), "");
    if (timeline.counted().isPresent()) {
      put("counted.by", ReplicaId.join(" ", timeline.quorum()));
    }
    timeline.applied().ifPresent(moment -> put("applied.at", moment.at()));
  }

  private void moment(String name, Optional<FlightRecorder.SlotTimeline.Moment> at, String amount) {
    at.ifPresent(moment -> {
      put(name + ".at", moment.at());
      put(name + ".ballot", moment.ballot());
      if (!amount.isEmpty()) {
        put(name + "." + amount, moment.amount());
      }
    });
  }

  private void batch(Batch batch) {
    List<Command.Numbered> commands = CommandCodec.decode(batch.commands());
    put("batch.time", batch.timeOfDay());
    put("batch.commands", commands.size());
    for (int i = 0; i < Math.min(MAX_COMMANDS, commands.size()); i++) {
      put("command." + (i + 1), command(commands.get(i)));
    }
  }

  static String command(Command.Numbered numbered) {
    CommandId id = numbered.id();
    return String.format(
        Locale.ROOT,
        "replica=%s session=%d number=%d client=%s %s",
        SessionId.of(id.session()).replica(),
        id.session(),
        id.number(),
        client(numbered.command()),
        CommandCodec.describe(CommandCodec.encode(id, numbered.command()), MAX_TEXT));
  }

  /** The session and number that the client chose, if any. */
  private static String client(Command command) {
    return command instanceof SessionRequest.Execute once
        ? once.numbered().id().session() + "." + once.numbered().id().number()
        : "-";
  }

  // ---------------------------------------------------------------- the leader

  static Map<String, String> ofLeader(Diagnostics replica, Instant now) {
    ExplainFields explained = new ExplainFields();
    FlightRecorder recorder = replica.flightRecorder();
    explained.status(replica, replica.status(), now);
    if (MemberCommands.isNonVoting(replica)) {
      explained.put("acceptor", "learning");
    }
    explained.put("now", recorder.now());
    explained.put("disk_us", recorder.waitsForDisk());
    EVENTS.forEach(kind -> recorder.last(kind).ifPresent(explained::event));
    return explained.fields;
  }

  private void status(Diagnostics replica, Status status, Instant now) {
    fields.putAll(MemberCommands.statusFields(replica, status, now));
    status.roles().forEach(role -> put(role.name().toString(), role.state()));
    List<ReplicaId> ring = status.ring().stream().map(Status.Peer::id).toList();
    put("replicas", ReplicaId.join(" ", ring));
    put("reached", ReplicaId.join(" ", ring.stream().filter(status::reaches).toList()));
  }

  private void event(FlightRecorder.HistoryEntry past) {
    String name = "last." + past.event().getClass().getSimpleName();
    put(name + ".at", past.at());
    put(name + ".text", past.text());
    leadership(past.event());
  }

  private void leadership(Event event) {
    switch (event) {
      case Event.Elected e -> {
        put("elected.round", e.round());
        put("elected.winner", e.winner());
        put("elected.why", ReasonText.of(e));
      }
      case Event.RingClosed e -> {
        put("closed.round", e.round());
        put("closed.path", ReplicaId.join(" ", e.path()));
      }
      case Event.Recovered e -> {
        put("recovered.ballot", e.ballot());
        put("recovered.by", ReplicaId.join(" ", e.acceptors()));
        put("recovered.from", e.from());
        put("recovered.adopted", e.adopted());
        put("recovered.gaps", e.gaps());
      }
      case Event.Led e -> put("led.ballot", e.ballot());
      case Event.StoodDown e -> put("stooddown.ballot", e.ballot());
      case Event.TakeoverEnded e ->
          put("takeover.leads", e.reason() == Event.TakeoverEnded.Reason.LEADS ? "yes" : "no");
      case Event.Nominated e -> {
        put("nominated.ballot", e.ballot());
        slowness("nominated", e.why());
      }
      case Event.StaysSlow e -> {
        put("staysslow.ballot", e.ballot());
        slowness("staysslow", e.why());
      }
      default -> {}
    }
  }

  private void slowness(String event, Slowness why) {
    put(event + ".why", ReasonText.of(why));
    put(event + ".leader_ms", why.leaderMs());
    put(event + ".successor", why.successor());
    put(event + ".successor_ms", why.successorMs());
  }

  // ---------------------------------------------------------------- formatting

  private void put(String name, Object value) {
    fields.put(name.toLowerCase(Locale.ROOT), value.toString());
  }
}
