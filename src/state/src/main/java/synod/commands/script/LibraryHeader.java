package synod.commands.script;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.StringTokenizer;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.CompiledLibraries;

/** The first line of a library: {@code #!lua name=NAME}. */
final class LibraryHeader {
  static final String RULE_OF_NAMES =
      "can only contain letters, numbers, or underscores(_) and must be at least one character"
          + " long";

  private static final String NAME = "name=";

  private LibraryHeader() {}

  /** Whether a library or a function may have this name. */
  static boolean isName(Bytes name) {
    for (byte each : name.array()) {
      byte lower = Arguments.lowerCase(each);
      if (!(lower >= 'a' && lower <= 'z') && !(lower >= '0' && lower <= '9') && lower != '_') {
        return false;
      }
    }
    return name.size() > 0;
  }

  /** Returns the name of a library. Throws a {@link CommandError} if the line is wrong. */
  static Bytes nameIn(Bytes text) {
    if (!text.startsWith(Bytes.utf8("#!"))) {
      throw CommandError.of("Missing library metadata");
    }
    int end = CompiledLibraries.endOfFirstLine(text);
    if (end == text.size()) {
      throw CommandError.of("Invalid library metadata");
    }
    String line = new String(text.array(), 0, end, StandardCharsets.UTF_8);
    StringTokenizer parts = new StringTokenizer(line);
    String engine = parts.nextToken().substring(2);
    Bytes name = Bytes.utf8(name(parts));
    if (!isName(name)) {
      throw CommandError.of("Library names " + RULE_OF_NAMES);
    }
    if (!engine.toLowerCase(Locale.ROOT).equals("lua")) {
      throw CommandError.of("Engine '" + Arguments.quoted(Bytes.utf8(engine)) + "' not found");
    }
    return name;
  }

  private static String name(StringTokenizer options) {
    Optional<String> name = Optional.empty();
    while (options.hasMoreTokens()) {
      String option = options.nextToken();
      if (!option.toLowerCase(Locale.ROOT).startsWith(NAME)) {
        throw CommandError.of(
            "Invalid metadata value given: " + Arguments.quoted(Bytes.utf8(option)));
      }
      if (name.isPresent()) {
        throw CommandError.of("Invalid metadata value, name argument was given multiple times");
      }
      name = Optional.of(unquoted(option.substring(NAME.length())));
    }
    return name.orElseThrow(() -> CommandError.of("Library name was not given"));
  }

  private static String unquoted(String value) {
    int last = value.length() - 1;
    boolean isQuoted =
        last > 0 && "\"'".indexOf(value.charAt(0)) >= 0 && value.charAt(last) == value.charAt(0);
    return isQuoted ? value.substring(1, last) : value;
  }
}
