package synod.tools.console.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.base.UserText;

/**
 * Writes JSON (RFC 8259) on one line. Jackson would take longer to load than most commands need to
 * run.
 */
final class Json {
  private Json() {}

  /** Writes a map, list, number, boolean, text or {@link Optional}; an empty one becomes null. */
  static String write(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(member -> quote(String.valueOf(member.getKey())) + ": " + write(member.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof List<?> list) {
      return list.stream().map(Json::write).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Optional<?> optional) {
      return optional.isPresent() ? write(optional.get()) : "null";
    }
    boolean unquoted = value instanceof Number || value instanceof Boolean;
    return unquoted ? value.toString() : quote(value.toString());
  }

  private static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    text.chars().forEach(c -> json.append(escape((char) c)));
    return json.append('"').toString();
  }

  private static String escape(char c) {
    return switch (c) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default ->
          UserText.isHidden(c) ? String.format(Locale.ROOT, "\\u%04x", (int) c) : String.valueOf(c);
    };
  }

  /**
   * The output of one command as an object:
   *
   * <ul>
   *   <li>{@code rows}, {@code rows2}: the tables, as arrays of objects
   *   <li>{@code said}: the lines of text
   *   <li>{@code error}: why the command failed
   *   <li>single results under names of their own
   * </ul>
   */
  static final class Document {
    private static final String ROWS = "rows";
    private static final String SAID = "said";

    private final Map<String, Object> members = new LinkedHashMap<>();
    private final List<Object> said = new ArrayList<>();
    private int tables;

    void addLine(Object line) {
      said.add(line);
      members.put(SAID, said);
    }

    void addTable(TextTable table) {
      tables++;
      members.put(tables == 1 ? ROWS : ROWS + tables, table.objects());
    }

    void put(String name, Object value) {
      members.put(name, value);
    }

    boolean isEmpty() {
      return members.isEmpty();
    }

    String text() {
      return write(members);
    }
  }
}
