package synod.tools.console.shell;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter.NopIndenter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.base.UserText;

/**
 * Writes JSON on one line. An {@code ObjectMapper} would take longer to load than most commands
 * need to run.
 */
final class Json {
  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();

  private static final Separators BLANKS =
      Separators.createDefaultInstance()
          .withObjectFieldValueSpacing(Spacing.AFTER)
          .withObjectEntrySpacing(Spacing.AFTER)
          .withArrayValueSpacing(Spacing.AFTER)
          .withObjectEmptySeparator("")
          .withArrayEmptySeparator("");

  private Json() {}

  /** Writes a map, list, number, boolean, text or {@link Optional}; an empty one becomes null. */
  static String write(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(text)) {
      json.setPrettyPrinter(
          new DefaultPrettyPrinter(BLANKS)
              .withObjectIndenter(NopIndenter.instance)
              .withArrayIndenter(NopIndenter.instance));
      write(json, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString().chars().mapToObj(Json::harmless).collect(Collectors.joining());
  }

  private static void write(JsonGenerator json, Object value) throws IOException {
    switch (value) {
      case Map<?, ?> map -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> member : map.entrySet()) {
          json.writeFieldName(String.valueOf(member.getKey()));
          write(json, member.getValue());
        }
        json.writeEndObject();
      }
      case List<?> list -> {
        json.writeStartArray();
        for (Object element : list) {
          write(json, element);
        }
        json.writeEndArray();
      }
      case Optional<?> optional when optional.isPresent() -> write(json, optional.get());
      case Optional<?> _ -> json.writeNull();
      case Number _, Boolean _ -> json.writeObject(value);
      default -> json.writeString(value.toString());
    }
  }

  /** JSON allows characters in a text that could steer a terminal. */
  private static String harmless(int c) {
    return UserText.isHidden(c) ? String.format(Locale.ROOT, "\\u%04x", c) : Character.toString(c);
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
