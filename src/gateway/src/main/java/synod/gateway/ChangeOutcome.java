package synod.gateway;

/**
 * The outcome of a membership change, the quorums or the level. As for a command, an unknown
 * outcome is never reported as a failure.
 */
public sealed interface ChangeOutcome {
  /** Exactly the requested epoch has begun, and the old members are no longer needed. */
  record Done(int epoch) implements ChangeOutcome {}

  /**
   * The request has had no effect and never will.
   *
   * @param reason the cause and the next step, for an operator
   */
  record NotDone(Cause cause, String reason) implements ChangeOutcome {}

  /** The requested epoch may have begun, or may begin later. */
  record Unknown(int epoch, String reason) implements ChangeOutcome {}

  /** Why a change was not made. */
  enum Cause {
    /** A replica that the change needs does not answer. It may be starting. */
    SILENT,
    /** A replica that the change needs lacks many slots. */
    BEHIND,
    /** The state of a replica that is to vote has not been compared yet. */
    NOT_COMPARED,
    /** A replica has another state than this one. */
    OTHER_STATE,
    /** A replica listens at another address than the change gives it. */
    WRONG_ADDRESS,
    /** A replica does not know the requested level. */
    OLD_VERSION,
    /** Too few voters are ready for the new quorums. */
    NO_QUORUM,
    /** Another change is in progress, or came first. */
    CONFLICT,
    /** This replica cannot make the change, and another member can. */
    ELSEWHERE,
    /** This replica knows no leader, is stopping, or has fixed members. */
    UNAVAILABLE
  }
}
