package synod.pages;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.pages.Page.Command;

/**
 * The commands of {@code docs/operate} and of the page on old versions. A test refers to them in
 * double braces:
 *
 * <pre>
 *   {{backup.md#restore}}                 all in the blocks below that heading
 *   {{backup.md#restore: stop}}           the first that contains "stop"
 *   {{backup.md#restore: stop .. start}}  from there to the next that contains "start"
 *   {{backup.md#restore: stop #2}}        the second that contains "stop"
 *   {{backup.md#restore: `logs}}          the first within a sentence that contains "logs"
 * </pre>
 */
public final class OperatorPages {
  static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  static final Path SCRIPTS = HOME.resolve("src/acceptance/src/test/resources/pages");

  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\{\\{([\\w-]+\\.md#[\\w-]+)(?:: (`?)(.+?)(?: #(\\d))?(?: \\.\\. (.+?))?)?}}");

  private final List<Command> all = new ArrayList<>();

  public OperatorPages() {
    List<Path> pages = new ArrayList<>(files(HOME.resolve("docs/operate")));
    pages.add(HOME.resolve("docs/reference/old-versions.md"));
    pages.forEach(page -> all.addAll(Page.commands(page.getFileName().toString(), read(page))));
  }

  static List<Path> files(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Command> all() {
    return all;
  }

  /** The commands to which a text refers. */
  List<Command> namedIn(String text) {
    return REFERENCE.matcher(text).results().flatMap(one -> select(one).stream()).toList();
  }

  /** The lines to type for the references in a text. */
  public List<String> lines(String text) {
    return namedIn(text).stream().map(Command::text).toList();
  }

  /** Puts the commands in the place of the references, each as one argument for a shell. */
  String expand(String script) {
    return REFERENCE
        .matcher(script)
        .replaceAll(reference ->
            Matcher.quoteReplacement(
                select(reference).stream()
                    .map(command -> "'" + command.text().replace("'", "'\\''") + "'")
                    .collect(joining(" "))));
  }

  private List<Command> select(MatchResult reference) {
    boolean isInSentence = "`".equals(reference.group(2));
    List<Command> section =
        all.stream()
            .filter(command -> command.section().equals(reference.group(1)))
            .filter(command -> command.isInSentence() == isInSentence)
            .toList();
    if (reference.group(3) == null) {
      return section.subList(find(section, 0, "", reference), section.size());
    }
    int first = -1;
    for (int n = reference.group(4) == null ? 1 : Integer.parseInt(reference.group(4));
        n > 0;
        n--) {
      first = find(section, first + 1, reference.group(3), reference);
    }
    int last =
        reference.group(5) == null
            ? first
            : find(section, first + 1, reference.group(5), reference);
    return section.subList(first, last + 1);
  }

  private static int find(List<Command> section, int from, String text, MatchResult reference) {
    for (int i = from; i < section.size(); i++) {
      if (section.get(i).text().contains(text)) {
        return i;
      }
    }
    throw new AssertionError("the page has no command for " + reference.group());
  }
}
