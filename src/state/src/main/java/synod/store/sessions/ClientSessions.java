package synod.store.sessions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.legacy.SessionRecount;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Changes;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The sessions that clients have opened. The log alone decides about them.
 *
 * <p>The outcomes of commands that a gateway gave up ({@link SessionRequest.GiveUp}) are saved here
 * too, in sessions with the ids of the gateway's sessions.
 *
 * <ol>
 *   <li>Session ids are 1, 2 and so on, and are never used again. The record of id 0 contains the
 *       last one. A restored store skips the ids that the lost store may have used ({@link
 *       RestoreOffset}).
 *   <li>A session ends when it is closed, or when the time in the log passes its deadline.
 *   <li>A slot removes only a few sessions past their deadline, so no slot takes long. The others
 *       have ended all the same.
 *   <li>A request that exceeds the number of sessions or the {@link SessionQuota} evicts the least
 *       recently used other sessions. These end as if they had expired, so no later copy of their
 *       commands is applied.
 *   <li>A session belongs to the {@link Caller} that has opened it. One that was opened without a
 *       caller belongs to the first whose command it applies. A request of another user has no
 *       effect, not even on the timeout.
 * </ol>
 */
public final class ClientSessions {
  private static final Bytes LAST_ID_KEY = key(0);

  /** More than one, so that the number of sessions falls gradually to a lowered limit. */
  private static final int MAX_EVICTIONS_PER_OPEN = 2;

  private final SessionIndex sessions = new SessionIndex();
  private final TreeMap<Long, ClientSession> used = new TreeMap<>();
  private final List<ClientSession> ended = new ArrayList<>();

  /** The tables may have answers without a session: see {@link SessionRecount}. */
  private final boolean mayHaveRemains;

  /**
   * At the first level, a replica removes no more expired sessions after the fault: the deadline
   * that stayed behind is always the first. A replica that has loaded the state does the same.
   * Otherwise it would open sessions where the others refused them for want of room.
   */
  private final boolean keepsExpired;

  private long lastId;
  private long writtenLastId;
  private long lastIdDigest;
  private long now;
  private boolean hasBacklog;
  private Command.Capacity agreed = Command.Capacity.UNLIMITED;

  /** The footprint of the state before the slot, without the sessions. */
  private long otherBytes;

  private Rules rules = Rules.of(Level.FIRST);

  private static Bytes key(long id) {
    return new ByteWriter(Long.BYTES).putLong(id).done();
  }

  private ClientSessions(boolean mayHaveRemains, boolean keepsExpired) {
    this.mayHaveRemains = mayHaveRemains;
    this.keepsExpired = keepsExpired;
  }

  int count() {
    return sessions.size();
  }

  /** See {@link ExactlyOnce#limitTo}. */
  void limitTo(Command.Capacity capacity, long stateBytes) {
    agreed = capacity;
    otherBytes = stateBytes - sessions.footprint();
  }

  /** Begins a slot with the given time in the log, and removes sessions past their deadline. */
  void beginSlot(long time, Rules rulesOfSlot) {
    now = time;
    rules = rulesOfSlot;
    hasBacklog = false;
    if (!sessions.mayHaveExpired(now) || (keepsExpired && !rules.endsExpiredSessions())) {
      return;
    }
    for (int i = 0; i < rules.prices().quotas().expiredSessions(); i++) {
      Optional<ClientSession> expired = sessions.firstExpired(now);
      if (expired.isEmpty()) {
        return;
      }
      end(expired.get());
    }
    hasBacklog = true;
  }

  /** See {@link ExactlyOnce#hasBacklog}. */
  boolean hasBacklog() {
    return hasBacklog;
  }

  /** The id of the last session that was opened. */
  long lastId() {
    return lastId;
  }

  /** Gives later sessions only ids above this one. */
  void skipTo(long id) {
    lastId = Math.max(lastId, id);
  }

  // ---------------------------------------------------------------- requests

  /** Applies a request. {@code keys} applies a command to the keys and returns the answer. */
  Bytes apply(SessionRequest request, Function<Command, Bytes> keys) {
    Caller caller = request.caller();
    if (request instanceof SessionRequest.Open open) {
      return open(open.limits(), caller);
    }
    if (request instanceof SessionRequest.Resume resume) {
      return answerIn(resume.session(), caller, session -> encode(session.alive()));
    }
    if (request instanceof SessionRequest.Execute execute) {
      Command.Numbered numbered = execute.numbered();
      return answerIn(
          numbered.id().session(), caller, session -> applyOnce(session, execute, keys));
    }
    if (request instanceof SessionRequest.Refuse refusal) {
      return answerIn(refusal.id().session(), caller, session -> refuse(session, refusal));
    }
    return request instanceof SessionRequest.Close close ? close(close) : AnswerCodec.DONE;
  }

  /** The saved outcomes of a gateway belong to many users. */
  private Bytes close(SessionRequest.Close request) {
    Caller caller = request.caller();
    Optional<ClientSession> found = find(request.session());
    boolean isShared =
        SessionId.isGateways(request.session()) && caller.scope() != Caller.Scope.ALL;
    if (isShared || found.filter(session -> !caller.mayUse(session.owner())).isPresent()) {
      return SavedAnswer.refusal(Reason.OTHER_USER);
    }
    found.ifPresent(this::end);
    return AnswerCodec.DONE;
  }

  private Bytes open(SessionRequest.Limits limits, Caller caller) {
    if (!rules.evictsSessions() && sessions.size() >= limits.maxSessions()) {
      return SavedAnswer.refusal(Reason.TOO_MANY_SESSIONS);
    }
    long before = sessions.footprint();
    for (int i = 0; i < MAX_EVICTIONS_PER_OPEN && sessions.size() >= limits.maxSessions(); i++) {
      end(sessions.leastRecentlyUsed());
    }
    ClientSession session = create(++lastId, limits);
    session.adopt(caller.user());
    use(session);
    evictFor(session, before);
    return encode(session.alive());
  }

  private Bytes applyOnce(
      ClientSession session, SessionRequest.Execute request, Function<Command, Bytes> keys) {
    Command command = request.numbered().command();
    CommandId id = request.numbered().id();
    session.acknowledge(id.answeredBelow());
    SavedAnswer.Copy copy = SavedAnswer.Copy.of(request, session.owner(), rules);
    return session.applyOnce(id, copy, () -> keys.apply(command));
  }

  private static Bytes refuse(ClientSession session, SessionRequest.Refuse refusal) {
    session.acknowledge(refusal.id().answeredBelow());
    Answer refused = new Answer.Refused(refusal.reason());
    return session.applyOnce(
        refusal.id(), SavedAnswer.Copy.of(refusal), () -> AnswerCodec.encode(refused));
  }

  /** Answers the repeat of a command from the tables. */
  public static Optional<Answer> firstAnswer(SessionRequest.Execute repeat, Tables tables) {
    CommandId id = repeat.numbered().id();
    Optional<Bytes> saved = tables.get(Table.ANSWERS, ClientSession.key(id.session(), id.number()));
    return tables
        .get(Table.CLIENTS, key(id.session()))
        .filter(session -> id.session() > 0 && !SessionId.isGateways(id.session()))
        .filter(
            session -> repeat.caller().mayUse(ClientSession.load(id.session(), session).owner()))
        .flatMap(session -> saved)
        .map(record -> SavedAnswer.decode(record).answerTo(SavedAnswer.Copy.toFind(repeat)))
        .map(AnswerCodec::decode);
  }

  /** Answers a question about the outcome of a command in a client's session. */
  Bytes outcome(SessionRequest.GetOutcome question) {
    Caller caller = question.caller();
    return answerIn(
        question.session(), caller, session -> session.outcome(question.number(), caller));
  }

  /** Returns the saved outcome of a command that a gateway gave up. */
  Optional<Bytes> savedOutcome(SessionRequest.GetOutcome question) {
    return find(question.session())
        .flatMap(session -> session.answer(question.number()))
        .map(saved -> OwnedAnswer.decode(saved.answer()).outcomeFor(question.caller()));
  }

  /**
   * Saves the outcome of a command that a gateway gave up. The number of sessions limits that only
   * at a level without eviction.
   */
  void saveOutcome(CommandId command, Bytes answer, SessionRequest.Limits limits) {
    long id = command.session();
    if (rules.endsExpiredSessions()) {
      endIfExpired(id);
    }
    if (rules.evictsSessions() || find(id).isPresent() || sessions.size() < limits.maxSessions()) {
      long before = sessions.footprint();
      ClientSession session = find(id).orElseGet(() -> create(id, limits));
      use(session);
      sessions.change(
          session, () -> session.save(command.number(), SavedAnswer.forAnyCommand(answer)));
      evictFor(session, before);
    }
  }

  private static Bytes expired() {
    return SavedAnswer.refusal(Reason.EXPIRED);
  }

  private static Bytes encode(SessionAnswer answer) {
    return AnswerCodec.encode(answer);
  }

  // ---------------------------------------------------------------- life of a session

  private Optional<ClientSession> find(long id) {
    return sessions.get(id).filter(session -> session.deadline() >= now);
  }

  private ClientSession create(long id, SessionRequest.Limits limits) {
    ClientSession session = new ClientSession(id, limits.timeoutMs());
    session.use(now);
    sessions.add(session);
    return session;
  }

  /** Runs a request in a client's session, and restarts its timeout. */
  private Bytes answerIn(long id, Caller caller, Function<ClientSession, Bytes> request) {
    Optional<ClientSession> found = SessionId.isGateways(id) ? Optional.empty() : find(id);
    if (found.isEmpty()) {
      return expired();
    }
    ClientSession session = found.get();
    if (!caller.mayUse(session.owner())) {
      return SavedAnswer.refusal(Reason.OTHER_USER);
    }
    long before = sessions.footprint();
    use(session);
    Bytes answer = sessions.apply(session, request);
    evictFor(session, before);
    return answer;
  }

  /**
   * Frees the memory that a request has taken beyond the quota. It frees no more than that, so a
   * quota that has fallen makes no slot long.
   */
  private void evictFor(ClientSession session, long footprintBefore) {
    if (sessions.footprint() <= footprintBefore) {
      return;
    }
    long allowed = Math.max(SessionQuota.of(agreed, otherBytes), footprintBefore);
    while (rules.evictsSessions() && sessions.footprint() > allowed && sessions.size() > 1) {
      end(sessions.leastRecentlyUsedExcept(session));
    }
  }

  private void use(ClientSession session) {
    sessions.use(session, now);
    session.limitTo(agreed.commands().maxAnswer());
    used.put(session.id(), session);
  }

  /**
   * A slot removes only some of the expired sessions. A new session with the id of one that is
   * still here would keep its answers for ever.
   */
  private void endIfExpired(long id) {
    sessions.get(id).filter(session -> session.deadline() < now).ifPresent(this::end);
  }

  private void end(ClientSession session) {
    sessions.remove(session);
    used.remove(session.id());
    ended.add(session);
  }

  // ---------------------------------------------------------------- records

  /** Adds the changed records to the changes of the slot. */
  void stage(Changes changes) {
    if (!ended.isEmpty() || !used.isEmpty()) {
      ended.forEach(session -> session.stageEnd(changes));
      ended.clear();
      used.values().forEach(session -> session.stage(changes));
      used.clear();
    }
    if (lastId != writtenLastId) {
      Bytes record = new ByteWriter(Long.BYTES).putLong(lastId).done();
      lastIdDigest = changes.putOfSession(Table.CLIENTS, LAST_ID_KEY, record, lastIdDigest);
      writtenLastId = lastId;
    }
  }

  static ClientSessions load(Tables tables) {
    StateSummary summary = StateSummary.read(tables);
    ClientSessions loaded =
        new ClientSessions(
            !summary.rules().endsExpiredSessions(), SessionRecount.isNeeded(summary, tables));
    tables.scan(Table.CLIENTS, Bytes.EMPTY, loaded::load);
    tables.scan(Table.ANSWERS, Bytes.EMPTY, loaded::loadAnswer);
    return loaded;
  }

  private boolean load(Bytes key, Bytes record) {
    long id = ByteReader.of(key).readLong();
    if (id == 0) {
      lastId = ByteReader.of(record).readLong();
      writtenLastId = lastId;
      lastIdDigest = Changes.digest(Table.CLIENTS, key, record);
    } else {
      sessions.add(ClientSession.load(id, record));
    }
    return true;
  }

  private boolean loadAnswer(Bytes key, Bytes record) {
    ByteReader from = ByteReader.of(key);
    long id = from.readLong();
    ClientSession session = sessions.get(id).orElse(null);
    if (session != null) {
      sessions.change(session, () -> session.load(from.readLong(), SavedAnswer.decode(record)));
    } else if (!mayHaveRemains) {
      throw new MalformedException("an answer of the missing session " + id);
    }
    return true;
  }
}
