package synod.commands.usage;

/**
 * What sets a few commands apart from all others. Each names its traits in its line of a table. A
 * subcommand has those of its parent too.
 */
public enum Trait {
  /** A write that can do much with a few arguments. */
  MAY_TAKE_LONG,
  /** A write that answers with stored values, which may be large. */
  RETURNS_DATA,
  /** An argument holds many values, and the command checks the length of each. */
  TAKES_PAYLOAD,
  /** Its changes send no keyspace notification, unless its function emits one. */
  NO_DEFAULT_EVENT,
  /** It looks at its keys, and that does not keep them in a cache. */
  LEAVES_IDLE,
  /** It adds to a number or a collection, so it erases no other write if it runs late. */
  ACCUMULATES,

  /** Its reply may be much larger than its arguments suggest. */
  RUNS_SCRIPT,
  /** A read of the store that the next write of its connection need not wait for. */
  RIDES,
  /** It changes only what its connection has queued or watched, and does so at once. */
  PREPARES_TRANSACTION,
  /** It writes what other commands have queued, whatever its own kind is. */
  RUNS_QUEUED,
  /** It runs at once, also after {@code MULTI}. */
  NOT_QUEUED,
  /**
   * A transaction refuses it: it would change the replies or the meaning of the commands after it.
   */
  NOT_IN_TRANSACTION,
  /** Its arguments hold other commands. */
  CARRIES_COMMANDS,
  /** It reads or changes the state of its connection, so a repeat on another one would differ. */
  OF_CONNECTION,
  /** It changes nothing, although its kind is {@code EXCLUSIVE}. */
  ONLY_ASKS,
  /** A local command that need not wait for the reads and writes before it. */
  IGNORES_DATA,
  /** It opens, ends or asks a session. The log does not check the right to it. */
  USES_SESSION,
  /** It works without a user. */
  NEEDS_NO_LOGIN,
  /** A subscriber may use it in RESP2, where other replies could be taken for messages. */
  FOR_SUBSCRIBERS,
  /** It begins or ends subscriptions. Later requests need not wait for its reply. */
  SUBSCRIBES,
  /**
   * It starts during {@code CLIENT PAUSE}, since a client needs it to end the pause, or to keep a
   * lock.
   */
  PASSES_PAUSE,
  /** It needs no other replica, and so starts before this one has caught up. */
  PASSES_CATCH_UP,
  /** A cut-off replica does not answer it: Lettuce keeps to the first sentinel that does. */
  GREETS,
  /** It may change the user of its connection. */
  LOGS_IN,
  /** An act of an operator, which the log records. The category {@code OPERATOR} implies it. */
  AUDITED,
  /** Its arguments may hold a password, so {@code MONITOR} and the slow log omit them. */
  HAS_SECRETS
}
