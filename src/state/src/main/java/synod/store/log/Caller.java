package synod.store.log;

import synod.acl.User;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.tables.Hash64;

/**
 * The user that has sent a {@link SessionRequest}, since {@link Level#OWNED_SESSIONS}. A session
 * and a saved answer belong to one user. Those of an earlier level have no owner.
 *
 * @param user a hash of its {@link UserId}, so all owners take the same memory
 */
public record Caller(long user, Scope scope) {
  /** In the place of a user that is not known. */
  public static final long NOBODY = 0;

  /** Of a request that names no user. The log does not check it. */
  public static final Caller UNCHECKED = new Caller(NOBODY, Scope.ALL);

  private static final Bytes DEFAULT = Bytes.utf8(User.DEFAULT);

  /** Which answers a user may read. Encoded by position. */
  public enum Scope {
    /** Only its own. */
    OWN,
    /** Also those without an owner. */
    UNOWNED,
    /** Those of all users, whose sessions it may use too. */
    ALL
  }

  /**
   * The hash of a {@link UserId}. A client without a log-in sends an empty id, and cannot name the
   * generation of the user default. That user is never deleted, so its name is enough.
   */
  public static long hash(Bytes id) {
    return Hash64.mix(0, id.size() == 0 || UserId.name(id).equals(DEFAULT) ? DEFAULT : id) | 1;
  }

  /** The user that a command of the log names, or {@link #NOBODY}. */
  public static long userOf(Command command) {
    if (command instanceof SessionRequest request) {
      return request.caller().user();
    }
    Bytes id = limitsOf(command).user();
    return id.size() == 0 ? NOBODY : hash(id);
  }

  /** The same, but the command of a client that names no user belongs to the user default. */
  public static long senderOf(Command command) {
    CallLimits limits = limitsOf(command);
    return limits.areOfClient() ? hash(limits.user()) : userOf(command);
  }

  private static CallLimits limitsOf(Command command) {
    if (command instanceof Command.Call call) {
      return call.limits();
    }
    if (command instanceof Command.OfPops.Take take) {
      return take.call().limits();
    }
    return command instanceof Command.Transaction all ? all.limits() : CallLimits.NONE;
  }

  public boolean isKnown() {
    return user != NOBODY;
  }

  /** Whether it may use a session or read an answer of this owner, which may be nobody. */
  public boolean mayUse(long owner) {
    return owner == NOBODY || owner == user || scope == Scope.ALL;
  }

  /** The same user, for an answer that it may read although the log knows no owner. */
  public Caller trusted() {
    return scope == Scope.OWN ? new Caller(user, Scope.UNOWNED) : this;
  }

  /**
   * What it may learn of an outcome without an owner. OK, nil and the code of an error show no
   * data, and tell whether the command has changed anything.
   */
  public Answer visiblePart(Answer outcome) {
    if (scope != Scope.OWN || !(outcome instanceof SessionAnswer.Applied was)) {
      return outcome;
    }
    if (was.answer() instanceof Answer.Refused refused) {
      return withCodeOnly(refused.reason());
    }
    Reply reply = was.answer() instanceof Answer.Replied replied ? replied.reply() : Reply.NOTHING;
    if (reply instanceof Reply.Failure failure) {
      return withCodeOnly(failure.text());
    }
    return reply.equals(Reply.OK) || reply.equals(Reply.NIL)
        ? outcome
        : new SessionAnswer.Refusal(SessionAnswer.Reason.WITHHELD);
  }

  /** A script may begin its error with any value. */
  private static Answer withCodeOnly(String error) {
    String first = error.split(" ", 2)[0];
    String code = first.matches("OOM|NOPERM|WRONGTYPE|EXECABORT|NOSCRIPT") ? first : "ERR";
    return new SessionAnswer.Applied(
        new Answer.Refused(code + " this user may not read the reason"));
  }
}
