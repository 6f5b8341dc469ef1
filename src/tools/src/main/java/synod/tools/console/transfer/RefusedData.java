package synod.tools.console.transfer;

import java.util.List;
import java.util.Optional;
import synod.commands.RefusalCode;
import synod.tools.console.remote.RespReply;

/**
 * Recognizes the errors for data that a store cannot take, after which an import continues. The
 * Redis protocol gives them all the code {@code ERR}, so each is known by its beginning.
 */
final class RefusedData {
  /** If two begin alike, the longer one comes first. */
  static final List<RefusalCode> CODES =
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

  private RefusedData() {}

  static Optional<RefusalCode> codeOf(RespReply.Failure failure) {
    return CODES.stream()
        .filter(code -> failure.message().startsWith(code.beginning()))
        .findFirst();
  }
}
