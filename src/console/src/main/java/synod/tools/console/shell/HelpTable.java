package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The launcher's commands and their flags, from {@code help.txt}. The table is text because {@code
 * run-cluster.sh} prints it before anything is built. {@code commands.awk} makes the manual page
 * and the completion of shells from it.
 *
 * <p>The file has the overview, a line of dashes, and a paragraph for each command. A paragraph
 * begins with the synopsis (see {@link Syntax}), whose further lines are indented by four. Its text
 * is indented by two.
 */
public final class HelpTable {
  /** In a synopsis: the command can use the replicas at a URL. */
  public static final String URL = " [--url URL]";

  /** The same for a command that also takes the URL without the name of the option. */
  public static final String BARE_URL = " [[--url] URL]";

  /** In a synopsis: the command can print JSON. */
  public static final String JSON = " [--json]";

  private static final String[] PARTS = load().split("(?m)^----\n", 2);
  private static final Map<String, String> PARAGRAPHS = paragraphs();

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

  /** The commands, and the topic {@code environment}. */
  public static List<String> topics() {
    return List.copyOf(PARAGRAPHS.keySet());
  }

  /** The synopsis without the name, and without the options that only the launcher reads. */
  public static String parameters(String name) {
    String all = synopsis(name).substring(name.length());
    return all.replace(URL, "").replace(BARE_URL, "").replace(JSON, "").strip();
  }

  /** Parses the arguments that the launcher has passed on to a program. */
  public static Options options(String name, List<String> arguments) throws Options.WrongUse {
    return new Syntax(synopsis(name), parameters(name)).parse(arguments);
  }

  private static Optional<String> paragraph(String name) {
    return Optional.ofNullable(PARAGRAPHS.get(name));
  }

  private static Map<String, String> paragraphs() {
    Map<String, String> byName = new LinkedHashMap<>();
    for (String paragraph : PARTS[1].split("\n\n", -1)) {
      byName.put(paragraph.replace('\n', ' ').split(" ", 2)[0], paragraph.strip() + "\n");
    }
    return byName;
  }
}
