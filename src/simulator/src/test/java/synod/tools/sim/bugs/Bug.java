package synod.tools.sim.bugs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bug that the simulator must catch, as a patch of the sources. A file below {@code
 * src/simulator/src/test/resources/bugs} describes it:
 *
 * <pre>
 * An acceptor answers before it has synced.
 *
 * caught-by: I4
 * seed: 37
 * run: synod.client.LocksRun
 *
 * patch: paxos/Outbox.java
 * &lt;&lt;&lt;&lt;
 *   text that the file has exactly once
 * ====
 *   the text with the bug
 * &gt;&gt;&gt;&gt;
 * </pre>
 *
 * @param caughtBy invariants, one of which has to fail
 * @param alsoBreaks invariants that may fail before, in other seeds
 * @param seed a seed that catches the bug
 * @param run the class that runs a seed: a public {@code LongFunction<List<String>>} like {@link
 *     PatchedLoader.SeedRun}, which runs the replicas and is the default; or the file of a {@link
 *     ScriptedRun}; or the method of a {@link TestRun}
 */
record Bug(
    String name,
    String title,
    Set<String> caughtBy,
    Set<String> alsoBreaks,
    long seed,
    String run,
    List<Change> changes) {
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
    try {
      String name = DIRECTORY.relativize(file).toString().replace(".txt", "");
      return parse(name, Files.readAllLines(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Bug parse(String name, List<String> lines) {
    List<String> title = lines.stream().takeWhile(line -> !line.isEmpty()).toList();
    Iterator<String> rest = lines.subList(title.size(), lines.size()).iterator();
    Set<String> caughtBy = Set.of();
    Set<String> alsoBreaks = Set.of();
    long seed = 0;
    String run = PatchedLoader.SeedRun.class.getName();
    List<Change> changes = new ArrayList<>();
    while (rest.hasNext()) {
      String line = rest.next();
      if (line.startsWith("caught-by: ")) {
        caughtBy = names(value(line));
      } else if (line.startsWith("also-breaks: ")) {
        alsoBreaks = names(value(line));
      } else if (line.startsWith("seed: ")) {
        seed = Long.parseLong(value(line));
      } else if (line.startsWith("run: ")) {
        run = value(line);
      } else if (line.startsWith("patch: ")) {
        changes.add(change(value(line), rest));
      } else if (!line.isEmpty()) {
        throw new IllegalArgumentException(name + ": " + line);
      }
    }
    return new Bug(name, String.join(" ", title), caughtBy, alsoBreaks, seed, run, changes);
  }

  private static String value(String line) {
    return line.substring(line.indexOf(':') + 2);
  }

  private static Set<String> names(String words) {
    return new TreeSet<>(List.of(words.split(" or |, ")));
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

  /** Writes the seed into its file. */
  void saveSeed(long found) {
    Path file = DIRECTORY.resolve(name + ".txt");
    try {
      String text =
          Files.readAllLines(file).stream()
              .map(line -> line.startsWith("seed: ") ? "seed: " + found : line)
              .collect(Collectors.joining("\n", "", "\n"));
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return title;
  }
}
