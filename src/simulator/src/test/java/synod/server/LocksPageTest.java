package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The console examples of docs/use/locks.md give the answers that stand there. */
final class LocksPageTest extends SimulatedFixture {
  private static final Pattern TOKEN = Pattern.compile("\\d{7,}");

  @Test
  void theExamplesAreRight() throws IOException {
    List<String> written = new ArrayList<>();
    List<String> said = new ArrayList<>();
    boolean inExample = false;
    TestClient client = connect();
    for (String line : Files.readAllLines(Path.of("docs", "use", "locks.md"))) {
      inExample = line.startsWith("```") ? line.equals("```console") : inExample;
      if (inExample && !line.startsWith("```")) {
        written.add(line);
      }
      if (inExample && line.startsWith("> ")) {
        said.add(line);
        said.add(client.ask(line.substring(2)).replaceAll("(^|[ ])[+:]", "$1"));
      }
    }
    assertEquals(comparable(written), comparable(said));
  }

  /** Only the order of the tokens counts, and a remaining time is rounded. */
  private static String comparable(List<String> lines) {
    String text = String.join("\n", lines).replaceAll("\\b299\\d\\d\\b", "30000");
    List<Long> tokens =
        TOKEN.matcher(text).results().map(one -> Long.valueOf(one.group())).sorted().toList();
    return TOKEN
        .matcher(text)
        .replaceAll(one -> "token " + tokens.indexOf(Long.valueOf(one.group())));
  }
}
