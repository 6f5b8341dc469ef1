package synod.diagnostics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An event as one line: {@code name=value} for each field, with tabs between, and escapes as in
 * {@link TraceFormat}. The first fields are {@code kind} and {@code severity}, the last is {@code
 * text}.
 */
public final class EventLine {
  private static final String KIND = "kind";
  private static final String SEVERITY = "severity";
  private static final String TEXT = "text";

  private EventLine() {}

  public static String write(Fact.Happened event) {
    List<String> words = new ArrayList<>();
    words.add(KIND + "=" + event.kind());
    words.add(SEVERITY + "=" + event.severity());
    event.fields().forEach((name, value) -> words.add(name + "=" + value));
    words.add(TEXT + "=" + event.text());
    return TraceFormat.line(words);
  }

  /**
   * Parses a line of {@link #write}.
   *
   * @throws IllegalArgumentException with a message for a person if the line is no event
   */
  public static Fact.Happened parse(String line) {
    return parse(TraceFormat.fields(line));
  }

  static Fact.Happened parse(List<String> words) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String word : words) {
      String[] field = word.split("=", 2);
      fields.put(field[0], field[field.length - 1]);
    }
    String kind = take(KIND, fields);
    Fact.Severity severity = Fact.Severity.valueOf(take(SEVERITY, fields).toUpperCase(Locale.ROOT));
    return new Fact.Happened(kind, severity, fields, take(TEXT, fields));
  }

  private static String take(String name, Map<String, String> fields) {
    String value = fields.remove(name);
    if (value == null) {
      throw new IllegalArgumentException("no event: it has no field '" + name + "'");
    }
    return value;
  }
}
