package synod.server.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one connection has received, without the text of errors, the fields of {@code HELLO}, and
 * the protocol of messages.
 *
 * <p>The order of a message relative to the replies counts only at <em>barriers</em>: the replies
 * to {@code PING} and {@code RESET}, and the end of the connection. Invalidations are not compared,
 * since both servers may send needless ones. They must leave no outdated value in the cache.
 */
final class Transcript {
  private static final Pattern MESSAGE = Pattern.compile("(?:push)?(\\[[ps]?message, .*)");
  private static final Pattern INVALIDATION =
      Pattern.compile("(?:push)?\\[(?:message, __redis__:)?invalidate, (.*)]");
  private static final Pattern BARRIER = Pattern.compile("\\+PONG|\\+RESET|end|\\[pong, .*");
  private static final Pattern CACHED_VALUE = Pattern.compile("cached\\d=\\d+");

  private final List<String> replies = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final Set<String> outdated = new TreeSet<>();
  private final Set<String> cache = new TreeSet<>();
  private boolean hasCache;

  Transcript(boolean hasCache) {
    this.hasCache = hasCache;
  }

  void add(String frame) {
    Matcher message = MESSAGE.matcher(frame);
    Matcher invalidation = INVALIDATION.matcher(frame);
    if (invalidation.matches()) {
      String keys = invalidation.group(1);
      cache.removeIf(value -> keys.equals("nil") || keys.contains(value.split("=", -1)[0]));
    } else if (message.matches()) {
      messages.add(message.group(1));
    } else {
      addReply(frame);
    }
  }

  private void addReply(String frame) {
    replies.add(
        frame
            .replaceFirst("^-.*", "error")
            .replaceFirst(".*, proto, .*", "hello")
            .replaceAll(",expires=.*|\r\n", " "));
    CACHED_VALUE.matcher(frame).results().forEach(value -> cache.add(value.group()));
    if (BARRIER.matcher(frame).matches()) {
      messages.add("before reply " + replies.size());
    }
    hasCache &= !frame.equals("+RESET") && !frame.contains(", proto, :2");
  }

  boolean hasCachedValues() {
    return hasCache && !cache.isEmpty();
  }

  /** {@code current} lists all values that the store has now. */
  void checkCache(String current) {
    cache.stream().filter(value -> !current.contains(value)).forEach(outdated::add);
  }

  boolean agreesWith(Transcript valkey) {
    return replies.equals(valkey.replies) && messages.equals(valkey.messages) && outdated.isEmpty();
  }

  @Override
  public String toString() {
    return "replies " + replies + ", messages " + messages + ", outdated " + outdated;
  }
}
