package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import synod.base.UserText;

/**
 * Reads the keys of one configuration object. Each key has a default and a range. An invalid value
 * becomes a problem, and the default replaces it. The reader remembers all keys that were read,
 * with the values in effect.
 */
final class ConfigKeys {
  private final String prefix;
  private final Config config;
  private final BadSettings.Problems problems;
  private final FreeText freeText;
  private final Map<String, String> effective = new LinkedHashMap<>();

  ConfigKeys(String prefix, Config config, FreeText freeText) {
    this.prefix = prefix;
    this.config = config;
    this.problems = freeText.problems();
    this.freeText = freeText;
  }

  /** A value as the file has it, without passwords. */
  static String shown(ConfigValue value) {
    return "= "
        + Redaction.value(
            value.valueType() == ConfigValueType.NUMBER
                ? Quantities.written(value).orElseThrow()
                : value.render(ConfigRenderOptions.concise()));
  }

  Map<String, String> effective() {
    return Collections.unmodifiableMap(effective);
  }

  /** Adds the values of an inner object to those in effect. */
  void include(ConfigKeys inner) {
    effective.putAll(inner.effective);
  }

  void show(String key, String value) {
    effective.put(prefix + key, value);
  }

  String text(String key, String byDefault, String pattern, String allowed) {
    return read(
        key, byDefault, value -> Quantities.word(value).filter(s -> s.matches(pattern)), allowed);
  }

  String neededText(String key, String pattern, String allowed) {
    return isGiven(key, allowed) ? text(key, "", pattern, allowed) : "";
  }

  /** Reports a value that has the right form, but is invalid for another reason. */
  void refuse(String key, ConfigValue found, String allowed) {
    problems.add(found, prefix + key, shown(found), allowed);
  }

  /** A directory; empty if the key is missing. */
  Optional<Path> directory(String key) {
    Path none = Path.of("");
    Optional<Path> directory =
        Optional.of(
                read(
                    key,
                    none,
                    value -> path(String.valueOf(value.unwrapped())),
                    "a directory; a backslash is written \\\\"))
            .filter(given -> !given.equals(none));
    directory.ifPresent(given -> freeText.check(prefix + key, config.getValue(key)));
    return directory;
  }

  /** A control character is a mistake: "C:\temp" has a tab. */
  private static Optional<Path> path(String written) {
    String text = UserText.withoutLineEnd(written);
    try {
      boolean isPlain = !text.isBlank() && text.chars().noneMatch(Character::isISOControl);
      return isPlain ? Optional.of(Path.of(text)) : Optional.empty();
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** A password; empty if the key is missing. Neither its problems nor its effect show it. */
  Optional<Settings.Secret> secret(String key) {
    Optional<Settings.Secret> secret = Optional.empty();
    if (config.hasPath(key)) {
      ConfigValue found = config.getValue(key);
      secret = text(found).map(Settings.Secret::new);
      if (secret.isEmpty()) {
        problems.add(found, prefix + key, "is no password", "any text, in quotes");
      } else {
        freeText.check(prefix + key, found);
      }
    }
    show(key, secret.map(Settings.Secret::toString).orElse("(none)"));
    return secret;
  }

  /** Where a key that was read has the value {@code null}; empty if it has another, or none. */
  Optional<ConfigValue> nullAt(String key) {
    ConfigValue value = config.root();
    for (String name : ConfigUtil.splitPath(prefix + key)) {
      value = value instanceof ConfigObject object ? object.get(name) : null;
    }
    return Optional.ofNullable(value).filter(found -> found.valueType() == ConfigValueType.NULL);
  }

  /** A text as it is. A number is none: 007 would have lost its zeros. */
  private static Optional<String> text(ConfigValue value) {
    return value.unwrapped() instanceof String text
        ? Optional.of(UserText.withoutLineEnd(text)).filter(s -> !s.isEmpty())
        : Optional.empty();
  }

  int count(String key, int byDefault, int least, int most) {
    String allowed = "a whole number from " + least + " to " + most;
    return read(
        key, byDefault, v -> Quantities.whole(v).filter(n -> n >= least && n <= most), allowed);
  }

  int needed(String key, int least, int most) {
    return isGiven(key, "a whole number from " + least + " to " + most)
        ? count(key, least, least, most)
        : least;
  }

  boolean flag(String key, boolean byDefault) {
    return read(key, byDefault, Quantities::flag, "true or false");
  }

  Duration duration(String key, String byDefault, String least, String most) {
    Duration low = Quantities.duration(least);
    Duration high = Quantities.duration(most);
    Function<ConfigValue, Optional<Duration>> parse =
        value ->
            Quantities.duration(value).filter(d -> d.compareTo(low) >= 0 && d.compareTo(high) <= 0);
    return read(key, Quantities.duration(byDefault), parse, "a time from " + least + " to " + most);
  }

  long size(String key, String byDefault, String least, String most) {
    long low = Quantities.size(least);
    long high = Quantities.size(most);
    Function<ConfigValue, Optional<Long>> parse =
        value -> Quantities.size(value).filter(n -> n >= low && n <= high);
    long size =
        read(key, Quantities.size(byDefault), parse, "a size from " + least + " to " + most);
    show(key, Quantities.show(size));
    return size;
  }

  /** A size, or by default {@code none}. */
  OptionalLong sizeOrNone(String key, String least) {
    long low = Quantities.size(least);
    Function<ConfigValue, Optional<OptionalLong>> parse =
        value ->
            Quantities.word(value).filter("none"::equalsIgnoreCase).isPresent()
                ? Optional.of(OptionalLong.empty())
                : Quantities.size(value).filter(n -> n >= low).map(OptionalLong::of);
    OptionalLong size = read(key, OptionalLong.empty(), parse, "none, or a size from " + least);
    show(key, size.isPresent() ? Quantities.show(size.getAsLong()) : "none");
    return size;
  }

  /** Reports all keys that were not read. {@code others} are read elsewhere. */
  void refuseUnknown(List<String> others) {
    for (Map.Entry<String, ConfigValue> entry : config.entrySet()) {
      String key = String.join(".", ConfigUtil.splitPath(entry.getKey()));
      boolean known = effective.containsKey(prefix + key) || others.contains(key);
      if (!known && !problems.hasAbove(prefix + key)) {
        String line = freeText.source().line(entry.getValue().origin());
        problems.add(
            entry.getValue(),
            prefix + Redaction.key(key, line),
            "is no key",
            "one of " + alternatives(key));
      }
    }
  }

  /** The valid keys of the group of an unknown one, or else those of its name, or else all. */
  private String alternatives(String key) {
    String group = key.substring(0, key.indexOf('.') + 1);
    String name = "." + key.substring(group.length());
    List<String> all =
        effective.keySet().stream()
            .filter(known -> known.startsWith(prefix) && known.indexOf('[') <= prefix.indexOf('['))
            .toList();
    List<String> near = all.stream().filter(known -> known.startsWith(prefix + group)).toList();
    if (near.isEmpty() || group.isEmpty()) {
      near = all.stream().filter(known -> known.endsWith(name)).toList();
    }
    return String.join(", ", near.isEmpty() ? all : near);
  }

  <T> T read(String key, T byDefault, Function<ConfigValue, Optional<T>> parse, String allowed) {
    T result = byDefault;
    if (config.hasPathOrNull(key)) {
      ConfigValue found = config.getIsNull(key) ? null : config.getValue(key);
      Optional<T> parsed = found == null ? Optional.empty() : parse.apply(found);
      if (parsed.isEmpty()) {
        problems.add(
            found == null ? config.origin() : found.origin(),
            prefix + key,
            found == null ? "= null" : shown(found) + ambiguity(found, parse),
            allowed);
      }
      result = parsed.orElse(byDefault);
    }
    show(key, result instanceof Duration d ? Quantities.show(d) : String.valueOf(result));
    return result;
  }

  /** Names both meanings of a refused value, if the key would take one of them. */
  private static <T> String ambiguity(ConfigValue value, Function<ConfigValue, Optional<T>> parse) {
    List<String> meanings = Quantities.meanings(value);
    return meanings.stream()
            .map(ConfigValueFactory::fromAnyRef)
            .map(parse)
            .anyMatch(Optional::isPresent)
        ? " is ambiguous: write " + String.join(" or ", meanings)
        : "";
  }

  private boolean isGiven(String key, String allowed) {
    boolean isGiven = config.hasPathOrNull(key);
    if (!isGiven) {
      problems.add(config.root(), prefix + key, "is missing", allowed);
      show(key, "");
    }
    return isGiven;
  }
}
