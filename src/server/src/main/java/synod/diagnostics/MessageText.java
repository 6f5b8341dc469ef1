package synod.diagnostics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Message;
import synod.store.encoding.MalformedException;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;

/**
 * Describes messages for traces and diagrams. The kind of a message is its name in lower case, with
 * hyphens: {@code prepare}, {@code slot-chosen}, {@code token-ack}.
 */
public final class MessageText {
  private MessageText() {}

  public static MessageSummary of(Message message) {
    if (message instanceof Message.ToProposer m) {
      return toProposer(m);
    }
    if (message instanceof Message.ToAcceptor m) {
      return toAcceptor(m);
    }
    if (message instanceof Message.ToLearner m) {
      return toLearner(m);
    }
    if (message instanceof Message.ToElector m) {
      return toElector(m);
    }
    if (message instanceof Message.Backlog m) {
      Route route = new Route(message, "server", "server");
      return m.isOver()
          ? route.says("its subscribers keep up")
          : route.says(m.slot(), "has handed over the messages up to slot " + m.slot());
    }
    return toGateway((Message.ToGateway) message);
  }

  /** A message with the roles that send and receive it. */
  private record Route(Message message, String from, String to) {
    MessageSummary says(String text) {
      return says("", 0, text);
    }

    MessageSummary says(Ballot ballot, String text) {
      return says(ballot, 0, text);
    }

    MessageSummary says(Ballot ballot, long slot, String text) {
      return says(text(ballot), slot, text);
    }

    MessageSummary says(long slot, String text) {
      return says("", slot, text);
    }

    private MessageSummary says(String ballot, long slot, String text) {
      return new MessageSummary(kind(), from, to, ballot, slot, text);
    }

    /** {@code SlotChosen} becomes {@code slot-chosen}. */
    private String kind() {
      StringBuilder kind = new StringBuilder();
      for (char letter : message.getClass().getSimpleName().toCharArray()) {
        boolean begins = Character.isUpperCase(letter);
        kind.append(begins && kind.length() > 0 ? "-" : "").append(Character.toLowerCase(letter));
      }
      return kind.toString();
    }
  }

  // ---------------------------------------------------------------- to a proposer

  private static MessageSummary toProposer(Message.ToProposer message) {
    if (message instanceof Message.SlotChosen m) {
      return new Route(message, "learner", "proposer")
          .says(m.ballot(), m.slot(), "a quorum has accepted slot " + m.slot());
    }
    if (message instanceof Message.Submit m) {
      int bytes = m.commands().size();
      return bytes == 0
          ? new Route(message, "acceptor", "proposer").says("waits for slots: propose one")
          : new Route(message, "gateway", "proposer")
              .says(bytes + " bytes of commands")
              .asking(commands(m.commands()));
    }
    if (message instanceof Message.Read m) {
      return new Route(message, "gateway", "proposer")
          .says("from which slot may read " + m.id() + " be answered?");
    }
    if (message instanceof Message.AskReceipt) {
      return new Route(message, "gateway", "proposer").says("where are my commands?");
    }
    if (message instanceof Message.Change) {
      return new Route(message, "gateway", "proposer").says("a person wants other members");
    }
    if (message instanceof Message.Alarm m) {
      return m.afterMs() == 0
          ? new Route(message, "learner", "proposer").says("the slots before its no-op are applied")
          : new Route(message, "proposer", "proposer")
              .says("commands have gathered for " + m.afterMs() + " ms more");
    }
    return acceptorToProposer(message);
  }

  private static MessageSummary acceptorToProposer(Message.ToProposer message) {
    Route route = new Route(message, "acceptor", "proposer");
    if (message instanceof Message.Promise m) {
      return route.says(m.ballot(), m.from(), promise(m));
    }
    if (message instanceof Message.Rejected m) {
      return route.says(
          m.ballot(), "ballot " + m.ballot() + " is too low: promised " + m.promised());
    }
    if (message instanceof Message.Confirmed m) {
      return route.says(m.ballot(), "no higher ballot here, number " + m.number());
    }
    if (message instanceof Message.Missing m) {
      String slots = m.slots().stream().map(String::valueOf).collect(Collectors.joining(" "));
      return route.says(m.ballot(), "has no batch for the slots " + slots);
    }
    if (message instanceof Message.Writing m) {
      return route.says(m.ballot(), "the disk is in a long write");
    }
    return electorToProposer(message);
  }

  private static String promise(Message.Promise m) {
    String more = m.next() == 0 ? "" : ", more from slot " + m.next();
    return String.format(
        Locale.ROOT,
        "promised: %d slots accepted from slot %d, chosen up to %d%s",
        m.accepted().size(),
        m.from(),
        m.chosen(),
        more);
  }

  private static MessageSummary electorToProposer(Message.ToProposer message) {
    Route route = new Route(message, "elector", "proposer");
    if (message instanceof Message.Lead m) {
      return route.says("lead, with a round above " + Ballot.numberOf(m.above()));
    }
    if (message instanceof Message.HandOver m) {
      return route.says(m.ballot(), "hand over to me from ballot " + m.ballot());
    }
    Message.StepDown m = (Message.StepDown) message;
    return route.says(m.leader(), "ballot " + m.leader() + " leads: lower ballots stop");
  }

  // ---------------------------------------------------------------- to an acceptor

  private static MessageSummary toAcceptor(Message.ToAcceptor message) {
    if (message instanceof Message.Accept m) {
      String what = m.requestsVote() ? "accept slot " : "for your learner alone: slot ";
      return new Route(message, "proposer", "acceptor")
          .says(
              m.ballot(),
              m.slot(),
              what + m.slot() + ": " + batch(m.batch()) + "; chosen up to " + m.chosen())
          .asking(commands(m.batch().commands()));
    }
    if (message instanceof Message.Prepare m) {
      return new Route(message, "proposer", "acceptor")
          .says(m.ballot(), m.from(), "prepare all slots from " + m.from());
    }
    if (message instanceof Message.AskVotes m) {
      return new Route(message, "proposer", "acceptor")
          .says(
              m.ballot(),
              m.first(),
              "accept the slots " + m.first() + " to " + m.last() + " as sent before");
    }
    if (message instanceof Message.AskGap m) {
      return new Route(message, "learner", "acceptor").says(m.next(), gapQuestion(m.next()));
    }
    if (message instanceof Message.Release m) {
      return new Route(message, "proposer", "acceptor").says(m.ballot(), "I give up my lease");
    }
    if (message instanceof Message.Confirm m) {
      return new Route(message, "proposer", "acceptor")
          .says(m.ballot(), "is this still the highest ballot? number " + m.number());
    }
    if (message instanceof Message.GrantEnded m) {
      return new Route(message, "acceptor", "acceptor")
          .says("a prepare has waited for " + m.afterMs() + " ms");
    }
    if (message instanceof Message.Known m) {
      return new Route(message, "learner", "acceptor")
          .says(m.chosen(), "applied up to slot " + m.chosen());
    }
    if (message instanceof Message.AskDisk) {
      return new Route(message, "gateway", "acceptor").says("which disk is yours?");
    }
    return admission(message);
  }

  private static MessageSummary admission(Message.ToAcceptor message) {
    Route route = new Route(message, "acceptor", "acceptor");
    if (message instanceof Message.Hello m) {
      return route.says(
          "does this incarnation follow the last one that you met? " + m.history().latest());
    }
    Message.Met m = (Message.Met) message;
    return route.says(opinion(m.opinion()) + " " + m.incarnation());
  }

  private static String opinion(Message.Opinion opinion) {
    return switch (opinion) {
      case VOUCHES -> "vouches for";
      case TRUSTS -> "trusts";
      case ABSTAINS -> "cannot tell of";
      case DOUBTS -> "doubts";
      case OBJECTS -> "does not trust";
    };
  }

  // ---------------------------------------------------------------- to a learner

  private static MessageSummary toLearner(Message.ToLearner message) {
    if (message instanceof Message.Accepted m) {
      return new Route(message, "acceptor", "learner")
          .says(m.ballot(), m.slot(), "accepted slot " + m.slot());
    }
    if (message instanceof Message.Journaled m) {
      return new Route(message, "acceptor", "learner")
          .says(m.ballot(), m.slot(), "on disk: slot " + m.slot() + ", " + batch(m.batch()));
    }
    if (message instanceof Message.Recalled m) {
      return new Route(message, "acceptor", "learner")
          .says(
              m.from(),
              "accepted before: " + m.accepted().size() + " slots from " + m.from() + " on");
    }
    if (message instanceof Message.GapAsked m) {
      return new Route(message, "acceptor", "learner").says(m.next(), gapQuestion(m.next()));
    }
    if (message instanceof Message.Proposed m) {
      return new Route(message, "acceptor", "learner")
          .says(m.ballot(), m.slot(), "proposed, not asked: " + batch(m.batch()));
    }
    if (message instanceof Message.Chosen m) {
      return new Route(message, "proposer", "learner")
          .says(m.ballot(), m.chosen(), "all slots up to " + m.chosen() + " are chosen");
    }
    if (message instanceof Message.FetchFrom m) {
      return new Route(message, "gateway", "learner")
          .says("replica " + m.peer() + " is in a later epoch: fetch what is missing");
    }
    return learnerToLearner(message);
  }

  private static MessageSummary learnerToLearner(Message.ToLearner message) {
    Route route = new Route(message, "learner", "learner");
    if (message instanceof Message.Fetch m) {
      return route.says(m.from(), "what was chosen from slot " + m.from() + " on?");
    }
    if (message instanceof Message.Learned m) {
      return m.batches().isEmpty()
          ? route.says("no chosen slots from " + m.from() + " on")
          : route.says(m.from(), m.batches().size() + " chosen slots from " + m.from() + " on");
    }
    if (message instanceof Message.PageRead m) {
      return route.says(
          m.from(), "the disk has read " + m.batches().size() + " slots for replica " + m.peer());
    }
    if (message instanceof Message.Gap m) {
      return route.says(m.from(), "slot " + m.from() + " has not arrived");
    }
    if (message instanceof Message.SnapshotOffer m) {
      return route.says(
          m.snapshot().slot(),
          "those are truncated; the state at slot " + m.snapshot().slot() + " is here");
    }
    if (message instanceof Message.FetchSnapshot m) {
      return route.says(m.snapshot().slot(), "the state from byte " + m.offset() + " on?");
    }
    Message.SnapshotPiece m = (Message.SnapshotPiece) message;
    return route.says(
        m.snapshot().slot(), m.bytes().size() + " bytes of the state from byte " + m.offset());
  }

  // ---------------------------------------------------------------- to an elector

  private static MessageSummary toElector(Message.ToElector message) {
    Route route = new Route(message, "elector", "elector");
    if (message instanceof Message.CheckedPing ping) {
      return toElector(new Message.Ping(ping.at()));
    }
    if (message instanceof Message.Ping) {
      return route.says("do you hear me?");
    }
    if (message instanceof Message.Pong) {
      return route.says("I hear you");
    }
    if (message instanceof Message.Token m) {
      String why = m.forced() ? ", forced" : "";
      return route.says(
          token(m.round(), m.initiator().number()) + why + ", has been at " + path(m.path()));
    }
    if (message instanceof Message.TokenAck m) {
      return route.says("has " + token(m.round(), m.initiator().number()));
    }
    if (message instanceof Message.Coordinator m) {
      return route.says("round " + Ballot.numberOf(m.round()) + " names replica " + m.winner());
    }
    if (message instanceof Message.AskSuspicion m) {
      return route.says("do you suspect the leader too? round " + Ballot.numberOf(m.round()));
    }
    if (message instanceof Message.Suspicion m) {
      String suspects = m.entry().suspects() ? "suspects the leader" : "hears the leader";
      return route.says(suspects + ", round " + Ballot.numberOf(m.round()));
    }
    if (message instanceof Message.Successor m) {
      return new Route(message, "proposer", "elector")
          .says(m.ballot(), "lead: nothing is open at ballot " + m.ballot());
    }
    if (message instanceof Message.AskFigures) {
      return route.says("the leader is slow: how fast are you?");
    }
    if (message instanceof Message.Measured m) {
      return route.says("a sync takes " + m.figures().syncMicros() / 1_000 + " ms here");
    }
    if (message instanceof Message.Nominate m) {
      return route.says(m.ballot(), "take over: the leader at ballot " + m.ballot() + " is slow");
    }
    return ownReplicaToElector(message);
  }

  private static String token(long round, int initiator) {
    return "token " + Ballot.numberOf(round) + " of " + initiator;
  }

  private static MessageSummary ownReplicaToElector(Message.ToElector message) {
    if (message instanceof Message.Heard m) {
      return new Route(message, "acceptor", "elector")
          .says(
              m.leader(),
              m.leader().equals(Ballot.NONE)
                  ? "heard no leader since; promised " + textOrNone(m.promised())
                  : "heard the leader at ballot " + m.leader());
    }
    if (message instanceof Message.Voting m) {
      return new Route(message, "acceptor", "elector")
          .says(m.voting() ? "this disk is allowed to vote" : "this disk is not allowed to vote");
    }
    if (message instanceof Message.Progress m) {
      return new Route(message, "learner", "elector")
          .says(m.chosen(), "chosen up to " + m.chosen() + (m.behind() ? ", behind" : ""));
    }
    return proposerToElector(message);
  }

  private static MessageSummary proposerToElector(Message.ToElector message) {
    if (message instanceof Message.ProposerStarted) {
      return new Route(message, "proposer", "elector").says("restarted: should it lead?");
    }
    if (message instanceof Message.Leading m) {
      return new Route(message, "proposer", "elector").says(m.ballot(), "leads and serves");
    }
    if (message instanceof Message.StoodDown m) {
      return new Route(message, "proposer", "elector")
          .says(
              m.ballot(),
              m.rejectedBy().equals(Ballot.NONE)
                  ? "stood down: no quorum answered in time"
                  : "stood down: met the higher ballot " + m.rejectedBy());
    }
    if (message instanceof Message.Outbid m) {
      return new Route(message, "proposer", "elector")
          .says(m.ballot(), "met ballot " + m.promised() + ", and reaches a quorum");
    }
    if (message instanceof Message.TakeOver) {
      return new Route(message, "gateway", "elector").says("a person wants this replica to lead");
    }
    return message instanceof Message.Gone m
        ? new Route(message, "gateway", "elector")
            .says("replica " + m.replica() + " does not listen any more")
        : new Route(message, "gateway", "elector").says("a person wants an election");
  }

  // ---------------------------------------------------------------- to a gateway

  private static MessageSummary toGateway(Message.ToGateway message) {
    if (message instanceof Message.Applied m) {
      return new Route(message, "learner", "gateway")
          .says(m.slot(), "applied slot " + m.slot() + ", " + m.results().size() + " answers")
          .asking(answered(m.results()));
    }
    if (message instanceof Message.Leader m) {
      return new Route(message, "elector", "gateway")
          .says(
              m.ballot(),
              m.ballot().equals(Ballot.NONE)
                  ? "nobody is known to lead"
                  : "replica " + m.ballot().replica() + " leads");
    }
    if (message instanceof Message.NotLeading m) {
      return new Route(message, "proposer", "gateway")
          .says(m.promised(), "does not lead; promised " + textOrNone(m.promised()));
    }
    if (message instanceof Message.Busy m) {
      return new Route(message, "proposer", "gateway")
          .says(m.ballot(), "the queue is full: retry later");
    }
    if (message instanceof Message.Receipt m) {
      Route route = new Route(message, "proposer", "gateway");
      return m.slot() == Message.Receipt.QUEUED
          ? route.says("the commands wait for a slot")
          : route.says(m.slot(), "what has arrived is in the slots up to " + m.slot());
    }
    if (message instanceof Message.DiskIs m) {
      return new Route(message, "acceptor", "gateway")
          .says(m.applied(), "has disk " + m.incarnation() + ", and applied " + m.applied());
    }
    Message.ReadIndex m = (Message.ReadIndex) message;
    return new Route(message, "proposer", "gateway")
        .says(m.slot(), "read " + m.id() + " may be answered from slot " + m.slot() + " on");
  }

  // ---------------------------------------------------------------- parts of a text

  private static String gapQuestion(long next) {
    return "is a slot before " + next + " missing?";
  }

  /** Empty if there is no ballot. */
  static String text(Ballot ballot) {
    return ballot.equals(Ballot.NONE) ? "" : ballot.toString();
  }

  private static String textOrNone(Ballot ballot) {
    return ballot.equals(Ballot.NONE) ? "none" : ballot.toString();
  }

  /** Empty if the payload is malformed: anyone who can connect can send anything. */
  private static List<CommandId.Range> commands(Bytes payload) {
    try {
      return CommandCodec.ranges(payload);
    } catch (MalformedException e) {
      return List.of();
    }
  }

  /** In a slot, the commands of one session follow each other. */
  private static List<CommandId.Range> answered(List<CommandResult> results) {
    Map<Long, CommandId.Range> ranges = new LinkedHashMap<>();
    for (CommandResult result : results) {
      ranges.merge(
          result.session(),
          new CommandId.Range(result.session(), result.number(), result.number()),
          (first, last) -> new CommandId.Range(first.session(), first.first(), last.last()));
    }
    return List.copyOf(ranges.values());
  }

  private static String batch(Batch batch) {
    return batch.noOp() ? "a no-op" : batch.commands().size() + " bytes of commands";
  }

  private static String path(List<Message.TokenEntry> path) {
    return path.stream().map(hop -> hop.replica().toString()).collect(Collectors.joining(" "));
  }
}
