import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the third-party notices of a release: {@code java Notices.java libraries.txt LIB OUTPUT}.
 * It fails if a jar in LIB has no licence text, so a new library cannot ship without one.
 */
public final class Notices {
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*[/-])?(licen[cs]e|notice|copying)([.](txt|md))?");

  private static final String TITLE =
      """
      Third-party notices

      Synod ships the following libraries, unchanged, in its directory "lib". The numbered texts of
      their licences and notices follow this list.
      """;

  private final Path table;
  private final List<Path> jars;
  private final Set<Path> uncovered;
  private final List<String> texts = new ArrayList<>();
  private final StringBuilder page = new StringBuilder(TITLE);

  private Notices(Path table, Path lib) throws IOException {
    this.table = table;
    try (Stream<Path> files = Files.list(lib)) {
      this.jars = files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
    this.uncovered = new TreeSet<>(jars);
  }

  public static void main(String[] arguments) throws IOException {
    Notices notices = new Notices(Path.of(arguments[0]), Path.of(arguments[1]));
    for (String paragraph : Files.readString(notices.table).split("\n\n")) {
      if (!paragraph.startsWith("#")) {
        notices.addLibrary(paragraph.lines().toList());
      }
    }
    for (Path jar : notices.uncovered) {
      System.err.println(jar.getFileName() + " has no licence: add it to " + notices.table);
    }
    if (!notices.uncovered.isEmpty()) {
      System.exit(1);
    }
    notices.addTexts();
    Files.writeString(Path.of(arguments[2]), notices.page);
  }

  private void addLibrary(List<String> lines) throws IOException {
    PathMatcher names =
        table.getFileSystem().getPathMatcher("glob:" + words(lines, "Jars:").get(0));
    List<Path> own = jars.stream().filter(jar -> names.matches(jar.getFileName())).toList();
    if (own.isEmpty()) {
      return;
    }
    page.append('\n');
    lines.stream()
        .filter(line -> !line.matches("(Jars|Texts):.*"))
        .forEach(line -> page.append(line).append('\n'));
    for (Path jar : own) {
      Set<Integer> numbers = numbersOfTextsIn(jar);
      for (String name : words(lines, "Texts:")) {
        numbers.add(numberOf(Files.readString(table.resolveSibling("texts").resolve(name))));
      }
      page.append("  " + jar.getFileName() + ": texts " + numbers + "\n");
      if (!numbers.isEmpty()) {
        uncovered.remove(jar);
      }
    }
  }

  private static List<String> words(List<String> lines, String field) {
    return lines.stream()
        .filter(line -> line.startsWith(field))
        .flatMap(line -> Stream.of(line.split(" ")).skip(1))
        .toList();
  }

  private Set<Integer> numbersOfTextsIn(Path jar) throws IOException {
    Set<Integer> numbers = new TreeSet<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          numbers.add(numberOf(new String(zip.getInputStream(entry).readAllBytes(), UTF_8)));
        }
      }
    }
    return numbers;
  }

  /** Equal texts share a number. */
  private int numberOf(String content) {
    String text = content.replace("\r\n", "\n").replaceFirst("^\n+", "").stripTrailing();
    if (!texts.contains(text)) {
      texts.add(text);
    }
    return texts.indexOf(text) + 1;
  }

  private void addTexts() {
    for (int i = 0; i < texts.size(); i++) {
      page.append("\n" + "=".repeat(70) + " text " + (i + 1) + "\n\n" + texts.get(i) + "\n");
    }
  }
}
