package synod.store.log;

import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import synod.base.Clearing;
import synod.base.Emitted;
import synod.commands.RefusalCode;
import synod.store.log.Command.SessionRequest;

/**
 * The outcome of a command or query for the client. An unknown outcome is never reported as a
 * failure (rule 19).
 */
public sealed interface Outcome {
  /** {@code cost}: of its work and its answer, in steps of a script; 0 for a cheap command. */
  record Done(Answer answer, long cost, List<Clearing> clearings, List<Emitted> emitted)
      implements Outcome {
    public Done(Answer answer, long cost) {
      this(answer, cost, List.of(), List.of());
    }

    public Done(Answer answer) {
      this(answer, 0);
    }
  }

  /**
   * The command has had no effect and never will.
   *
   * @param amounts the sizes and limits that the cause names
   */
  record NotDone(Cause cause, List<Long> amounts) implements Outcome {
    public static NotDone of(Cause cause, long... amounts) {
      return new NotDone(cause, LongStream.of(amounts).boxed().toList());
    }

    /** Whether the client should send the same command again later. */
    public boolean isTemporary() {
      return cause.code == Code.BUSY;
    }

    /** The error for the client: the code, then the sentence. */
    public String error() {
      return cause.code + " " + sentence();
    }

    /** The text for use within another error. It omits {@code ERR}, which tells nothing. */
    public String reason() {
      return cause.code == Code.ERR ? sentence() : error();
    }

    /** The error without its code. */
    public String sentence() {
      return String.format(Locale.ROOT, cause.format, amounts.toArray());
    }
  }

  /**
   * The command may have taken effect, or may do so later. The client can ask for the outcome with
   * the session and the number: {@link SessionRequest.GetOutcome}.
   */
  record Unknown(long session, long number, String reason) implements Outcome {}

  /** The first word of an error in the Redis protocol. Clients act on it. */
  enum Code {
    /** Try again later, or at another replica. */
    BUSY,
    /** Memory is short: delete something. */
    OOM,
    /** Disk space is short: delete something. */
    MISCONF,
    /** Any other refusal. */
    ERR
  }

  /** Why a command was not done, with the code and the sentence that its client gets. */
  enum Cause {
    /** Amount: the bytes that may wait at a gateway. */
    OVERLOAD(Code.BUSY, "%d bytes of commands are waiting for their answers"),
    NO_LEADER(
        Code.BUSY,
        "no leader is known; the command was not sent. Is a majority of the replicas running?"),
    NO_QUORUM(Code.BUSY, "no quorum answered in time. Is a majority of the replicas running?"),
    BEHIND(
        Code.BUSY,
        "this replica is still catching up; the command was not sent. Try another replica"),
    LOADING(Code.BUSY, "this replica is loading a newer state; try again, or ask another replica"),
    OLD_LEVEL(
        Code.BUSY,
        "the log is still at a level that this version does not serve, until a voter of this"
            + " version has led: upgrade a voter, or ask another replica"),
    SCRIPT_DROPPED(Code.BUSY, "the script takes long and its client has left; nothing has changed"),
    LEFT_IN_PAUSE(Code.BUSY, "the client has left during CLIENT PAUSE; nothing has changed"),
    STOPPING(Code.BUSY, "this replica is stopping; the command was not sent. Try another"),
    NO_MEMBER(
        Code.BUSY, "this replica is no member of the cluster and only learns: ask another one"),
    DIVERGED(Code.BUSY, "the state of this replica differs from the others: ask another one"),
    /** Amount: the bytes that all requests and replies may take. */
    CLIENT_MEMORY(Code.BUSY, "requests and replies take all %d bytes that the heap has for them"),
    DISK_FULL(Code.BUSY, "the disk of this replica is full: it is freeing space, try again"),
    /** Amounts: the free and the needed MiB. */
    DISK_SHORT(Code.MISCONF, "the disk of this replica is almost full: " + Cause.SPACE_LEFT),
    NO_MEMORY(Code.OOM, "command not allowed when used memory > 'maxmemory'."),
    /** Amounts: the bytes of the command, and the limit. */
    LARGE_COMMAND(
        Code.ERR,
        "the command takes %d bytes in the log, with its watched keys, and at most %d are"
            + " sent (links.max-message); nothing has changed"),
    /** Amounts: the bytes of the argument, and the limit. */
    LONG_ARGUMENT(Code.ERR, RefusalCode.LONG_ARGUMENT.format()),
    /** Amount: the limit in bytes. */
    LONG_REQUEST(Code.ERR, RefusalCode.LONG_REQUEST.format()),
    LONG_REQUEST_FOR_HEAP(
        Code.ERR, RefusalCode.LONG_REQUEST.format("a tenth of the smallest heap, -Xmx")),
    /** Amounts: the number of arguments, and the limit. */
    MANY_ARGUMENTS(Code.ERR, RefusalCode.MANY_ARGUMENTS.format()),
    RULED_OUT(Code.ERR, "a question about the outcome arrived before the command and ruled it out"),
    READ_SKIPPED(
        Code.BUSY, "this replica caught up past the place of this read in its pipeline; try again"),
    READ_OUTGROWN(
        Code.BUSY, "this read has grown too large to be answered between two writes; try again");

    /** The part of {@link #DISK_SHORT} that the replica's log and status also show. */
    public static final String SPACE_LEFT =
        "only %d MiB are left for it, %d are needed for the log and the next snapshot";

    private final Code code;
    private final String format;

    Cause(Code code, String format) {
      this.code = code;
      this.format = format;
    }
  }
}
