package synod.tools.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The tables of the reference list exactly the forms that the console declares or explains. This is
 * the first module whose console has all commands, including import and export.
 */
final class ConsoleReferenceTest extends TransferFixture {
  private static final Path PAGE = Path.of("docs", "reference", "console.md");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** A cell ends at the first bar that no backslash escapes. */
  private static final Pattern FIRST_CELL = Pattern.compile("^\\|(.*?)(?<!\\\\)\\|");

  @Test
  void theReferenceHasEveryCommandWithAllItsArguments() throws IOException {
    Stream<String> declared = commands().all().stream().map(ConsoleCommand::fullUsage);
    // The declarations leave out the forms of "member", and those that go to the store.
    Stream<String> explained =
        Stream.concat(
            printed("member", "(?m)^(member .+?)(?:  |$)"),
            Stream.of("exists", "expire", "config", "restore")
                .flatMap(name -> printed("help " + name, "(?m)^(" + name + " .*?): ")));

    assertListed("command", Stream.concat(declared, explained).toList());
  }

  @Test
  void theReferenceHasEveryOptionOfMember() throws IOException {
    assertListed("option", printed("member", "(?m)^  (\\S.*?)(?:  |$)").toList());
  }

  private Stream<String> printed(String line, String pattern) {
    assertTrue(commands().run(line), this::output);
    return find(Pattern.compile(pattern), output());
  }

  private static void assertListed(String heading, List<String> forms) throws IOException {
    List<String> listed = firstColumn(heading);

    assertEquals(List.of(), without(forms, listed), PAGE + " lacks these");
    assertEquals(List.of(), without(listed, forms), "the console lacks these");
  }

  /** Returns the code spans in the first column of all tables that begin with this heading. */
  private static List<String> firstColumn(String heading) throws IOException {
    List<String> forms = new ArrayList<>();
    boolean isInTable = false;
    for (String line : Files.readAllLines(PAGE)) {
      String cell = find(FIRST_CELL, line).findFirst().orElse("").strip();
      isInTable = line.startsWith("|") && (isInTable || cell.equals(heading));
      if (isInTable) {
        find(CODE, cell.replace("\\|", "|")).forEach(forms::add);
      }
    }
    return forms;
  }

  private static List<String> without(List<String> all, List<String> some) {
    return all.stream().filter(form -> !some.contains(form)).toList();
  }

  private static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
