package synod.store.log;

import synod.commands.Reply;
import synod.store.log.Command.SessionRequest;

/** The answer to a command of the log. */
public sealed interface Answer {
  /** The reply to the client. */
  record Replied(Reply reply) implements Answer {}

  /**
   * The state did not allow the command, and nothing changed. A repeat gets the same answer.
   *
   * @param reason begins with a code in capitals, like the errors of Redis
   */
  record Refused(String reason) implements Answer {}

  /**
   * A command has changed nothing because of its {@link ScriptGrant} or a pause, and its replica
   * may send it again. Neither a client nor its session gets this answer.
   *
   * @param hasRun whether it has exceeded its grant. Otherwise its generation was closed
   * @param closed the generations of the replica are closed up to this one
   */
  record Postponed(boolean hasRun, long closed) implements Answer {
    /** {@code CLIENT PAUSE} has postponed the command, or an earlier one of its gateway. */
    public static final Postponed BY_PAUSE = new Postponed(false, 0);
  }

  /** The answer to a {@link SessionRequest}. */
  sealed interface SessionAnswer extends Answer {
    /**
     * The session is open.
     *
     * @param timeoutMs the session ends this long after its last command
     * @param nextNumber a number above all that the session has seen
     */
    record Alive(long session, long timeoutMs, long nextNumber) implements SessionAnswer {}

    /** The command in question was applied and got this answer. */
    record Applied(Answer answer) implements SessionAnswer {}

    /** The outcome of a command that the gateway gave up is saved. */
    record OutcomeSaved() implements SessionAnswer {}

    /**
     * The command had no effect and never will. The log contains a later session of the same
     * replica.
     *
     * @param incarnation the incarnation of the later session
     */
    record Superseded(long incarnation) implements SessionAnswer {}

    /** The request had no effect. */
    record Refusal(Reason reason) implements SessionAnswer {}

    /** The reason for a refusal. Encoded by position: add new reasons at the end. */
    enum Reason {
      /** The session does not exist, or has ended. The outcome of its commands is unknown. */
      EXPIRED,
      /** The session no longer remembers this number. It was applied before, or never will be. */
      FORGOTTEN,
      /** The number was not applied, and a question about its outcome has ruled it out for good. */
      SEALED,
      /**
       * The gateway's command came after a question about its outcome had ruled it out. Only that
       * command gets this answer; a question about its number gets {@link #SEALED}.
       */
      GIVEN_UP,
      /** The command was applied, but its answer was too large to be saved. */
      ANSWER_NOT_SAVED,
      /** The session has already used this number for a different command. */
      OTHER_COMMAND,
      /** The largest permitted number of sessions is open. */
      TOO_MANY_SESSIONS,
      /** Earlier commands of this session have not arrived yet. Ask again later. */
      TOO_EARLY,
      /** The session or the answer belongs to another user. */
      OTHER_USER,
      /** The command was applied, but nothing shows that its answer belongs to this user. */
      WITHHELD,
      /** The number has an outcome, but nothing shows that it is the outcome of this command. */
      UNPROVEN
    }
  }
}
