package synod.server.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.server.differential.Request.Sender;

/**
 * The requests of related commands: one file of {@link #DIRECTORY}.
 *
 * @param only the servers that know these requests; empty if all do
 * @param resets requests that restore the state which {@code FLUSHALL} leaves
 * @param comparisons by the pattern of a request
 */
record Family(
    String name,
    List<String> only,
    List<Line> lines,
    Map<String, RequestTemplate> variables,
    List<RequestTemplate> resets,
    Map<String, ReplyComparison> comparisons) {
  private static final Path DIRECTORY = Path.of("src/server/src/test/resources/differential");
  private static final String COMMON = "common";

  private static final Pattern VARIABLE = Pattern.compile("([A-Z_]+) = (.*)");
  private static final Pattern COMPARISON = Pattern.compile("compare (\\w+): (.*)");
  private static final Pattern LINE = Pattern.compile("(?:(\\w+): )?(.*)");

  /** What the generator may do with a line. */
  enum Use {
    ANY,
    /** Its arguments are not damaged. */
    INTACT,
    /** Nor does it run in a script or a transaction. */
    ALONE,
    /** It runs only in a script or a transaction. */
    NESTED,
    /** It runs alone, on a connection of its own. */
    FRESH
  }

  record Line(Use use, RequestTemplate template) {
    List<Request> draw(SplittableRandom random, Family family) {
      List<String> words = new RequestTemplate.Draw(random, family.variables()).from(template);
      List<Request> requests = new ArrayList<>();
      int from = 0;
      for (int i = 0; i <= words.size(); i++) {
        if (i == words.size() || words.get(i).equals(";")) {
          requests.add(request(words.subList(from, i)));
          from = i + 1;
        }
      }
      return requests;
    }

    private Request request(List<String> words) {
      return words.get(0).equals("other:")
          ? new Request(Sender.OTHER, words.subList(1, words.size()), "")
          : new Request(use == Use.FRESH ? Sender.FRESH : Sender.MAIN, words, "");
    }
  }

  /** All families, by name. The first is {@code common}, whose variables the others have too. */
  static List<Family> readAll() throws IOException {
    Family common = read(COMMON, Map.of());
    List<Family> all = new ArrayList<>(List.of(common));
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString().replace(".txt", "");
        if (!name.equals(COMMON)) {
          all.add(read(name, common.variables()));
        }
      }
    }
    return all;
  }

  private static Family read(String name, Map<String, RequestTemplate> common) throws IOException {
    Family family =
        new Family(
            name,
            new ArrayList<>(),
            new ArrayList<>(),
            new HashMap<>(common),
            new ArrayList<>(),
            new LinkedHashMap<>());
    Files.readString(DIRECTORY.resolve(name + ".txt"))
        .replaceAll("\n +", " ")
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .forEach(family::add);
    return family;
  }

  private void add(String text) {
    Matcher variable = VARIABLE.matcher(text);
    Matcher comparison = COMPARISON.matcher(text);
    Matcher line = LINE.matcher(text);
    if (variable.matches()) {
      variables.put(variable.group(1), RequestTemplate.parse(variable.group(2)));
    } else if (comparison.matches()) {
      for (String pattern : comparison.group(2).split(", ", -1)) {
        comparisons.put(
            pattern, ReplyComparison.valueOf(comparison.group(1).toUpperCase(Locale.ROOT)));
      }
    } else if (line.matches() && "only".equals(line.group(1))) {
      only.add(line.group(2));
    } else if (line.matches() && "reset".equals(line.group(1))) {
      resets.add(RequestTemplate.parse(line.group(2)));
    } else {
      String use = line.group(1) == null ? "any" : line.group(1);
      lines.add(
          new Line(
              Use.valueOf(use.toUpperCase(Locale.ROOT)), RequestTemplate.parse(line.group(2))));
    }
  }
}
