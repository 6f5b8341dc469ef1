package synod.server.differential;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pattern of random arguments. {@code differential/common.txt} explains its syntax. */
interface RequestTemplate {
  Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|[\\[\\](){}|]|[^\\s\\[\\](){}|]+");
  Pattern RANGE = Pattern.compile("([a-z]*)(-?\\d+)\\.\\.(-?\\d+)(.*)");
  Pattern VARIABLE = Pattern.compile("([A-Z][A-Z_]*)(\\d?)");
  Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

  int MAX_REPEATS = 3;

  void addTo(List<String> arguments, Draw draw);

  /** The random choices of one line. */
  record Draw(
      SplittableRandom random,
      Map<String, RequestTemplate> variables,
      Map<String, List<String>> kept) {
    Draw(SplittableRandom random, Map<String, RequestTemplate> variables) {
      this(random, variables, new HashMap<>());
    }

    List<String> from(RequestTemplate template) {
      List<String> arguments = new ArrayList<>();
      template.addTo(arguments, this);
      return arguments;
    }

    private List<String> variable(String name) {
      if (!variables.containsKey(name)) {
        throw new IllegalArgumentException("no variable " + name + ": quote a word in capitals");
      }
      return from(variables.get(name));
    }
  }

  static RequestTemplate parse(String text) {
    Deque<String> tokens =
        new ArrayDeque<>(TOKEN.matcher(text).results().map(MatchResult::group).toList());
    tokens.add("\n");
    return choice(tokens, "\n");
  }

  private static RequestTemplate choice(Deque<String> tokens, String end) {
    List<List<RequestTemplate>> choices = new ArrayList<>(List.of(new ArrayList<>()));
    for (String token = tokens.remove(); !token.equals(end); token = tokens.remove()) {
      if (token.equals("|")) {
        choices.add(new ArrayList<>());
      } else {
        choices.getLast().add(part(token, tokens));
      }
    }
    return (arguments, draw) ->
        choices
            .get(draw.random().nextInt(choices.size()))
            .forEach(part -> part.addTo(arguments, draw));
  }

  private static RequestTemplate part(String token, Deque<String> tokens) {
    return switch (token) {
      case "(" -> choice(tokens, ")");
      case "[" -> repeated(choice(tokens, "]"), 0, 1);
      case "{" -> repeated(choice(tokens, "}"), 1, MAX_REPEATS);
      default -> word(token);
    };
  }

  private static RequestTemplate repeated(RequestTemplate part, int least, int most) {
    return (arguments, draw) -> {
      for (int left = draw.random().nextInt(least, most + 1); left > 0; left--) {
        part.addTo(arguments, draw);
      }
    };
  }

  private static RequestTemplate word(String token) {
    if (token.startsWith("'") || token.startsWith("\"")) {
      String text = unescaped(token.substring(1, token.length() - 1));
      return (arguments, draw) -> arguments.add(text);
    }
    Matcher range = RANGE.matcher(token);
    if (range.matches()) {
      long least = Long.parseLong(range.group(2));
      long most = Long.parseLong(range.group(3));
      return (arguments, draw) ->
          arguments.add(range.group(1) + draw.random().nextLong(least, most + 1) + range.group(4));
    }
    Matcher variable = VARIABLE.matcher(token);
    return variable.matches()
        ? variable(variable.group(1), variable.group(2))
        : (arguments, draw) -> arguments.add(token);
  }

  private static RequestTemplate variable(String name, String number) {
    return (arguments, draw) -> {
      if (number.isEmpty() || !draw.kept().containsKey(name + number)) {
        draw.kept().put(name + number, draw.variable(name));
      }
      arguments.addAll(draw.kept().get(name + number));
    };
  }

  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
  }
}
