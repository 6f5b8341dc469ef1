package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a configuration comes from. All commands read the file here, so that a file that one of
 * them accepts is valid for all.
 *
 * @param text the configuration, if it comes from no file
 */
record ConfigSource(Path file, String text) {
  /** HOCON ends a comment only at LF, so it would skip what follows a CR. */
  private static final Pattern LONE_CR = Pattern.compile("\\r\\h*\\S");

  /** An include may leave out the extension of its file. */
  private static final List<String> EXTENSIONS = List.of("", ".conf", ".json");

  /**
   * Reads a file in UTF-8. A comment may be in another encoding.
   *
   * @throws BadSettings if there is no such file
   * @throws ConfigException for {@link #refusal}
   */
  static Config parse(Path file) throws BadSettings {
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      boolean isMissing = Files.notExists(file);
      throw new BadSettings(
          List.of(file + (isMissing ? " does not exist" : " is no file that this user may read")));
    }
    check(file);
    return ConfigFactory.parseFile(
        file.toFile(),
        ConfigParseOptions.defaults().setAllowMissing(false).setIncluder(new Includes(null)));
  }

  /** Says where the parser has failed, and why. Its own message may quote a password. */
  BadSettings refusal(ConfigException failure) {
    ConfigOrigin origin = failure.origin();
    String problem;
    if (failure instanceof NoText) {
      problem = String.valueOf(failure.getMessage());
    } else if (origin == null) {
      problem = file + " is not valid HOCON";
    } else if (failure instanceof ConfigException.IO) {
      problem = place(origin) + ": cannot read " + Redaction.value(origin.description());
    } else {
      SyntaxError error = SyntaxError.of(failure, lines(origin));
      problem = place(origin.withLineNumber(error.line())) + ": " + error.cause();
    }
    return new BadSettings(List.of(problem));
  }

  private String place(ConfigOrigin origin) {
    return new BadSettings.Problems(file).place(origin);
  }

  /** HOCON would read other settings than the file seems to have, or none. */
  private static final class NoText extends ConfigException {
    private static final long serialVersionUID = 1;

    private NoText(String message) {
      super(message);
    }
  }

  private static void check(Path file) {
    String content = read(file);
    if (content.indexOf('\0') >= 0) {
      throw new NoText(file + " is in UTF-16, or is no text: save it in UTF-8");
    }
    if (LONE_CR.matcher(content).find()) {
      throw new NoText(file + " ends its lines with CR alone: save it with LF, or with CR LF");
    }
  }

  /** Checks each included file, and leaves the rest to the parser's own includer. */
  private record Includes(@Nullable ConfigIncluder standard)
      implements ConfigIncluder, ConfigIncluderFile {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return new Includes(fallback);
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      for (String extension : EXTENSIONS) {
        Optional.ofNullable(context.relativeTo(name + extension))
            .map(included -> included.origin().filename())
            .ifPresent(included -> check(Path.of(included)));
      }
      return Objects.requireNonNull(standard).include(context, name);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      EXTENSIONS.forEach(extension -> check(Path.of(file + extension)));
      return ((ConfigIncluderFile) Objects.requireNonNull(standard)).includeFile(context, file);
    }
  }

  /** The line on which a value begins; empty if the value comes from the environment. */
  String line(ConfigOrigin origin) {
    List<String> lines = lines(origin);
    int number = origin.lineNumber();
    return number > 0 && number <= lines.size() ? lines.get(number - 1) : "";
  }

  private List<String> lines(ConfigOrigin origin) {
    String content = origin.filename() == null ? text : read(Path.of(origin.filename()));
    return List.of(content.split("\\r*\\n", -1));
  }

  /**
   * Empty for a pipe, which can be read only once, and after an error, which the parser reports.
   */
  private static String read(Path file) {
    try {
      return Files.isRegularFile(file)
          ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
          : "";
    } catch (IOException e) {
      return "";
    }
  }
}
