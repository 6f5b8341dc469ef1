package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.usage.Keys;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.StoreReader;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Checks the answers that clients get against the order of the slots. {@link SimulatedClients}
 * checks the same answers a second time, by a search for any order that explains them.
 *
 * <ol>
 *   <li>I9: each value that a client writes is unique, and is written in one slot. A repeated
 *       command gets the first answer, in a gateway's session and in a client's. The commands of a
 *       gateway take effect in the order of their numbers.
 *   <li>I10: if one command was done before another was sent, it has a lower slot.
 *   <li>I13: a command that is reported as not done has no slot. A client that asks for an outcome
 *       gets one, and the same one if it asks again.
 * </ol>
 */
public final class SlotOrderCheck implements Observer {
  private static final Bytes GET = Bytes.utf8("get");
  private static final Answer GIVEN_UP = new SessionAnswer.Refusal(SessionAnswer.Reason.GIVEN_UP);
  private static final Answer NOT_SAVED =
      new SessionAnswer.Refusal(SessionAnswer.Reason.ANSWER_NOT_SAVED);
  private static final int ALWAYS_SAVED_BYTES = 256;

  private record Id(long session, long number) implements Comparable<Id> {
    @Override
    public int compareTo(Id that) {
      int bySession = Long.compare(session, that.session);
      return bySession != 0 ? bySession : Long.compare(number, that.number);
    }
  }

  /** The slot in which each unique value was written. */
  private final TreeMap<String, Long> slots = new TreeMap<>();

  private final TreeSet<Id> seen = new TreeSet<>();
  private final TreeMap<Id, Bytes> answers = new TreeMap<>();
  private final TreeSet<String> notDone = new TreeSet<>();
  private final TreeMap<Long, Long> lastNumbers = new TreeMap<>();
  private long lastApplied;

  /** Some slot was not seen: the only replica that applied it died at that moment. */
  private boolean missedSlots;

  private long done;

  /** The highest slot of a command that a client knows to be done. */
  long done() {
    return done;
  }

  /** A client is told that a write is done. {@code before} is {@link #done} when it was sent. */
  void done(String written, long before) {
    String mark = mark(written);
    Long slot = slots.get(mark);
    if (slot != null) {
      Invariant.check(slot > before, "I10: %s is in slot %s, before %s", mark, slot, before);
      done = Math.max(done, slot);
    }
  }

  /** A client is told that a write is not done and never will be. */
  void notDone(String written) {
    String mark = mark(written);
    notDone.add(mark);
    Invariant.check(!slots.containsKey(mark), "I13: %s is not done, and was written", mark);
  }

  /** A client that asked for an outcome gets this reply. */
  void asked(Reply told) {
    boolean answered =
        !Replies.isError(told) || Replies.asksForRetry(told) || Replies.isUnknown(told);
    Invariant.check(answered, "I13: a question about an outcome is answered so: %s", told);
  }

  /** A client asks for the same outcome again. A session that has ended forgets its answers. */
  void asked(Reply first, Reply second) {
    asked(second);
    boolean same = first.equals(second) || isOpen(first) || isOpen(second);
    Invariant.check(same, "I13: an outcome is %s, and then %s", first, second);
  }

  private static boolean isOpen(Reply told) {
    return Replies.isError(told) || Replies.text(told, 0).equals("expired");
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastApplied) {
      return;
    }
    missedSlots |= lastApplied > 0 && slot != lastApplied + 1;
    lastApplied = slot;
    results.forEach(this::answered);
    TreeMap<Id, Id> inSessions = new TreeMap<>();
    List<Command.Numbered> commands = CommandCodec.decode(batch.commands());
    TreeSet<Bytes> renewed = new TreeSet<>();
    commands.forEach(numbered -> renews(numbered.command()).ifPresent(renewed::add));
    for (Command.Numbered numbered : commands) {
      keys(numbered.command()).stream()
          .filter(key -> !renewed.contains(key))
          .forEach(key -> readBack(at, slot, key));
      inSession(numbered).ifPresent(own -> inSessions.put(id(numbered.id()), own));
    }
    for (CommandResult result : results) {
      Id own = inSessions.get(new Id(result.session(), result.number()));
      if (own != null) {
        answeredInSession(own, result.answer());
      }
    }
  }

  private void answered(CommandResult result) {
    Id id = new Id(result.session(), result.number());
    boolean inOrder = !missedSlots && SessionId.isGateways(result.session());
    if (seen.add(id) && inOrder && hasEffect(result)) {
      long last = lastNumbers.getOrDefault(result.session(), 0L);
      Invariant.check(result.number() > last, "I9: done after number %s: %s", last, result);
      lastNumbers.put(result.session(), result.number());
    }
    if (hasAnswer(result)) {
      checkRepeat(id, result.answer());
    }
  }

  /**
   * Several gateways may send a command of a client's session, each under a number of its own. An
   * answer about the session is a refusal, or tells that the number was given up. A postponed
   * command has no answer yet.
   */
  private void answeredInSession(Id id, Bytes answer) {
    if (!(AnswerCodec.decode(answer) instanceof SessionAnswer || AnswerCodec.isPostponed(answer))) {
      checkRepeat(id, answer);
    }
  }

  private void checkRepeat(Id id, Bytes answer) {
    Bytes first = answers.putIfAbsent(id, answer);
    boolean same = first == null || first.equals(answer) || isNotSaved(first, answer);
    Invariant.check(same, "I9: a repeat is answered so: %s", id);
  }

  /** The repeat of a command with a long answer may learn only that it was done. */
  private static boolean isNotSaved(Bytes first, Bytes repeat) {
    return first.size() > ALWAYS_SAVED_BYTES && AnswerCodec.decode(repeat).equals(NOT_SAVED);
  }

  private static Optional<Id> inSession(Command.Numbered numbered) {
    if (numbered.command() instanceof SessionRequest.Refuse refusal) {
      return Optional.of(id(refusal.id()));
    }
    return numbered.command() instanceof SessionRequest.Execute once
        ? Optional.of(id(once.numbered().id()))
        : Optional.empty();
  }

  private static Id id(CommandId id) {
    return new Id(id.session(), id.number());
  }

  /** A number that was given up before its command came is answered late, and out of order. */
  private static boolean hasEffect(CommandResult result) {
    return hasAnswer(result) && !AnswerCodec.decode(result.answer()).equals(GIVEN_UP);
  }

  /** Neither a command that its gateway gave up nor one of an ended session has an answer. */
  private static boolean hasAnswer(CommandResult result) {
    Answer answer = AnswerCodec.decode(result.answer());
    return !(answer instanceof SessionAnswer.OutcomeSaved
        || answer instanceof SessionAnswer.Superseded);
  }

  /** If this slot wrote the value of the key, remembers the slot. */
  private void readBack(SimulatedReplica at, long slot, Bytes key) {
    StoreReader state = at.state().reader();
    if (state.slotOf(state.versions(List.of(key)).get(0)).equals(OptionalLong.of(slot))
        && state.read(List.of(GET, key), CallLimits.NONE) instanceof Reply.Bulk bulk
        && bulk.bytes().utf8().contains(SimulatedClients.MARK)) {
      written(mark(bulk.bytes().utf8()), slot);
    }
  }

  private void written(String mark, long slot) {
    Long before = slots.putIfAbsent(mark, slot);
    Invariant.check(
        before == null || before == slot, "I9: %s is written in %s and %s", mark, before, slot);
    Invariant.check(!notDone.contains(mark), "I13: %s is written, and was not done", mark);
  }

  /**
   * The key to which the command gives a new version and an old value, which would look as if it
   * had been written again. A script may move one to its last key.
   */
  private static Optional<Bytes> renews(Command command) {
    if (command instanceof SessionRequest.Execute once) {
      return renews(once.numbered().command());
    }
    if (!(command instanceof Command.Call call)) {
      return Optional.empty();
    }
    return switch (call.arguments().get(0).utf8()) {
      case "eval" -> Optional.of(call.arguments().getLast());
      case "PEXPIRE" -> Optional.of(call.arguments().get(1));
      default -> Optional.empty();
    };
  }

  /** The unique text that was written last into the value. */
  private static String mark(String value) {
    return value.substring(value.lastIndexOf(SimulatedClients.MARK));
  }

  /** The keys to which the command gives a value that it has brought. */
  private static List<Bytes> keys(Command command) {
    return switch (command) {
      case SessionRequest.Execute once -> keys(once.numbered().command());
      case Command.Transaction transaction ->
          transaction.calls().stream()
              .filter(arguments -> arguments.get(0).equals(Bytes.utf8("set")))
              .map(arguments -> arguments.get(1))
              .toList();
      case Command.Call call -> {
        Arguments arguments = new Arguments(call.arguments());
        boolean writes =
            List.of("set", "setnx", "getset", "append", "mset").contains(arguments.name());
        Keys keys = arguments.name().equals("mset") ? Keys.PAIRS : Keys.FIRST;
        yield writes ? keys.of(arguments) : List.of();
      }
      default -> List.of();
    };
  }
}
