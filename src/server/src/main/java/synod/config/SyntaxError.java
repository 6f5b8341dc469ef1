package synod.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.parser.ConfigDocumentFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a configuration is not valid HOCON, and why. The parser's messages quote the file, which
 * has passwords, so they only choose one of the sentences here. The parser names the line on which
 * it gave up, and the mistake may be on an earlier one.
 */
record SyntaxError(int line, String cause) {
  private static final Pattern LONE_KEY = Pattern.compile("Key '.*?' may not be followed by");
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??[\\w.-]+}");

  /** A comment, a text in quotes, or a bracket. Or triple quotes or a variable without an end. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?:#|//).*|\"\"\"(?s:.*?\"{3,})?|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\$\\{(?!.*})|[\\[\\]{}]",
          Pattern.UNIX_LINES);

  private static final String NO_VALUE = "a value is missing, or must stand in \"\"";
  private static final String NEEDS_QUOTES =
      "a text with a character such as @ ! $ + * ? & \\ or { must stand in \"\"";

  /** {@code message}: a pattern for the message of the parser. */
  private record Cause(String message, String sentence) {}

  /** The parser notices these on their line. */
  private static final List<Cause> WITHIN_A_WORD =
      List.of(
          new Cause(
              "backslash followed|backslash in|hex digits", "a backslash in \"\" is written \\\\"),
          new Cause(
              "quote was still open|unescaped newline|unescaped control character 0xd",
              "a \" is not closed"),
          new Cause("unescaped", "a tab or a control character in \"\" is written \\t or \\uXXXX"),
          new Cause("Reserved character|' not followed by", NEEDS_QUOTES));

  private static final List<Cause> OTHERS =
      List.of(
          new Cause("concatenate", NEEDS_QUOTES),
          new Cause("unbalanced close brace|trailing tokens", "there is one } too many"),
          new Cause(
              "List should.*token: ':'",
              "an IPv6 address, or another text with : must stand in \"\""),
          new Cause("List should", "a list needs commas between its elements, and ] at its end"),
          new Cause("Expecting a value", NO_VALUE),
          new Cause("or a comma", "text follows a value: one with = : , or ] must stand in \"\""),
          new Cause(
              "path has a leading|path expression|field name or path|close paren.*not: '[=:,]",
              "a key is missing, or has an empty part"),
          new Cause("close paren.*not: '[{\\[]", "a { or [ has no key, or a list lacks its ["),
          new Cause("close paren.*not: ']'", "there is one ] too many"),
          new Cause("include|close paren.*not: [^']", "write include \"FILE\""),
          new Cause("rather than object", "the file is a list; write KEY = VALUE"));

  /** {@code lines}: of the file that the origin of the failure names. */
  static SyntaxError of(ConfigException failure, List<String> lines) {
    String message = message(failure);
    Search search = new Search(lines, failure.origin().lineNumber(), message);
    if (failure instanceof ConfigException.UnresolvedSubstitution) {
      return search.unresolved();
    }
    SyntaxError error =
        search
            .among(WITHIN_A_WORD)
            .or(search::loneKey)
            .or(search::unclosed)
            .or(search::missingValue)
            .or(() -> search.among(OTHERS))
            .orElse(new SyntaxError(search.line(), "this is not valid HOCON; write KEY = VALUE"));
    return search.text(error.line()).contains("requirepass")
        ? new SyntaxError(
            error.line(), error.cause() + "; write clients.requirepass = \"PASSWORD\"")
        : error;
  }

  /** Without the name of the file, which may hold any word. */
  private static String message(ConfigException failure) {
    return String.valueOf(failure.getMessage()).replace(failure.origin().description(), "");
  }

  /** Looks for the mistake at or before the line on which the parser gave up. */
  private record Search(List<String> lines, int line, String message) {
    String text(int number) {
      return number > 0 && number <= lines.size() ? lines.get(number - 1) : "";
    }

    Optional<SyntaxError> among(List<Cause> causes) {
      return causes.stream()
          .filter(cause -> Pattern.compile(cause.message()).matcher(message).find())
          .map(cause -> new SyntaxError(line, cause.sentence()))
          .findFirst();
    }

    /** To HOCON, {@code a = 10,000} is the value 10 and the key 000. */
    Optional<SyntaxError> loneKey() {
      Matcher key = LONE_KEY.matcher(message);
      if (!key.find()) {
        return Optional.empty();
      }
      int at = firstLineThatFails(key.group());
      boolean isNumber = key.group().matches("Key '\"?\\d.*") && text(at).matches(".*\\d,\\d.*");
      return Optional.of(
          new SyntaxError(
              at,
              isNumber
                  ? "a number has no commas: write 10000, or 1.5"
                  : "a key needs = and a value after it"));
    }

    /** After {@code a =}, the parser takes the next key for the value. */
    Optional<SyntaxError> missingValue() {
      int at = firstLineThatFails("Expecting a value");
      return at < line ? Optional.of(new SyntaxError(at, NO_VALUE)) : Optional.empty();
    }

    /** Goes back as long as the lines before give this error, if the file ends after them. */
    private int firstLineThatFails(String error) {
      int at = line;
      while (at > 1 && errorWithin(at - 1).contains(error)) {
        at--;
      }
      return at;
    }

    private String errorWithin(int count) {
      try {
        ConfigDocumentFactory.parseString(String.join("\n", lines.stream().limit(count).toList()));
        return "";
      } catch (ConfigException e) {
        return String.valueOf(e.getMessage());
      }
    }

    Optional<SyntaxError> unclosed() {
      return unclosed("\"\"\"", "")
          .or(() -> unclosed("${", ""))
          .or(() -> unclosed("{", "}"))
          .or(() -> unclosed("[", "]"));
    }

    private Optional<SyntaxError> unclosed(String opening, String closing) {
      String text = String.join("\n", lines);
      Deque<Integer> open = new ArrayDeque<>();
      for (MatchResult token : TOKEN.matcher(text).results().toList()) {
        if (token.group().equals(opening)) {
          open.push(token.end());
        } else if (token.group().equals(closing)) {
          open.poll();
        }
      }
      return Optional.ofNullable(open.peek())
          .map(end -> text.substring(0, end).split("\n", -1).length)
          .filter(at -> at <= line)
          .map(at -> new SyntaxError(at, "a " + opening + " is not closed"));
    }

    /** Names the variable, unless it may be a part of a password that lacks its quotes. */
    SyntaxError unresolved() {
      String text = text(line);
      Matcher found = SUBSTITUTION.matcher(message);
      boolean isShown =
          found.find()
              && (Redaction.namesASecret(text)
                  ? text.matches("[^=:]*[=:]\\s*" + Pattern.quote(found.group()) + "[\\s,}]*")
                  : text.matches("[\\s{\\[\"\\w.-]*\\w\"?\\s*[=:].*"));
      return new SyntaxError(
          line,
          (isShown ? found.group() : "a ${...}") + " has no value in the file or the environment");
    }
  }
}
