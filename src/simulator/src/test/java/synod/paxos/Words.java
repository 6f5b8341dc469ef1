package synod.paxos;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.diagnostics.ReasonText;

/** Messages and events in the words of a transcript. */
final class Words {
  private Words() {}

  static String of(Batch batch) {
    String text = batch.commands().utf8();
    boolean small = text.length() <= 32;
    return batch.noOp() ? "no-op" : small ? text : text.charAt(0) + "*" + text.length();
  }

  static String of(List<Acceptance> page) {
    return page.isEmpty() ? "nothing" : listed(page.stream().map(Words::of).toList());
  }

  private static String few(List<Batch> batches) {
    return batches.isEmpty() ? "nothing" : listed(batches.stream().map(Words::of).toList());
  }

  /** Of many the first, the last, and how many there are. */
  static String listed(List<String> words) {
    int many = words.size();
    return many <= 8
        ? String.join(", ", words)
        : words.get(0) + ", ... " + words.get(many - 1) + " (" + many + ")";
  }

  static String of(Acceptance acceptance) {
    return acceptance.slot() + " " + of(acceptance.batch()) + " at " + acceptance.ballot();
  }

  /** Nothing for routine messages between the roles of one replica. */
  static Optional<String> of(Message message) {
    if (message instanceof Message.Prepare m) {
      return Optional.of("prepare " + m.ballot() + " from " + m.from());
    } else if (message instanceof Message.Promise m) {
      String next = m.next() == 0 ? "" : ", next " + m.next();
      return Optional.of(
          "promise " + m.ballot() + ": " + of(m.accepted()) + next + "; chosen " + m.chosen());
    } else if (message instanceof Message.Accept m) {
      String what = m.slot() + " " + of(m.batch());
      return Optional.of("accept " + m.ballot() + ": " + what + "; chosen " + m.chosen());
    } else if (message instanceof Message.Accepted m) {
      return Optional.of("accepted " + m.ballot() + ": " + m.slot());
    } else if (message instanceof Message.HandOver m) {
      return Optional.of("hand over from " + m.ballot());
    } else if (message instanceof Message.Successor m) {
      return Optional.of("successor of " + m.ballot());
    } else if (message instanceof Message.Rejected m) {
      return Optional.of("rejected " + m.ballot() + ", promised " + m.promised());
    } else if (message instanceof Message.Chosen m) {
      return Optional.of("chosen " + m.chosen() + " at " + m.ballot());
    } else if (message instanceof Message.Confirm m) {
      return Optional.of("confirm " + m.ballot() + ", number " + m.number());
    } else if (message instanceof Message.Confirmed m) {
      return Optional.of("confirmed " + m.ballot() + ", number " + m.number());
    }
    return question(message).or(() -> rarer(message));
  }

  private static Optional<String> question(Message message) {
    if (message instanceof Message.AskVotes m) {
      return Optional.of("ask votes " + m.ballot() + ": " + m.first() + " to " + m.last());
    } else if (message instanceof Message.Missing m) {
      List<String> slots = m.slots().stream().map(String::valueOf).toList();
      return Optional.of("missing " + m.ballot() + ": " + listed(slots));
    } else if (message instanceof Message.AskGap m) {
      return Optional.of("ask for a gap before " + m.next());
    } else if (message instanceof Message.Gap m) {
      return Optional.of("gap at " + m.from());
    }
    return Optional.empty();
  }

  private static Optional<String> rarer(Message message) {
    if (message instanceof Message.Fetch m) {
      return Optional.of("fetch from " + m.from());
    } else if (message instanceof Message.Learned m) {
      return Optional.of(
          "learned from " + m.from() + ": " + few(m.batches()) + "; chosen " + m.chosen());
    } else if (message instanceof Message.Busy m) {
      return Optional.of("busy at " + m.ballot());
    } else if (message instanceof Message.NotLeading m) {
      return Optional.of("not leading, promised " + m.promised());
    } else if (message instanceof Message.ReadIndex m) {
      return Optional.of("read " + m.id() + " may be answered at " + m.slot());
    } else if (message instanceof Message.ProposerStarted) {
      return Optional.of("proposer started");
    }
    return Optional.empty();
  }

  /** Nothing for events that the messages show already. */
  static Optional<String> of(Event event) {
    if (event instanceof Event.BallotMade e) {
      return Optional.of("makes ballot " + e.ballot());
    } else if (event instanceof Event.Recovered e) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "recovers from slot %s at %s: %s adopted, %s gaps",
              e.from(),
              e.ballot(),
              e.adopted(),
              e.gaps()));
    } else if (event instanceof Event.Led e) {
      return Optional.of("leads at " + e.ballot());
    } else if (event instanceof Event.StoodDown e) {
      return Optional.of("stands down from " + e.ballot() + ": " + ReasonText.of(e));
    } else if (event instanceof Event.Outbid e) {
      return Optional.of("meets " + e.promised() + ", and reaches a quorum at " + e.ballot());
    } else if (event instanceof Event.HandsOver e) {
      return Optional.of("hands over from " + e.ballot() + " to " + e.successor());
    } else if (event instanceof Event.GoesOn e) {
      return Optional.of("goes on at " + e.ballot() + " without " + e.successor());
    } else if (event instanceof Event.SlotChosen e) {
      return Optional.of("counts " + e.slot() + " chosen at " + e.ballot());
    } else if (event instanceof Event.FellBehind e) {
      return Optional.of("is behind: applied " + e.applied() + " of " + e.chosen());
    } else if (event instanceof Event.CaughtUp e) {
      return Optional.of("has caught up at " + e.applied());
    }
    return Optional.empty();
  }
}
