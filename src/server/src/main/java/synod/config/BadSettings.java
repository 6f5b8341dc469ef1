package synod.config;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import synod.base.UserText;

/** The configuration is invalid. The message names each problem on a line of its own. */
public final class BadSettings extends Exception {
  private static final long serialVersionUID = 1;

  public BadSettings(List<String> problems) {
    super(problems.stream().map(UserText::inLine).collect(Collectors.joining("\n")));
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** Collects the problems of one configuration file. */
  static final class Problems {
    private final Path file;
    private final List<String> found = new ArrayList<>();
    private final Set<String> keys = new LinkedHashSet<>();
    private final List<String> warnings = new ArrayList<>();

    Problems(Path file) {
      this.file = file;
    }

    void add(ConfigValue where, String key, String problem, String allowed) {
      add(where.origin(), key, problem, allowed);
    }

    /** {@code problem} is the value, or a text such as "is missing". */
    void add(ConfigOrigin where, String key, String problem, String allowed) {
      keys.add(key);
      String place = place(where);
      found.add(
          (place.isEmpty() ? "" : place + ": ") + key + " " + problem + "; allowed: " + allowed);
    }

    /** A problem outside the file. */
    void add(String problem) {
      found.add(problem);
    }

    /** The setting is valid, but probably not what was meant. */
    void warn(ConfigValue where, String key, String text) {
      warnings.add(UserText.inLine(place(where.origin()) + ": " + key + " " + text));
    }

    /** The same outside the file. */
    void warn(String text) {
      warnings.add(text);
    }

    List<String> warnings() {
      return List.copyOf(warnings);
    }

    /** The file and the line. The file may be an included one. */
    String place(ConfigOrigin where) {
      return where.lineNumber() > 0
          ? Objects.requireNonNullElse(where.filename(), file.toString()) + ":" + where.lineNumber()
          : file.toString();
    }

    boolean has(String key) {
      return keys.contains(key);
    }

    /** Whether there is a problem with an object that contains the key. */
    boolean hasAbove(String key) {
      return keys.stream().anyMatch(above -> key.startsWith(above + "."));
    }

    void throwIfAny() throws BadSettings {
      if (!found.isEmpty()) {
        throw new BadSettings(found);
      }
    }
  }
}
