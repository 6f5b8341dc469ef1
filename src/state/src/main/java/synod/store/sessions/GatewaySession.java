package synod.store.sessions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.SessionId;
import synod.store.tables.Changes;
import synod.store.tables.Table;

/**
 * The answers that one incarnation of a gateway may still ask for.
 *
 * <p>The table contains one record for each slot that changed the session, with all answers of that
 * slot. A slot therefore costs one record, however many commands it has.
 *
 * <pre>
 *   key     session (8 bytes), slot (8 bytes)
 *   value   answeredBelow at that slot (varint), then for each command that the slot answered:
 *           number (varint), {@link OwnedAnswer} (varint length, bytes);
 *           then the same with an empty answer for each new seal
 * </pre>
 *
 * <ol>
 *   <li>The session forgets the answers to all numbers below {@code answeredBelow}, which never
 *       falls.
 *   <li>Numbers are applied without a gap. {@code next} is the first one without an answer. Answers
 *       beyond it belong to numbers that were ruled out before they arrived.
 *   <li>Nobody knows the user of a command that has not arrived. So the question of a user that is
 *       no operator leaves a seal, which rules the number out only for a command of that user.
 *   <li>A record is deleted once all its answers are forgotten and all earlier records are deleted.
 *       The newest record always stays, because it contains {@code answeredBelow}.
 * </ol>
 */
final class GatewaySession {
  /** Past this, no answer larger than {@link SavedAnswer#MAX_ANSWER_BYTES} is remembered. */
  private static final long MAX_BYTES = 16L << 20;

  /** Where the members have agreed on a limit of memory, no larger one than this is. */
  private static final int SHORT_ANSWER = 256;

  /** A {@link SessionId} as a long. */
  private final long id;

  private final SequenceMap<Bytes> answers = new SequenceMap<>();

  /** Those of the answers that the present slot has added. */
  private final SequenceMap<Bytes> newAnswers = new SequenceMap<>();

  private final NavigableSet<Seal> seals =
      new TreeSet<>(Comparator.comparingLong(Seal::number).thenComparingLong(Seal::user));

  private final List<Seal> newSeals = new ArrayList<>();

  private final Deque<Written> records = new ArrayDeque<>();
  private long bytes;
  private long answeredBelow;
  private long next = 1;

  /** The highest number that the present slot has answered, or 0. */
  private long highestNew;

  private boolean changed;

  /** A record in the table, the highest number in it, and its digest. */
  private record Written(Bytes key, long highest, long digest) {}

  private record Seal(long number, long user) {
    Bytes encode() {
      return new OwnedAnswer(user, Bytes.EMPTY).encode();
    }
  }

  GatewaySession(SessionId id) {
    this.id = id.value();
  }

  long id() {
    return id;
  }

  void forgetBelow(long number) {
    if (number > answeredBelow) {
      answeredBelow = number;
      changed = true;
      while (!answers.isEmpty() && answers.first() < number) {
        bytes -= answers.remove(answers.first()).size();
      }
      while (!newAnswers.isEmpty() && newAnswers.first() < number) {
        newAnswers.remove(newAnswers.first());
      }
      while (!seals.isEmpty() && seals.first().number() < number) {
        seals.pollFirst();
      }
      findNext();
    }
  }

  private void findNext() {
    next = Math.max(next, answeredBelow);
    while (answers.contains(next)) {
      next++;
    }
  }

  boolean hasForgotten(long number) {
    return number < answeredBelow;
  }

  /** Returns whether all lower numbers have their answers. */
  boolean isInOrder(long number) {
    return number <= next;
  }

  /** The distance of a number from the next one in order. */
  long distance(long number) {
    return number - next;
  }

  Optional<OwnedAnswer> answer(long number) {
    return answers.find(number).map(OwnedAnswer::decode);
  }

  /**
   * Keeps a command of the caller that has not arrived from taking effect. Returns the answer that
   * the command will get.
   */
  Bytes ruleOut(long number, Caller caller) {
    Bytes givenUp = SavedAnswer.refusal(Reason.GIVEN_UP);
    Seal seal = new Seal(number, caller.user());
    if (caller.scope() == Caller.Scope.ALL) {
      remember(number, new OwnedAnswer(Caller.NOBODY, givenUp), Command.Capacity.UNLIMITED);
    } else if (seals.add(seal)) {
      newSeals.add(seal);
      highestNew = Math.max(highestNew, number);
      changed = true;
    }
    return givenUp;
  }

  /** Whether the user of this command has sealed its number. */
  boolean isRuledOut(long number, Command command) {
    return !seals.isEmpty() && seals.contains(new Seal(number, Caller.senderOf(command)));
  }

  /**
   * Remembers an answer. The answers of a session take at most a 64th of the smallest heap, so a
   * repeat may learn only that the command was done.
   */
  void remember(long number, OwnedAnswer owned, Command.Capacity agreed) {
    int size = owned.answer().size();
    int always = agreed.heap() == Long.MAX_VALUE ? SavedAnswer.MAX_ANSWER_BYTES : SHORT_ANSWER;
    boolean isTooMuch = size > always && bytes + size > Math.min(MAX_BYTES, agreed.heap() / 64);
    Bytes saved =
        isTooMuch
            ? new OwnedAnswer(owned.owner(), SavedAnswer.refusal(Reason.ANSWER_NOT_SAVED)).encode()
            : owned.encode();
    put(number, saved);
    newAnswers.put(number, saved);
    highestNew = Math.max(highestNew, number);
    changed = true;
    findNext();
  }

  private void put(long number, Bytes answer) {
    answers.put(number, answer);
    bytes += answer.size();
  }

  // ---------------------------------------------------------------- records

  /** Writes the changes of this slot, and deletes records that are no longer needed. */
  void stage(long slot, Changes changes) {
    if (!changed) {
      return;
    }
    Invariant.check(
        answers.isEmpty() || answers.first() >= answeredBelow, "%s has not forgotten answers", id);
    Bytes key = key(slot);
    long digest = changes.putOfSession(Table.SESSIONS, key, takeRecord(), 0);
    records.add(new Written(key, highestNew, digest));
    highestNew = 0;
    changed = false;
    while (records.size() > 1 && hasForgotten(records.element().highest())) {
      delete(records.remove(), changes);
    }
  }

  /** Deletes all records. */
  void stageEnd(Changes changes) {
    records.forEach(record -> delete(record, changes));
  }

  private void delete(Written record, Changes changes) {
    changes.deleteOfSession(Table.SESSIONS, record.key(), record.digest());
  }

  private Bytes key(long slot) {
    return new ByteWriter(2 * Long.BYTES).putLong(id).putLong(slot).done();
  }

  private Bytes takeRecord() {
    int size = ByteWriter.varintSize(answeredBelow);
    for (long at = newAnswers.first(); at < newAnswers.end(); at = newAnswers.next(at + 1)) {
      size += ByteWriter.varintSize(at) + ByteWriter.bytesSize(newAnswers.get(at));
    }
    for (Seal seal : newSeals) {
      size += ByteWriter.varintSize(seal.number()) + ByteWriter.bytesSize(seal.encode());
    }
    ByteWriter to = new ByteWriter(size).varint(answeredBelow);
    while (!newAnswers.isEmpty()) {
      long number = newAnswers.first();
      to.varint(number).bytes(newAnswers.remove(number));
    }
    newSeals.forEach(seal -> to.varint(seal.number()).bytes(seal.encode()));
    newSeals.clear();
    return to.done();
  }

  /** Loads a record. The caller passes all records of the session in the order of their slots. */
  void load(long slot, Bytes value) {
    ByteReader record = ByteReader.of(value);
    forgetBelow(record.readVarint());
    long highest = 0;
    while (!record.atEnd()) {
      long number = record.readVarint();
      Bytes answer = record.readBytes();
      highest = Math.max(highest, number);
      if (hasForgotten(number)) {
        continue;
      }
      OwnedAnswer owned = OwnedAnswer.decode(answer);
      if (owned.owner() != Caller.NOBODY && owned.answer().size() == 0) {
        seals.add(new Seal(number, owned.owner()));
      } else {
        put(number, answer);
      }
    }
    Bytes key = key(slot);
    long digest = Changes.digest(Table.SESSIONS, key, value);
    records.add(new Written(key, highest, digest));
    findNext();
    changed = false;
  }
}
