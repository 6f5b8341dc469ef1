package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The launcher's commands and their flags, from {@code help.txt}. The table is text because {@code
 * run-cluster.sh} prints it before anything is built. {@code commands.awk} makes the manual page
 * and the completion of shells from it.
 *
 * <p>The file has the overview, a line of dashes, and a paragraph for each command. A paragraph
 * begins with the synopsis, whose further lines are indented by four. Its text is indented by two.
 */
public final class HelpTable {
  private static final String[] PARTS = load().split("(?m)^----\n", 2);

  /** In a synopsis, the name of a value has capital letters. */
  private static final Pattern FLAG = Pattern.compile("--[a-z-]++(?!]? [A-Z])");

  private HelpTable() {}

  private static String load() {
    try (InputStream in =
        HelpTable.class.getResourceAsStream("/synod/tools/console/shell/help.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8).replace("\r", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The paragraph of a command; the overview for any other word. */
  public static String help(String name) {
    return paragraph(name).orElse(PARTS[0]);
  }

  /** The name, arguments and flags in one line; empty if there is no such command. */
  public static String synopsis(String name) {
    return paragraph(name).orElse("").replace("\n    ", " ").split("\n", 2)[0];
  }

  /** The parser for the arguments of a command. Its flags without a value may be repeated. */
  public static Options options(String name, List<String> arguments) {
    List<String> once = new ArrayList<>(arguments);
    for (String flag : FLAG.matcher(synopsis(name)).results().map(MatchResult::group).toList()) {
      while (once.indexOf(flag) < once.lastIndexOf(flag)) {
        once.remove(once.lastIndexOf(flag));
      }
    }
    return new Options(once);
  }

  private static Optional<String> paragraph(String name) {
    for (String paragraph : PARTS[1].split("\n\n", -1)) {
      if (paragraph.replace('\n', ' ').split(" ", 2)[0].equals(name)) {
        return Optional.of(paragraph.strip() + "\n");
      }
    }
    return Optional.empty();
  }
}
