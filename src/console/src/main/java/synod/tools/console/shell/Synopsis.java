package synod.tools.console.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the notation that {@link Syntax} describes, and expands it into {@link Form}s. */
final class Synopsis {
  /** A word with its alternatives and a suffix such as {@code [/DB]}, or punctuation. */
  private static final Pattern TOKEN =
      Pattern.compile("[\\w-]+(?:\\|\\w[\\w-]*)*(?:\\[/\\w+])?|\\.\\.\\.|\\S");

  private final Deque<String> tokens = new ArrayDeque<>();
  private final Map<String, String> options = new LinkedHashMap<>();
  private final List<Form> forms;

  Synopsis(String parameters) {
    for (Matcher token = TOKEN.matcher(parameters); token.find(); ) {
      tokens.add(token.group());
    }
    this.forms = alternatives();
    if (!tokens.isEmpty()) {
      throw new IllegalArgumentException("a bracket too many: " + parameters);
    }
  }

  List<Form> forms() {
    return forms;
  }

  /** For each option the placeholder of its value, which is empty for a flag. */
  Map<String, String> options() {
    return options;
  }

  private List<Form> alternatives() {
    List<Form> all = new ArrayList<>();
    do {
      all.addAll(sequence());
    } while (skip("|"));
    return all;
  }

  private List<Form> sequence() {
    List<Form> heads = List.of(Form.EMPTY);
    while (!tokens.isEmpty() && !"|])".contains(tokens.getFirst())) {
      List<Form> tails = part(tokens.removeFirst());
      boolean repeats = skip("...");
      List<Form> longer = new ArrayList<>();
      for (Form head : heads) {
        for (Form tail : tails) {
          longer.add(head.followedBy(repeats ? tail.repeating() : tail));
        }
      }
      heads = longer;
    }
    return heads;
  }

  private List<Form> part(String token) {
    if (token.equals("(")) {
      return groupUntil(")");
    } else if (token.equals("[")) {
      return optional(groupUntil("]"));
    } else if (token.startsWith("-")) {
      boolean hasValue = !tokens.isEmpty() && Form.isPlaceholder(tokens.getFirst());
      options.put(token, hasValue ? tokens.removeFirst() : "");
      return List.of(Form.ofOption(token));
    }
    return List.of(Form.ofOperand(List.of(token.split("\\|", -1))));
  }

  private List<Form> groupUntil(String bracket) {
    List<Form> inner = alternatives();
    if (!skip(bracket)) {
      throw new IllegalArgumentException("a synopsis lacks " + bracket + " before " + tokens);
    }
    return inner;
  }

  /** A single option adds no form, or ten of them would make a thousand forms. */
  private static List<Form> optional(List<Form> inner) {
    if (inner.size() == 1 && inner.get(0).isSingleOption()) {
      return List.of(inner.get(0).requiringNoOption());
    }
    List<Form> all = new ArrayList<>(inner);
    all.add(Form.EMPTY);
    return List.copyOf(all);
  }

  private boolean skip(String token) {
    return token.equals(tokens.peekFirst()) && tokens.remove(token);
  }
}
