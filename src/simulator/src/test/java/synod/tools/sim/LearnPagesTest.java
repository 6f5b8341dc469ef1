package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.tools.svg.Colours;

/**
 * The pictures, labels and outputs on the pages for learners are what the commands beside them
 * print. {@code -Dpictures.write=true} draws the pictures again. Every picture can be read at the
 * width of a page.
 */
class LearnPagesTest {
  private static final Path PICTURES = Path.of("docs", "pictures");
  private static final Path HOW_IT_WORKS = Path.of("docs", "how-it-works.md");
  private static final Path EXERCISES = Path.of("docs", "internals", "learn.md");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^    ./run-cluster.sh (simulate|compare) (.*--svg docs/pictures/.*)$");
  private static final Pattern PICTURE =
      Pattern.compile("\\]\\((?:\\.\\./)?pictures/(sim-[a-z-]+\\.svg)\\)");
  private static final Pattern LABEL = Pattern.compile("`([^`]* (?:s\\d+|x=)[^`]*)`");
  private static final Pattern PRINTED =
      Pattern.compile("(?m)(?:^    (?!\\./run-cluster).*\n|^\n)+");

  private static final double PAGE_WIDTH = 830;
  private static final double SMALLEST = 10;

  private static String read(Path file) throws IOException {
    return Files.readString(file);
  }

  private static List<MatchResult> all(Pattern pattern, String text) {
    return pattern.matcher(text).results().toList();
  }

  // ---------------------------------------------------------------- what the commands print

  /** The exercises quote the output of a command on the first page, so both are read as one. */
  private static String pages() throws IOException {
    return read(HOW_IT_WORKS) + read(EXERCISES);
  }

  @Test
  @Tag("slow")
  @Tag("tools")
  void showWhatTheirCommandsPrint(@TempDir Path drawn) throws IOException {
    String pages = pages();
    String printed =
        all(COMMAND, pages).stream()
            .map(command ->
                run(command.group(1), command.group(2).replace("docs/pictures", drawn.toString())))
            .collect(Collectors.joining());

    for (Path picture : files(drawn)) {
      Path kept = PICTURES.resolve(picture.getFileName());
      if (Boolean.getBoolean("pictures.write")) {
        Files.copy(picture, kept, StandardCopyOption.REPLACE_EXISTING);
      }
      assertTrue(
          read(kept).equals(read(picture)),
          () -> kept + " is out of date: draw it again with -Dpictures.write=true");
    }
    for (MatchResult block : all(PRINTED, pages)) {
      String text = block.group().replaceAll("(?m)^    ", "").strip();
      boolean output = text.startsWith("I1: ") || text.contains("answered before the crash");
      assertTrue(!output || printed.contains(text), () -> "is not printed: " + text);
    }
  }

  private static String run(String command, String options) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    List<String> args = List.of(options.split(" ", -1));
    int code = Main.run(command, args, out, out);
    assertTrue(code < 2, () -> bytes.toString(UTF_8));
    return bytes.toString(UTF_8);
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  @Test
  void quotesLabelsOfThePictureInTheSameSection() throws IOException {
    int quoted = 0;
    for (String section : pages().split("\n## ", -1)) {
      StringBuilder pictures = new StringBuilder();
      for (MatchResult picture : all(PICTURE, section)) {
        pictures.append(read(PICTURES.resolve(picture.group(1))));
      }
      for (MatchResult label : all(LABEL, pictures.isEmpty() ? "" : section)) {
        quoted++;
        String text = label.group(1).replace('\n', ' ');
        assertTrue(pictures.indexOf(">" + text + "<") >= 0, () -> "no label: " + text);
      }
    }
    assertTrue(quoted > 5, "quotes " + quoted);
  }

  // ---------------------------------------------------------------- pictures that one can read

  static List<Path> pictures() throws IOException {
    return files(PICTURES).stream().filter(file -> file.toString().endsWith(".svg")).toList();
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void noTextIsTooSmall(Path picture) throws IOException {
    String svg = read(picture);
    double width = numbers("<svg [^>]* width=\"(\\d+)\"", svg).get(0);
    double scale = Math.min(1, PAGE_WIDTH / width);

    for (double size : numbers("font(?:-size)?: ([0-9.]+)px", svg)) {
      assertTrue(size * scale >= SMALLEST, () -> size + " px, in a picture of " + width);
    }
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void theTitleIsNoFileName(Path picture) throws IOException {
    String title = all(Pattern.compile("<title>(.*)</title>"), read(picture)).get(0).group(1);

    assertTrue(title.matches("[A-Z]\\S*( \\S+){3,}") && !title.contains(".txt"), title);
  }

  private static List<Double> numbers(String pattern, String text) {
    return all(Pattern.compile(pattern), text).stream()
        .map(found -> Double.valueOf(found.group(1)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void textCanBeReadInALightAndInADarkBrowser(Path picture) throws IOException {
    String svg = read(picture);
    String sheet = svg.substring(svg.indexOf("<style>"), svg.indexOf("</style>"));
    int dark = sheet.indexOf("@media (prefers-color-scheme: dark)");
    assertTrue(dark > 0, "stays white in the dark");

    assertReadable(sheet.substring(0, dark));
    assertReadable(sheet.substring(dark));
  }

  private static void assertReadable(String sheet) {
    List<String> grounds = fills("(?:rect)?\\.(?:paper|lane|leads)", sheet);
    List<String> texts = new ArrayList<>(fills("text(?:\\.[a-z0-9-]+)?", sheet));
    texts.addAll(fills("\\.t-[a-z-]+", sheet));
    assertTrue(!grounds.isEmpty() && !texts.isEmpty(), sheet);
    for (String ground : grounds) {
      for (String text : texts) {
        double contrast = Colours.contrast(text, ground);
        assertTrue(contrast >= Colours.READABLE, () -> text + " on " + ground + ": " + contrast);
      }
    }
  }

  /** The colours with which the sheet fills what the selector selects. */
  private static List<String> fills(String selector, String sheet) {
    Pattern rule =
        Pattern.compile("(?<![a-z.-])" + selector + "(?:, [^{]*)? \\{[^}]*fill: (#[0-9a-f]+)");
    return all(rule, sheet).stream()
        .map(found -> found.group(1))
        .map(colour -> colour.length() == 4 ? colour.replaceAll("([0-9a-f])", "$1$1") : colour)
        .toList();
  }
}
