package synod.tools.console.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.base.UserText;
import synod.tools.console.shell.RawText;

/** Formats a reply as {@code redis-cli} does at a terminal. */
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

  static String of(Words command, WireReply reply) {
    boolean isReport = reply.type() == WireReply.Type.STRING && command.isIn(REPORTS);
    return isReport ? report(reply.raw()) : format(reply, "");
  }

  private static String format(WireReply reply, String indent) {
    return switch (reply.type()) {
      case STATUS -> harmless(reply.raw());
      case ERROR -> "(error) " + harmless(reply.raw());
      case INTEGER -> "(integer) " + reply.raw();
      case DOUBLE -> "(double) " + reply.raw();
      case BIG_NUMBER -> "(big number) " + harmless(reply.raw());
      case BOOLEAN -> "(" + reply.raw() + ")";
      case STRING -> quoted(reply.raw());
      case VERBATIM -> report(reply.raw());
      case NIL -> "(nil)";
      case ARRAY, PUSH -> reply.items().isEmpty() ? "(empty array)" : numbered(reply, ") ", indent);
      case SET -> reply.items().isEmpty() ? "(empty set)" : numbered(reply, "~ ", indent);
      case MAP -> reply.items().isEmpty() ? "(empty hash)" : numbered(reply, "# ", indent);
    };
  }

  private static String numbered(WireReply reply, String mark, String indent) {
    int step = reply.type() == WireReply.Type.MAP ? 2 : 1;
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
  private static String mapped(WireReply value, String indent) {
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
