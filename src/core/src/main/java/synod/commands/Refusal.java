package synod.commands;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Rules;

/**
 * A command has reached a limit, or brings data that the store cannot take. Where the level
 * {@linkplain Rules#codesRefusals codes refusals}, sessions and scripts get the code and the
 * fields, and only clients get a sentence. So a replica may word it differently from the others.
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
    return sentence(Rules.NEWEST);
  }

  private String sentence(Rules rules) {
    Iterator<String> next = fields.iterator();
    String text =
        PLACEHOLDER
            .matcher(code.sentence)
            .replaceAll(found -> Matcher.quoteReplacement(shown(found.group(), next.next())));
    boolean namesSetting = rules.takesLargeCommands() && !code.setting.isEmpty();
    String advice = rules.codesRefusals() ? code.advice() : "";
    return text + advice + (namesSetting ? " (" + code.setting + ")" : "") + place;
  }

  private static String shown(String placeholder, String field) {
    return placeholder.equals("%b") ? CommandLimits.size(Long.parseLong(field)) : field;
  }

  /** The reply within a slot. Below level 9 it has only the sentence, which is then stored. */
  public Reply.Failure reply(Rules rules) {
    return new Reply.Failure(
        sentence(rules), Optional.of(this).filter(any -> rules.codesRefusals()));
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
