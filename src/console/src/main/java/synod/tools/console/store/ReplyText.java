package synod.tools.console.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.base.UserText;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.RawText;

/** Formats a reply as {@code redis-cli} does at a terminal, or for JSON. */
final class ReplyText {
  /** These answer with text for a person. RESP2 has no type that says so. */
  private static final Set<String> REPORTS =
      Set.of(
          "info",
          "lolwut",
          "client info",
          "client list",
          "cluster info",
          "cluster nodes",
          "latency doctor",
          "latency graph",
          "memory doctor",
          "memory malloc-stats",
          "synod metrics");

  private ReplyText() {}

  static String of(Words command, RespReply reply) {
    boolean isString =
        reply instanceof RespReply.Text text && text.kind() == RespReply.Text.Kind.BULK;
    return (isString && command.isIn(REPORTS)) ? report(reply.raw()) : format(reply, "");
  }

  /** An error is an object. A map is an array as in RESP2, because its keys may be binary. */
  static Object json(RespReply reply) {
    if (reply instanceof RespReply.Failure error) {
      return Map.of("error", error.message());
    }
    if (reply instanceof RespReply.Text text && text.kind() == RespReply.Text.Kind.BOOLEAN) {
      return Boolean.valueOf(text.raw());
    }
    return reply instanceof RespReply.Items
        ? reply.items().stream().map(ReplyText::json).toList()
        : reply.jsonValue();
  }

  private static String format(RespReply reply, String indent) {
    if (reply instanceof RespReply.Text text) {
      return switch (text.kind()) {
        case BULK -> quoted(text.raw());
        case STATUS -> harmless(text.raw());
        case VERBATIM -> report(text.raw());
        case DOUBLE -> "(double) " + text.raw();
        case BIG_NUMBER -> "(big number) " + harmless(text.raw());
        case BOOLEAN -> "(" + text.raw() + ")";
      };
    }
    if (reply instanceof RespReply.Items all) {
      return switch (all.kind()) {
        case ARRAY, PUSH -> all.items().isEmpty() ? "(empty array)" : numbered(all, ") ", indent);
        case SET -> all.items().isEmpty() ? "(empty set)" : numbered(all, "~ ", indent);
        case MAP -> all.items().isEmpty() ? "(empty hash)" : numbered(all, "# ", indent);
      };
    }
    if (reply instanceof RespReply.Whole) {
      return "(integer) " + reply.number();
    }
    return reply.isError() ? "(error) " + reply.display() : "(nil)";
  }

  private static String numbered(RespReply.Items reply, String mark, String indent) {
    int step = reply.kind() == RespReply.Items.Kind.MAP ? 2 : 1;
    int count = reply.items().size() / step;
    int width = (count + mark).length();
    String deeper = indent + " ".repeat(width);
    List<String> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String label = (i + 1) + mark;
      String item = format(reply.items().get(i * step), deeper);
      String value = step == 1 ? "" : mapped(reply.items().get(i * step + 1), deeper);
      entries.add(" ".repeat(width - label.length()) + label + item + value);
    }
    return String.join("\n" + indent, entries);
  }

  /** A value of several lines begins below its key. */
  private static String mapped(RespReply value, String indent) {
    String text = format(value, indent);
    return " => " + (text.contains("\n") ? "\n" + indent : "") + text;
  }

  private static String report(String raw) {
    return raw.lines().map(ReplyText::harmless).collect(Collectors.joining("\n"));
  }

  private static String harmless(String raw) {
    return UserText.inLine(Bytes.of(RawText.toBytes(raw)));
  }

  private static String quoted(String raw) {
    StringBuilder text = new StringBuilder("\"");
    for (int i = 0; i < raw.length(); i++) {
      char next = raw.charAt(i);
      int named = "\\\"\n\r\t\007\b".indexOf(next);
      if (named >= 0) {
        text.append('\\').append("\\\"nrtab".charAt(named));
      } else if (next >= ' ' && next <= '~') {
        text.append(next);
      } else {
        text.append(next < 16 ? "\\x0" : "\\x").append(Integer.toHexString(next));
      }
    }
    return text.append('"').toString();
  }
}
