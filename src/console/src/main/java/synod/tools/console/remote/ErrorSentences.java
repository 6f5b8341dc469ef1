package synod.tools.console.remote;

import java.util.List;
import java.util.Optional;
import synod.client.ErrorCode;
import synod.commands.CommandError;
import synod.commands.RefusalCode;

/**
 * Tells apart errors to which the Redis protocol gives the same {@link ErrorCode}. The sentences of
 * Synod come from the classes that word them.
 */
public final class ErrorSentences {
  /** If two begin alike, the longer one comes first. */
  static final List<RefusalCode> OF_DATA =
      List.of(
          RefusalCode.LONG_KEY,
          RefusalCode.LONG_ARGUMENT,
          RefusalCode.LONG_STRING,
          RefusalCode.LONG_REQUEST,
          RefusalCode.MANY_ARGUMENTS,
          RefusalCode.LARGE_ENTRY,
          RefusalCode.LONG_GROUP_NAME,
          RefusalCode.PAYLOAD_MEMORY,
          RefusalCode.DUMP_VERSION,
          RefusalCode.UNKNOWN_KIND,
          RefusalCode.NEWER_STREAM,
          RefusalCode.BAD_FORMAT);

  private ErrorSentences() {}

  /** Whether the user may not run the command, whatever its keys are. */
  public static boolean deniesCommand(RespReply reply) {
    return reply instanceof RespReply.Failure failure
        && failure.is(ErrorCode.NOPERM)
        && failure.message().contains("to run");
  }

  public static boolean isUnknownCommand(String error) {
    return error.startsWith("ERR unknown command");
  }

  public static boolean deniesKey(RespReply.Failure failure) {
    return failure.is(ErrorCode.NOPERM) && failure.message().endsWith(" key");
  }

  /** After any other {@code OOM}, a smaller command may succeed. */
  public static boolean isFull(RespReply.Failure failure) {
    return failure.message().startsWith(RefusalCode.NO_ROOM.beginning());
  }

  public static boolean lacksTimeOfDay(RespReply.Failure failure) {
    return failure.message().equals(CommandError.noTimeOfDay().text());
  }

  /** Why a store cannot take some data, after which an import continues. */
  public static Optional<RefusalCode> refusedData(RespReply.Failure failure) {
    return OF_DATA.stream()
        .filter(code -> failure.message().startsWith(code.beginning()))
        .findFirst();
  }
}
