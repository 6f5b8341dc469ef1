package synod.client;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The kind of an error reply, which is its first word. Programs decide by the code. The sentence
 * after it is for people, and may change in any version.
 */
public enum ErrorCode {
  /** A mistake in the request, or a refusal without a code of its own. */
  ERR,
  /** Nothing was done. Try again later, or at another replica. */
  BUSY,
  /** The command may have taken effect, or may still do so. */
  UNKNOWN,
  /** There is not enough memory. */
  OOM,
  /** There is not enough disk space. */
  MISCONF,
  /** Nothing was done, and the same request may succeed soon. */
  TRYAGAIN,
  /** This replica refuses the request, but another one may accept it. */
  ELSEWHERE,
  /** The server is still loading its data. */
  LOADING,
  /** The key has a value of another type. */
  WRONGTYPE,
  /** The stream or its consumer group does not exist. */
  NOGROUP,
  /** The client has not logged in. */
  NOAUTH,
  /** The user or the password is wrong. */
  WRONGPASS,
  /** The user lacks an ACL permission. */
  NOPERM,
  /** The server accepts only local clients. */
  DENIED,
  /** The session has ended. */
  EXPIRED,
  /** The session no longer knows whether the command was done. */
  FORGOTTEN,
  /** The command was done, but its answer was not kept. */
  ANSWERLOST,
  /** The replica no longer has the changes since the requested version. */
  TOOOLD,
  /** The replica is not a member of the cluster. */
  NOTMEMBER,
  /** The state of the replica differs from that of the others. */
  DIVERGED,
  /** An import is running, and the database refuses other writes until it ends. */
  IMPORTING,
  /** {@code ERR no such key} */
  NO_SUCH_KEY,
  /** {@code ERR max number of clients reached} */
  MAX_CLIENTS,
  /** Any other code, such as one that a script has chosen. */
  OTHER;

  /** Redis gives these two no code, so their whole text is part of its protocol. */
  private static final Map<String, ErrorCode> BY_TEXT =
      Map.of("ERR no such key", NO_SUCH_KEY, "ERR max number of clients reached", MAX_CLIENTS);

  private static final Map<String, ErrorCode> BY_WORD =
      Arrays.stream(values())
          .filter(code -> !BY_TEXT.containsValue(code))
          .collect(Collectors.toUnmodifiableMap(ErrorCode::name, code -> code));

  /** The code of an error reply, which is given without the leading minus sign. */
  public static ErrorCode of(String error) {
    String word = error.substring(0, endOfCode(error));
    return BY_TEXT.getOrDefault(error, BY_WORD.getOrDefault(word, OTHER));
  }

  /** An error reply without its code: fields, if it has any, and then the sentence. */
  public static String detail(String error) {
    return error.substring(endOfCode(error)).strip();
  }

  private static int endOfCode(String error) {
    int blank = error.indexOf(' ');
    return blank < 0 ? error.length() : blank;
  }
}
