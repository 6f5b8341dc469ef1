package synod.store.sessions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;
import synod.store.log.CommandId;
import synod.store.tables.Changes;
import synod.store.tables.Footprint;
import synod.store.tables.Table;

/**
 * The answers of one client's session, by the number of the command. Numbers arrive in any order.
 *
 * <p>The session has one record in {@link Table#CLIENTS}: its timeout, the time of its last command
 * and {@code forgottenBelow} (varints), then its owner (8 bytes) if it has one. {@link
 * Table#ANSWERS} has one record for each number.
 *
 * <ol>
 *   <li>The first outcome of a number is final: applied, with its answer, or ruled out.
 *   <li>The saved answers take at most {@link #ANSWERS} times the largest one. The session forgets
 *       the answers to the lowest numbers when it needs room, and when the client has acknowledged
 *       them.
 *   <li>A number below {@code forgottenBelow}, which never falls, has no effect.
 *   <li>A command gets no outcome before the one that it names as {@link CommandId#after}.
 * </ol>
 */
public final class ClientSession {
  /** By default that is enough for some 500 short answers. */
  static final int ANSWERS = 4;

  /** About the length of the record in {@link Table#CLIENTS}. */
  private static final int RECORD_BYTES = 16;

  private long maxAnswer = SavedAnswer.MAX_ANSWER_BYTES;

  private final long id;
  private final long timeoutMs;
  private final TreeMap<Long, SavedAnswer> answers = new TreeMap<>();

  /** The time in the log of the last command. */
  private long lastUsed;

  private long owner = Caller.NOBODY;
  private long forgottenBelow;
  private long bytes;

  private long footprint = Footprint.of(Long.BYTES, RECORD_BYTES) + Footprint.SESSION_OBJECTS;

  /** Null between slots, so that an idle session takes little memory. */
  private @Nullable Unstaged unstaged;

  /** The digest of the record in {@link Table#CLIENTS}, 0 if there is none. */
  private long writtenDigest;

  private boolean changed = true;
  private boolean isSorted = true;

  /** The answers without a record, and the records to delete. */
  private static final class Unstaged {
    final TreeMap<Long, SavedAnswer> unwritten = new TreeMap<>();
    final List<Written> toDelete = new ArrayList<>(1);
  }

  /** A record in {@link Table#ANSWERS}. */
  private record Written(Bytes key, long digest) {
    void delete(Changes changes) {
      changes.deleteOfSession(Table.ANSWERS, key, digest);
    }
  }

  ClientSession(long id, long timeoutMs) {
    this.id = id;
    this.timeoutMs = timeoutMs;
  }

  long id() {
    return id;
  }

  /** The time in the log at which the session ends if it gets no more commands. */
  public long deadline() {
    return lastUsed + timeoutMs;
  }

  /** See {@link Caller#user}. */
  long owner() {
    return owner;
  }

  /** The first owner stays. */
  void adopt(long user) {
    if (owner == Caller.NOBODY && user != Caller.NOBODY) {
      owner = user;
      changed = true;
    }
  }

  long lastUsed() {
    return lastUsed;
  }

  /** Whether the session is in the orders of its {@link SessionIndex}. */
  boolean isSorted() {
    return isSorted;
  }

  void setSorted(boolean sorted) {
    isSorted = sorted;
  }

  /** The bytes that the session and its answers count for in the {@link SessionQuota}. */
  long footprint() {
    return footprint;
  }

  public void use(long now) {
    changed |= lastUsed != now;
    lastUsed = now;
  }

  SessionAnswer.Alive alive() {
    long aboveSaved = answers.isEmpty() ? 1 : answers.lastKey() + 1;
    return new SessionAnswer.Alive(id, timeoutMs, Math.max(aboveSaved, forgottenBelow));
  }

  Optional<SavedAnswer> answer(long number) {
    return Optional.ofNullable(answers.get(number));
  }

  /** The client has the answers to all lower numbers and will not repeat them. */
  void acknowledge(long below) {
    while (!answers.isEmpty() && answers.firstKey() < below) {
      forgetLowest();
    }
    changed |= below > forgottenBelow;
    forgottenBelow = Math.max(forgottenBelow, below);
  }

  /** The answers that are saved from now on may have so many bytes. */
  void limitTo(long bytesOfAnswer) {
    maxAnswer = bytesOfAnswer;
  }

  /** Runs the effect if the number is new. Returns the first answer. */
  Bytes applyOnce(CommandId command, SavedAnswer.Copy copy, Supplier<Bytes> effect) {
    long number = command.number();
    SavedAnswer saved = answers.get(number);
    if (saved != null) {
      return saved.answerTo(copy);
    }
    if (number < forgottenBelow) {
      return SavedAnswer.refusal(Reason.FORGOTTEN);
    }
    long after = command.after();
    if (after > 0 && after >= forgottenBelow && !answers.containsKey(after)) {
      return SavedAnswer.refusal(Reason.TOO_EARLY);
    }
    Bytes answer = effect.get();
    if (copy.kind() == SavedAnswer.Kind.OWNED) {
      adopt(copy.caller().user());
    }
    if (!AnswerCodec.isPostponed(answer)) {
      save(number, SavedAnswer.of(copy, answer, maxAnswer));
    }
    return answer;
  }

  /** Returns the outcome of a number. A number without an outcome is ruled out. */
  Bytes outcome(long number, Caller caller) {
    if (!answers.containsKey(number) && number >= forgottenBelow) {
      save(number, SavedAnswer.sealed());
      return SavedAnswer.refusal(Reason.SEALED);
    }
    return answer(number)
        .map(saved -> saved.outcomeFor(caller))
        .orElseGet(() -> SavedAnswer.refusal(Reason.FORGOTTEN));
  }

  /** Saves an answer, unless the number has one. */
  void save(long number, SavedAnswer answer) {
    if (answers.putIfAbsent(number, answer) == null) {
      unstaged().unwritten.put(number, answer);
      count(1, answer);
      while (bytes > ANSWERS * maxAnswer) {
        forgetLowest();
      }
    }
  }

  private void forgetLowest() {
    var lowest = answers.pollFirstEntry();
    long number = lowest.getKey();
    count(-1, lowest.getValue());
    forgottenBelow = Math.max(forgottenBelow, number + 1);
    changed = true;
    if (unstaged().unwritten.remove(number) == null) {
      unstaged().toDelete.add(written(number, lowest.getValue()));
    }
  }

  private void count(int sign, SavedAnswer answer) {
    bytes += (long) sign * answer.bytes();
    footprint += sign * answer.footprint();
  }

  private Unstaged unstaged() {
    if (unstaged == null) {
      unstaged = new Unstaged();
    }
    return unstaged;
  }

  // ---------------------------------------------------------------- records

  /** Writes the changes of this slot. */
  public void stage(Changes changes) {
    deleteForgotten(changes);
    unstaged()
        .unwritten
        .forEach((n, a) -> changes.putOfSession(Table.ANSWERS, key(n), a.encode(), 0));
    unstaged = null;
    if (changed) {
      writtenDigest = changes.putOfSession(Table.CLIENTS, key(), record(), writtenDigest);
      changed = false;
    }
  }

  /** Deletes all records. */
  void stageEnd(Changes changes) {
    deleteForgotten(changes);
    unstaged().unwritten.keySet().forEach(answers::remove);
    answers.forEach((n, a) -> written(n, a).delete(changes));
    changes.deleteOfSession(Table.CLIENTS, key(), writtenDigest);
  }

  private void deleteForgotten(Changes changes) {
    unstaged().toDelete.forEach(record -> record.delete(changes));
  }

  public static ClientSession load(long id, Bytes record) {
    ByteReader from = ByteReader.of(record);
    ClientSession session = new ClientSession(id, from.readVarint());
    session.lastUsed = from.readVarint();
    session.forgottenBelow = from.readVarint();
    session.owner = from.atEnd() ? Caller.NOBODY : from.readLong();
    session.changed = false;
    session.writtenDigest = Changes.digest(Table.CLIENTS, session.key(), record);
    return session;
  }

  public void load(long number, SavedAnswer answer) {
    answers.put(number, answer);
    count(1, answer);
  }

  private Bytes record() {
    int size =
        ByteWriter.varintSize(timeoutMs)
            + ByteWriter.varintSize(lastUsed)
            + ByteWriter.varintSize(forgottenBelow);
    boolean isOwned = owner != Caller.NOBODY;
    ByteWriter to = new ByteWriter(size + (isOwned ? Long.BYTES : 0));
    to.varint(timeoutMs).varint(lastUsed).varint(forgottenBelow);
    return (isOwned ? to.putLong(owner) : to).done();
  }

  private Bytes key() {
    return new ByteWriter(Long.BYTES).putLong(id).done();
  }

  private Bytes key(long number) {
    return key(id, number);
  }

  /** The key of an answer in {@link Table#ANSWERS}. */
  static Bytes key(long session, long number) {
    return new ByteWriter(2 * Long.BYTES).putLong(session).putLong(number).done();
  }

  private Written written(long number, SavedAnswer answer) {
    Bytes key = key(number);
    return new Written(key, Changes.digest(Table.ANSWERS, key, answer.encode()));
  }
}
