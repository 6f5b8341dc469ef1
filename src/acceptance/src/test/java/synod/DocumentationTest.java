package synod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;

/** The manual names classes, files and tests. They have to exist. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentationTest {
  private static final Pattern CODE = Pattern.compile("`([^`\n]+)`");

  /** {@code paxos.proposer.Leader.nextBatch}: perhaps a package, a class, perhaps members. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?<package>(?:[a-z]+\\.)*)(?<class>[A-Z][a-z]\\w*)(?<members>(?:[.#][A-Za-z]\\w*)*)");

  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:class|record|enum|interface)\\s+([A-Z]\\w*)");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]*)(?:#([^)]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern RUN = Pattern.compile("mvn [^`\n]*?-Dit\\.test=(\\w+)[^`\n]*");

  private static final Pattern NAMED_PAGE =
      Pattern.compile(
          "\\b(?:docs/|(?=(?:use|operate|reference|internals)/))"
              + "(?<page>[\\w/-]+\\.md)(?:#(?<heading>[\\w-]+))?");

  /** The files of earlier releases, and the libraries that tests install. */
  private static final Pattern NOT_OURS = Pattern.compile("/(released|node_modules)/");

  /** What other programs call their own. */
  private static final Set<String> FOREIGN =
      Set.of(
          "BehaviorTestKit",
          "Example",
          "ForkJoinPool",
          "Future",
          "LeaseProvider",
          "LockRegistryLeaderInitiator",
          "ReadWriteLock",
          "RedisLockProvider",
          "RedisLockRegistry",
          "RedisTagAwareAdapter",
          "System",
          "TimeoutException");

  private final Map<String, List<Path>> classes = new TreeMap<>();
  private final StringBuilder specification = new StringBuilder();

  DocumentationTest() {
    for (Path file : below("src")) {
      if (file.toString().endsWith(".java")) {
        Matcher declared = DECLARATION.matcher(text(file));
        while (declared.find()) {
          classes.computeIfAbsent(declared.group(1), name -> new ArrayList<>()).add(file);
        }
      } else if (file.toString().endsWith(".tla")) {
        specification.append(file.getFileName()).append('\n').append(text(file));
      }
    }
  }

  private static List<Path> below(String directory) {
    try (Stream<Path> files = Files.walk(Path.of(directory))) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !file.toString().contains("/target/"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> pages() {
    List<Path> pages = new ArrayList<>(below("docs"));
    pages.add(Path.of("README.md"));
    pages.add(Path.of("src", "README.md"));
    pages.removeIf(page -> !page.toString().endsWith(".md"));
    return pages;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void namesOnlyWhatTheCodeHas() {
    Set<String> unknown = new TreeSet<>();
    for (Path page : pages()) {
      Matcher code = CODE.matcher(text(page));
      while (code.find()) {
        Matcher name = NAME.matcher(code.group(1));
        if (name.matches() && !exists(name)) {
          unknown.add(page + ": " + name.group());
        }
      }
    }
    assertEquals(Set.of(), unknown);
  }

  private boolean exists(Matcher name) {
    String type = name.group("class");
    if (FOREIGN.contains(type)) {
      return true;
    }
    String directory = name.group("package").replace('.', '/');
    return classes.getOrDefault(type, List.of()).stream()
            .filter(file -> file.toString().replace('\\', '/').contains("/" + directory))
            .anyMatch(file -> hasAll(file, name.group("members")))
        || isWord(type, specification);
  }

  private static boolean hasAll(Path file, String members) {
    return Stream.of(members.split("[.#]"))
        .filter(member -> !member.isEmpty())
        .allMatch(member -> isWord(member, text(file)));
  }

  private static boolean isWord(String word, CharSequence text) {
    return Pattern.compile("\\b" + word + "\\b").matcher(text).find();
  }

  @Test
  void linksLeadToFilesAndHeadings() {
    List<Path> pages = pages();
    pages.add(Path.of("src", "benchmarks", "README.md"));
    pages.add(Path.of("src", "libraries", "scaling.md"));
    assertEquals(Set.of(), brokenLinks(pages));
  }

  /** Messages, comments, scripts and the chart send their readers to the manual. */
  @Test
  void sourcesNameOnlyPagesAndHeadingsThatExist() {
    List<Path> files = new ArrayList<>(List.of(Path.of("pom.xml"), Path.of("run-cluster.sh")));
    Stream.of(".ci", "conf", "docs", "src").map(DocumentationTest::below).forEach(files::addAll);
    files.removeIf(file -> NOT_OURS.matcher(file.toString().replace('\\', '/')).find());
    Set<String> missing = new TreeSet<>();
    for (Path file : files) {
      Matcher named = NAMED_PAGE.matcher(new String(bytes(file), ISO_8859_1));
      while (named.find()) {
        Path page = Path.of("docs", named.group("page"));
        if (!Files.exists(page) || !hasHeading(page, named.group("heading"))) {
          missing.add(file + ": " + named.group());
        }
      }
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  @Tag("full")
  void theManualOfAReleaseNeedsNoSources(@TempDir Path release)
      throws IOException, InterruptedException {
    assertEquals(new Shell(0, ""), Shell.run("sh src/dist/manual.sh '" + release + "'"));

    List<Path> copies =
        pages().stream().filter(page -> !page.startsWith("src")).map(release::resolve).toList();
    assertEquals(Set.of(), brokenLinks(copies));
    assertEquals(
        text(Path.of("docs/README.md"))
            .replace(
                "[The modules](../src/README.md)", "The modules (`src/README.md` in the sources)"),
        text(release.resolve("docs/README.md")));
  }

  private static Set<String> brokenLinks(List<Path> pages) {
    Set<String> broken = new TreeSet<>();
    for (Path page : pages) {
      Matcher link = LINK.matcher(text(page));
      while (link.find()) {
        Path to = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
        boolean isHere = !link.group(1).contains(":");
        if (isHere && !(Files.exists(to) && hasHeading(to, link.group(2)))) {
          broken.add(page + ": " + link.group());
        }
      }
    }
    return broken;
  }

  @Test
  void theListOfPagesHasEveryPage() {
    Path list = Path.of("docs", "README.md");
    Set<Path> unlisted = new TreeSet<>(pages());
    unlisted.remove(list);
    Matcher link = LINK.matcher(text(list));
    while (link.find()) {
      unlisted.remove(list.resolveSibling(link.group(1)).normalize());
    }
    assertEquals(Set.of(), unlisted);
  }

  /** A heading is named by its words: {@code ## On five hosts} by {@code on-five-hosts}. */
  private static boolean hasHeading(Path page, @Nullable String name) {
    return name == null
        || HEADING
            .matcher(text(page))
            .results()
            .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
            .map(heading -> heading.replaceAll("[^\\w\\- ]", "").strip().replace(' ', '-'))
            .anyMatch(name::equals);
  }

  /**
   * Maven runs no test, and says so only in passing, if a tagged one is named without its profile.
   */
  @Test
  void commandsRunTheTestsThatTheyName() {
    Set<String> idle = new TreeSet<>();
    for (Path page : pages()) {
      Matcher run = RUN.matcher(text(page).replaceAll("\\\\\n\\s*", ""));
      while (run.find()) {
        String test = text(classes.getOrDefault(run.group(1), List.of(page)).get(0));
        boolean needsProfile = test.contains("@Tag(\"full\")") || test.contains("@Tag(\"soak\")");
        if (needsProfile && !run.group().matches(".*-P(full|soak).*")) {
          idle.add(page + ": " + run.group());
        }
      }
    }
    assertEquals(Set.of(), idle);
  }
}
