package synod.tools.console.remote;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A line that begins with fields, such as {@code session=7 number=5 no answer in time}.
 *
 * @param rest the text after the fields, for a person
 */
public record FieldLine(Map<String, String> fields, String rest) {

  /** Empty if the line does not begin with these fields. */
  public static Optional<FieldLine> parse(String line, String... names) {
    Map<String, String> fields = new LinkedHashMap<>();
    String rest = line;
    for (String name : names) {
      int end = rest.indexOf(' ');
      if (end < 0 || !rest.startsWith(name + "=")) {
        return Optional.empty();
      }
      fields.put(name, rest.substring(name.length() + 1, end));
      rest = rest.substring(end + 1);
    }
    return Optional.of(new FieldLine(fields, rest));
  }

  /** The value of one of the fields that were asked for. */
  public String field(String name) {
    return fields.getOrDefault(name, "");
  }
}
