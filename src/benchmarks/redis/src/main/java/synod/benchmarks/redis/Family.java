package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import synod.benchmarks.Options;

/**
 * A data set, and the rows that are measured on it. The resource {@code width.txt} explains the
 * syntax. A command is a list of words, which a {@link Template} expands.
 */
record Family(String name, List<Integer> sizes, List<List<String>> fill, List<Row> rows) {
  private static final Pattern WORD = Pattern.compile("`[^`]*`|\\S+");
  private static final Pattern OPTION =
      Pattern.compile("(work|min|max)=\\d+|all|bytes|alone|scan|publish|dirty|fresh|log");
  private static final int MAX_DEPTH = 200;
  private static final int ELEMENTS_IN_A_PIPELINE = 20_000;

  record Row(
      String name,
      List<List<String>> operation,
      Map<String, Integer> options,
      List<List<String>> preparation) {
    boolean has(String option) {
      return options.containsKey(option);
    }

    boolean allows(int size) {
      return size >= options.getOrDefault("min", 0) && size <= options.getOrDefault("max", size);
    }

    /** The number of operations in one pipeline. */
    int depth(int size) {
      if (has("alone") || has("fresh") || has("scan")) {
        return 1;
      }
      int work = has("all") ? size : has("bytes") ? size / 100 : options.getOrDefault("work", 1);
      return Math.max(1, Math.min(MAX_DEPTH, ELEMENTS_IN_A_PIPELINE / Math.max(1, work)));
    }
  }

  /** One row at one size. */
  record Case(Family family, Row row, int size) {
    String name() {
      return family.name() + ": " + row.name();
    }
  }

  static List<Family> read(String resource) throws IOException {
    List<Family> families = new ArrayList<>();
    try (InputStream in = Objects.requireNonNull(Family.class.getResourceAsStream(resource))) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        // The last columns are optional.
        String[] columns = (line + " | | |").split(" \\|(?= |$)", -1);
        if (line.startsWith("= ")) {
          List<Integer> sizes = words(columns[1]).stream().map(Integer::valueOf).toList();
          String name = columns[0].substring(2);
          families.add(new Family(name, sizes, commands(columns[2]), new ArrayList<>()));
        } else if (!line.isBlank() && !line.startsWith("#")) {
          Row row =
              new Row(columns[0], commands(columns[1]), options(columns[2]), commands(columns[3]));
          families.getLast().rows().add(row);
        }
      }
    }
    return families;
  }

  /** Accepts a title in which one of the command line's patterns occurs. */
  static Predicate<String> selection(Options options) {
    try {
      return Pattern.compile(String.join("|", options.names())).asPredicate();
    } catch (PatternSyntaxException e) {
      throw new Options.Invalid("the pattern is no regular expression: " + e.getDescription());
    }
  }

  private static Map<String, Integer> options(String column) {
    Map<String, Integer> options = new HashMap<>();
    for (String option : words(column)) {
      if (!OPTION.matcher(option).matches()) {
        throw new IllegalArgumentException("a row has the unknown option " + option);
      }
      String[] parts = (option + "=0").split("=", -1);
      options.put(parts[0], Integer.valueOf(parts[1]));
    }
    return options;
  }

  private static List<List<String>> commands(String column) {
    return Stream.of(column.split(" ; ", -1))
        .map(Family::words)
        .filter(command -> !command.isEmpty())
        .toList();
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).toList();
  }
}
