package synod.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference pages state the keys, defaults and ranges that {@link SettingsReader} has. */
final class SettingsPageTest {
  private static final String MEMBER =
      "id = 1, host = 127.0.0.1, artery-port = 1, link-port = 2, client-port = 3";
  private static final String OF_MEMBER = "replicas[].";

  /** A row of four cells that begins with a key, its default and its range. */
  private static final String SETTING = "\\| `([a-z][^`]*)` \\|([^|]*)\\|([^|]*)\\|[^|]*\\|";

  /** A row of three cells with a key as the limit in the middle. */
  private static final String LIMIT = "\\|[^|]*\\| `([a-z][a-z.-]*)` \\|[^|]*\\|";

  @Test
  void listsEveryKeyOnce() throws IOException, BadSettings {
    List<String> known =
        with("cluster", "synod").effective().keySet().stream()
            .map(key -> key.replace("[0]", "[]"))
            .sorted()
            .toList();

    assertEquals(
        known, rows("settings.md", SETTING).stream().map(row -> row.group(1)).sorted().toList());
  }

  /** A default in italics is a description. */
  @Test
  void statesTheDefaults() throws IOException, BadSettings {
    for (MatchResult row : rows("settings.md", SETTING)) {
      String value = row.group(2).strip();
      if (!value.isEmpty() && !value.startsWith("*")) {
        assertDefault(row.group(1), value);
      }
    }
  }

  @Test
  void statesTheRangesThatARefusalNames() throws IOException {
    for (MatchResult row : rows("settings.md", SETTING)) {
      String range = row.group(3).strip();
      if (!range.isEmpty()) {
        String refusal =
            assertThrows(BadSettings.class, () -> with(row.group(1), "x")).getMessage();
        assertTrue(refusal.endsWith(" " + range), refusal);
      }
    }
  }

  @Test
  void theLimitsNameSettings() throws IOException, BadSettings {
    for (MatchResult row : rows("limits.md", LIMIT)) {
      assertTrue(with("cluster", "synod").effective().containsKey(row.group(1)), row.group(1));
    }
  }

  private static void assertDefault(String key, String value) throws BadSettings {
    Settings defaults = Settings.parse("replicas = [{ " + MEMBER + " }]", Map.of());
    assertEquals(defaults.effective(), with(key, value).effective(), key);
  }

  private static Settings with(String key, String value) throws BadSettings {
    String line = key.replace(OF_MEMBER, "") + " = " + value;
    String file =
        key.startsWith(OF_MEMBER)
            ? "replicas = [{ " + MEMBER + ", " + line + " }]"
            : "replicas = [{ " + MEMBER + " }], " + line;
    return Settings.parse(file, Map.of());
  }

  private static List<MatchResult> rows(String page, String row) throws IOException {
    Pattern pattern = Pattern.compile("^" + row + "$");
    List<MatchResult> rows =
        Files.readAllLines(Path.of("docs", "reference", page)).stream()
            .flatMap(line -> pattern.matcher(line).results())
            .toList();
    assertTrue(rows.size() > 5, page);
    return rows;
  }
}
