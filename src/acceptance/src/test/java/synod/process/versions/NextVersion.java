package synod.process.versions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import synod.base.Level;
import synod.fixtures.Sources;

/**
 * The next version of Synod, as far as a test can know it: the same, but that it speaks one more
 * level of the log.
 */
final class NextVersion {
  private static final String LEVEL = "Level.java";

  private NextVersion() {}

  /** Compiles the classes that differ into this directory. */
  static Path compile(Path directory) {
    try {
      List<String> changed = new ArrayList<>();
      for (Path file : Sources.all()) {
        if (file.endsWith(LEVEL)) {
          changed.add(patched(file, directory).toString());
        } else if (Files.readString(file).matches("(?s).*Level\\.(NEWEST|OLDEST_SPOKEN).*")) {
          // The compiler has put the old values there.
          changed.add(file.toString());
        }
      }
      Path classes = Files.createDirectories(directory.resolve("classes"));
      List<String> options =
          new ArrayList<>(
              List.of("-proc:none", "-nowarn", "-parameters", "-d", classes.toString()));
      options.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
      options.addAll(changed);
      JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
      if (compiler.run(null, null, null, options.toArray(String[]::new)) != 0) {
        throw new AssertionError("the next version does not compile");
      }
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path patched(Path level, Path directory) throws IOException {
    String next = withValue(Files.readString(level), "NEWEST", Level.NEWEST + 1);
    return Files.writeString(
        directory.resolve(LEVEL), withValue(next, "OLDEST_SPOKEN", Level.NEWEST));
  }

  private static String withValue(String text, String constant, int value) {
    Matcher declaration = Pattern.compile("int " + constant + " = \\w+;").matcher(text);
    if (!declaration.find()) {
      throw new AssertionError("no such constant: " + constant);
    }
    return declaration.replaceFirst("int " + constant + " = " + value + ";");
  }
}
