package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual agrees with the console. */
final class ManualTest extends StoreFixture {
  @ParameterizedTest
  @ValueSource(strings = {"use/locks.md", "reference/commands.md", "reference/console.md"})
  void theExamplesPrintWhatThePageShows(String page) throws IOException {
    List<String> written = new ArrayList<>();
    List<String> printed = new ArrayList<>();
    ok("SYNOD FENCE 1000000"); // so that tokens differ from all other numbers
    boolean inExample = false;
    for (String line : Files.readAllLines(Path.of("docs", page))) {
      if (line.startsWith("```")) {
        inExample = line.equals("```console");
      } else if (inExample) {
        written.add(line);
        if (line.startsWith(Prompt.prompt(console))) {
          printed.add(line);
          printed.add(ok(line.substring(Prompt.prompt(console).length())));
        }
      }
    }
    assertFalse(written.isEmpty());
    assertEquals(comparable(written), comparable(printed));
  }

  /** Only the order of the tokens counts, and a remaining time is rounded. */
  private static String comparable(List<String> lines) {
    String text = String.join("\n", lines).replaceAll("\\b2\\d{4}\\b", "30000");
    Pattern token = Pattern.compile("\\d{7,}");
    List<Long> tokens =
        token.matcher(text).results().map(one -> Long.valueOf(one.group())).sorted().toList();
    return token
        .matcher(text)
        .replaceAll(one -> "token " + tokens.indexOf(Long.valueOf(one.group())));
  }

  @Test
  void theReferenceNamesEveryCommand() throws IOException {
    String page = Files.readString(Path.of("docs", "reference", "console.md"));

    for (String name : console.names()) {
      assertTrue(page.contains("`" + name + "`") || page.contains("`" + name + " "), name);
    }
  }
}
