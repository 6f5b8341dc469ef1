package synod.tools.sim.bugs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.fixtures.Sources;

/**
 * A bug that the tests must catch, as a patch of the sources. A file below {@code
 * src/simulator/src/test/resources/bugs} describes it:
 *
 * <pre>
 * An acceptor answers before it has synced.
 *
 * caught-by: I4 or I5
 * scenario: duels
 *
 * patch: paxos/Outbox.java
 * &lt;&lt;&lt;&lt;
 *   text that the file has exactly once
 * ====
 *   the text with the bug
 * &gt;&gt;&gt;&gt;
 * </pre>
 *
 * @param caughtBy invariants, one of which has to fail; {@code assertion} is one of a test
 * @param check the line after them: see {@link Check.Kind}
 */
record Bug(String name, String title, Set<String> caughtBy, Check check, List<Change> changes) {
  private static final Path DIRECTORY = Path.of("src/simulator/src/test/resources/bugs");

  /**
   * A replacement of text in a source file.
   *
   * @param file below the package {@code synod}, in any module
   */
  record Change(String file, String before, String after) {
    String applyTo(String source) {
      int at = source.indexOf(before);
      if (at < 0 || source.indexOf(before, at + 1) >= 0) {
        throw new IllegalStateException(
            file + (at < 0 ? " has no such text" : " has this text twice") + ":\n" + before);
      }
      return source.substring(0, at) + after + source.substring(at + before.length());
    }
  }

  /** All bugs, in the order of their names. */
  static List<Bug> all() {
    try (Stream<Path> files = Files.walk(DIRECTORY)) {
      return files.filter(Files::isRegularFile).sorted().map(Bug::read).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Bug read(Path file) {
    String name = DIRECTORY.relativize(file).toString().replace(".txt", "");
    return parse(name, textOf(file).lines().toList());
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Bug parse(String name, List<String> lines) {
    List<String> title = lines.stream().takeWhile(line -> !line.isEmpty()).toList();
    Iterator<String> rest = lines.subList(title.size(), lines.size()).iterator();
    Set<String> caughtBy = Set.of();
    Check check = Check.ORDINARY;
    List<Change> changes = new ArrayList<>();
    while (rest.hasNext()) {
      String line = rest.next();
      if (line.startsWith("caught-by: ")) {
        caughtBy = new TreeSet<>(List.of(value(line).split(" or |, ")));
      } else if (line.startsWith("patch: ")) {
        changes.add(change(value(line), rest));
      } else if (!line.isEmpty()) {
        check =
            Check.parse(line).orElseThrow(() -> new IllegalArgumentException(name + ": " + line));
      }
    }
    return new Bug(name, String.join(" ", title), caughtBy, check, changes);
  }

  private static String value(String line) {
    return line.substring(line.indexOf(':') + 2);
  }

  private static Change change(String file, Iterator<String> lines) {
    String open = lines.next();
    if (!open.equals("<<<<")) {
      throw new IllegalArgumentException(file + ": <<<< is missing: " + open);
    }
    return new Change(file, textUpTo("====", lines), textUpTo(">>>>", lines));
  }

  private static String textUpTo(String end, Iterator<String> lines) {
    StringBuilder text = new StringBuilder();
    for (String line = lines.next(); !line.equals(end); line = lines.next()) {
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /**
   * The text of each changed file, by its name.
   *
   * @throws IllegalStateException if a patch does not fit the sources
   */
  Map<String, String> patchedSources() {
    Map<String, String> texts = new TreeMap<>();
    for (Change change : changes) {
      String text = texts.computeIfAbsent(change.file(), file -> textOf(Sources.find(file)));
      texts.put(change.file(), change.applyTo(text));
    }
    return texts;
  }

  @Override
  public String toString() {
    return name;
  }
}
