package synod.tools.sim.net;

import java.util.List;
import java.util.stream.Stream;
import synod.commands.CommandError;
import synod.commands.Reply;

/** Reads replies as a program does: by their type, and by the first word of an error. */
public final class Replies {
  /** Stands for the reply of a request whose connection has closed. */
  public static final Reply.Failure CLOSED = new Reply.Failure("CLOSED the connection has closed");

  private static final int MAX_SHOWN_LENGTH = 200;

  private Replies() {}

  public static boolean isError(Reply reply, String... codes) {
    return reply instanceof Reply.Failure error
        && (codes.length == 0 || Stream.of(codes).anyMatch(error::hasCode));
  }

  /** Whether the request may have taken effect, or may still do so, without a known answer. */
  public static boolean isUnknown(Reply reply) {
    return isError(reply, "CLOSED", "UNKNOWN", "ANSWERLOST");
  }

  /** Whether the request was not done, and may succeed if it is sent again. */
  public static boolean asksForRetry(Reply reply) {
    return isError(reply, "BUSY", "TRYAGAIN", "LOADING", "NOAUTH");
  }

  /** Whether the store has refused the request for a limit, a level, or another request. */
  public static boolean isRefusal(Reply reply) {
    return isError(reply, "OOM", "MISCONF", "EXECABORT")
        || (reply instanceof Reply.Failure error
            && Stream.of(
                    "ERR argument of ",
                    "upgrade finish",
                    "ruled it out",
                    CommandError.tooLong().text())
                .anyMatch(error.text()::contains));
  }

  /** The text of a string or a number; empty for any other reply. */
  public static String text(Reply reply) {
    if (reply instanceof Reply.Bulk bulk) {
      return bulk.bytes().utf8();
    } else if (reply instanceof Reply.Int number) {
      return Long.toString(number.value());
    }
    return reply instanceof Reply.Simple status ? status.text() : "";
  }

  /** The text of an item of an aggregate; empty if it has none there. */
  public static String text(Reply aggregate, int index) {
    List<Reply> items = Reply.itemsOf(aggregate);
    return index < items.size() ? text(items.get(index)) : "";
  }

  /** A short form for a transcript. */
  public static String show(Reply reply) {
    List<Reply> items = Reply.itemsOf(reply);
    if (!items.isEmpty()) {
      return shorten(items.stream().limit(MAX_SHOWN_LENGTH).map(Replies::show).toList().toString());
    } else if (reply instanceof Reply.Failure error) {
      return "-" + error.text();
    }
    return text(reply).isEmpty() ? reply.getClass().getSimpleName() : shorten(text(reply));
  }

  public static String shorten(String text) {
    return text.length() <= MAX_SHOWN_LENGTH
        ? text
        : text.substring(0, MAX_SHOWN_LENGTH) + "... (" + text.length() + " letters)";
  }
}
