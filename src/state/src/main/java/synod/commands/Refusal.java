package synod.commands;

import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command has reached a limit, or brings data that the store cannot take. Sessions and scripts
 * get the code and the fields, and only clients get a sentence. So a replica may word it
 * differently from the others.
 *
 * @param place where the refusal has ended a script, as the error tells it; else empty
 */
public record Refusal(RefusalCode code, List<String> fields, String place) {
  private static final Pattern PLACEHOLDER = Pattern.compile("%[sb]");

  /** Throws an {@link IllegalArgumentException} if the code has another number of fields. */
  public Refusal {
    if (PLACEHOLDER.matcher(code.sentence).results().count() != fields.size()) {
      throw new IllegalArgumentException(code + " with the fields " + fields);
    }
  }

  static Refusal of(RefusalCode code, Object... fields) {
    return new Refusal(code, Stream.of(fields).map(String::valueOf).toList(), "");
  }

  public Refusal at(String inScript) {
    return new Refusal(code, fields, inScript);
  }

  /** The error for a client. */
  public String sentence() {
    return problem() + code.advice() + setting() + place;
  }

  /** The beginning of the sentence, with the fields. */
  public String problem() {
    Iterator<String> next = fields.iterator();
    return PLACEHOLDER
        .matcher(code.sentence)
        .replaceAll(found -> Matcher.quoteReplacement(shown(found.group(), next.next())));
  }

  /** The part of the sentence that names the setting of the limit; empty if it has none. */
  public String setting() {
    return code.setting.isEmpty() ? "" : " (" + code.setting + ")";
  }

  private static String shown(String placeholder, String field) {
    return placeholder.equals("%b") ? CommandLimits.size(Long.parseLong(field)) : field;
  }

  /** The error for a script, which may store it: {@code ERR LONG_KEY 2000 1024}. */
  public String forScript() {
    String firstWord = code.sentence.substring(0, code.sentence.indexOf(' '));
    return code.isOfRedis
        ? code.sentence
        : Stream.concat(Stream.of(firstWord, code.name()), fields.stream())
            .collect(Collectors.joining(" "));
  }
}
