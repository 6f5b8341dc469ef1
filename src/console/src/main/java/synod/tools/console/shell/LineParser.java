package synod.tools.console.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import synod.tools.console.shell.Options.WrongUse;

/** Reads one command line from left to right. */
final class LineParser {
  /** The placeholders for user data, which may look like an option. */
  private static final List<String> DATA = List.of("KEY", "VALUE", "PREFIX");

  private final String usage;
  private final Map<String, String> declared;
  private final List<String> operands = new ArrayList<>();
  private final Map<String, List<String>> options = new LinkedHashMap<>();
  private List<Form> forms;

  LineParser(String usage, Synopsis synopsis) {
    this.usage = usage;
    this.declared = synopsis.options();
    this.forms = synopsis.forms();
  }

  void read(List<String> arguments) throws WrongUse {
    Deque<String> words = new ArrayDeque<>(arguments);
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      if (looksLikeOption(word) && !isData(word)) {
        readOption(word, words);
      } else {
        readOperand(word);
      }
    }
  }

  /** A dash alone is the standard input or output, also with a database: {@code -/2}. */
  private static boolean looksLikeOption(String word) {
    return word.length() > 1
        && word.charAt(0) == '-'
        && (word.charAt(1) == '-' || Character.isLetter(word.charAt(1)));
  }

  /** {@code delete --all} names a key, but {@code explain --url URL leader} has an option. */
  private boolean isData(String word) {
    boolean isLongWithValue =
        word.startsWith("--") && !declared.getOrDefault(nameOf(word), "").isEmpty();
    return !isLongWithValue && expected().stream().anyMatch(DATA::contains);
  }

  private static String nameOf(String option) {
    return option.split("=", 2)[0];
  }

  private void readOperand(String word) throws WrongUse {
    List<Form> fitting = forms.stream().filter(form -> form.takes(operands.size(), word)).toList();
    if (fitting.isEmpty()) {
      throw unexpected(word);
    }
    forms = fitting;
    operands.add(word);
  }

  private WrongUse unexpected(String word) {
    List<String> keywords = expected();
    if (!keywords.isEmpty()) {
      return wrong("'" + word + "' is unknown here" + hint(word, keywords));
    }
    boolean mayBeSplit =
        forms.stream()
            .flatMap(form -> form.operands().stream().flatMap(List::stream))
            .anyMatch(name -> DATA.contains(name) || name.equals("FILE"));
    return mayBeSplit
        ? new WrongUse(
            "usage: " + usage + "; an argument with blanks needs quotes, such as 'two words'")
        : wrong("unexpected argument: '" + word + "'");
  }

  private void readOption(String word, Deque<String> rest) throws WrongUse {
    String name = nameOf(word);
    String placeholder = declared.get(name);
    if (placeholder == null) {
      List<String> similar = declared.keySet().stream().filter(one -> one.length() > 2).toList();
      throw wrong("there is no option '" + name + "'" + hint(name, similar));
    }
    String value = "";
    if (!placeholder.isEmpty()) {
      value = readValue(word, placeholder, rest);
    } else if (!name.equals(word)) {
      throw wrong(name + " takes no value");
    }
    options.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
  }

  private String readValue(String option, String placeholder, Deque<String> rest) throws WrongUse {
    int equals = option.indexOf('=');
    if (equals < 0
        && (rest.isEmpty() || (looksLikeOption(rest.getFirst()) && !DATA.contains(placeholder)))) {
      throw wrong(option + " needs a value");
    }
    var value = new StringBuilder(equals < 0 ? rest.removeFirst() : option.substring(equals + 1));
    // Without quotes, a shell has split a time at its blanks.
    while (placeholder.equals("TIME") && !rest.isEmpty() && Times.continuesWith(rest.getFirst())) {
      value.append(' ').append(rest.removeFirst());
    }
    return value.toString();
  }

  /** Checks that nothing is missing, and that the options fit each other. */
  Options finish() throws WrongUse {
    List<Form> complete =
        forms.stream().filter(form -> form.isCompleteWith(operands.size())).toList();
    if (complete.stream().anyMatch(form -> form.takesOptions(options.keySet()))) {
      return new Options(operands, options);
    }
    if (complete.isEmpty() || options.isEmpty()) {
      throw new WrongUse("usage: " + usage);
    }
    for (Form form : complete) {
      if (form.allowed().containsAll(options.keySet())) {
        throw wrong("this also needs " + String.join(" and ", notGiven(form.required()).toList()));
      }
    }
    throw wrong(
        String.join(" and ", options.keySet())
            + (options.size() == 1 ? " does not go with these arguments" : " do not go together"));
  }

  List<String> next() {
    Stream<String> further = forms.stream().flatMap(form -> notGiven(form.allowed()));
    return Stream.concat(expected().stream(), further.filter(option -> !isData(option)))
        .distinct()
        .toList();
  }

  private Stream<String> notGiven(List<String> names) {
    return names.stream().filter(name -> !options.containsKey(name));
  }

  /** The keywords and placeholders that may stand for the next operand. */
  private List<String> expected() {
    return forms.stream().flatMap(form -> form.choicesAt(operands.size()).stream()).toList();
  }

  private static String hint(String word, List<String> known) {
    return Typos.closest(word, known).map(one -> " (did you mean '" + one + "'?)").orElse("");
  }

  private WrongUse wrong(String problem) {
    return new WrongUse(problem + "; usage: " + usage);
  }
}
