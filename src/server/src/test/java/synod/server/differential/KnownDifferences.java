package synod.server.differential;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.commands.Reals;

/**
 * The differences that {@code known-differences.md} admits, and the commands that the manual calls
 * missing. The test excuses no others.
 *
 * <p>A row of the table names a {@link Reference} or "both", and then requests by their {@linkplain
 * Request#matches patterns}, or "all". Its third column begins with the words of a {@link Kind},
 * and the last has the reason.
 */
final class KnownDifferences {
  private static final Path PAGE = Path.of("docs", "reference", "limits.md");
  private static final Path TABLE = Path.of("src/server/src/test/resources/known-differences.md");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private final List<Row> rows = new ArrayList<>();
  private final Set<String> missing;

  private enum Kind {
    /** The states would differ afterwards, so the test does not send such a request. */
    EFFECT("the effect"),
    REPLY("the reply"),
    /** One of the two replies is a word that the column names. */
    WORDS("the answer"),
    /** The values of the fields that the column names. */
    FIELDS("the field"),
    /** The same, where the real server has nil in them. */
    NIL("the nil"),
    /** Both refuse the request. One of the two errors contains a text that the column names. */
    WORDING("the wording"),
    /** One of the two gives an error with such a text, and the other may give any reply. */
    ERROR("the error"),
    /** The real server writes a double with more digits than it needs, or with an exponent. */
    DIGITS("the last digits"),
    /** The texts of a double differ, and give the same one. */
    DECIMALS("the decimals"),
    /** The column names an event of the real server, and the one that Synod sends instead. */
    EVENT("the event");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private record Row(List<String> requests, Kind kind, List<String> names) {
    static Row parse(String line) {
      String[] cells = line.substring(line.indexOf('|', 1) + 2).split(" \\|", -1);
      if (cells[2].isBlank()) {
        throw new IllegalArgumentException("a difference without a reason: " + line);
      }
      Kind kind =
          Arrays.stream(Kind.values())
              .filter(each -> cells[1].strip().startsWith(each.words))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("what differs here? " + line));
      return new Row(codeIn(cells[0]), kind, codeIn(cells[1]));
    }

    boolean concerns(Request request) {
      return requests.isEmpty() || requests.stream().anyMatch(request::matches);
    }

    boolean isNamedBy(WireReply error) {
      return error.isError() && names.stream().anyMatch(error.text()::contains);
    }
  }

  KnownDifferences(Reference reference) throws IOException {
    for (String line : rowsOf(TABLE, "Differences in single replies")) {
      if (line.startsWith("| both |") || line.startsWith("| " + reference.title + " |")) {
        rows.add(Row.parse(line));
      }
    }
    missing =
        rowsOf(PAGE, "Missing commands").stream()
            .flatMap(KnownDifferences::commandsIn)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** If the first column names a command, the second has subcommands of it. */
  private static Stream<String> commandsIn(String row) {
    String[] cells = row.toLowerCase(Locale.ROOT).split("\\|", -1);
    String parent = codeIn(cells[1]).stream().map(name -> name + "|").findFirst().orElse("");
    return codeIn(cells[2]).stream()
        .flatMap(names -> Arrays.stream(names.split(" ", -1)))
        .map(name -> parent + name);
  }

  private static List<String> rowsOf(Path file, String heading) throws IOException {
    String page = Files.readString(file);
    int begin = page.indexOf("# " + heading);
    String section = page.substring(begin, page.indexOf("\n#", begin));
    return section.lines().filter(line -> line.startsWith("|")).skip(2).toList();
  }

  private static List<String> codeIn(String text) {
    return CODE.matcher(text).results().map(code -> code.group(1)).toList();
  }

  /** The commands that Synod lacks, with subcommands as {@code acl|load}. */
  Set<String> missing() {
    return missing;
  }

  boolean hasOtherEffect(Request request) {
    return rows.stream().anyMatch(row -> row.kind() == Kind.EFFECT && row.concerns(request));
  }

  /** Whether the table explains why two replies differ. */
  boolean excuses(
      Request request, WireReply expected, WireReply actual, ReplyComparison comparison) {
    List<Row> concerned = rows.stream().filter(row -> row.concerns(request)).toList();
    List<String> fields = new ArrayList<>();
    for (Row row : concerned) {
      if (row.kind() == Kind.FIELDS || row.kind() == Kind.NIL) {
        row.names().stream()
            .filter(name -> row.kind() == Kind.FIELDS || hasNil(name, expected))
            .forEach(fields::add);
      }
    }
    boolean areErrors = expected.isError() && actual.isError();
    for (Row row : concerned) {
      boolean explains =
          switch (row.kind()) {
            case EFFECT, EVENT -> false;
            case REPLY -> true;
            case WORDS ->
                expected.type() == actual.type()
                    && (row.names().contains(expected.text())
                        || row.names().contains(actual.text()));
            case DIGITS -> comparison.accepts(shortened(expected), actual);
            case DECIMALS -> comparison.accepts(asDoubles(expected), asDoubles(actual));
            case FIELDS, NIL ->
                comparison.accepts(without(fields, expected), without(fields, actual));
            case WORDING -> areErrors && (row.isNamedBy(expected) || row.isNamedBy(actual));
            case ERROR -> row.isNamedBy(expected) || row.isNamedBy(actual);
          };
      if (explains) {
        return true;
      }
    }
    return false;
  }

  /** Whether the table explains why the two servers send these events in the same place. */
  boolean excuses(String expected, String actual) {
    List<String> events = List.of(expected, actual);
    return rows.stream().anyMatch(row -> row.kind() == Kind.EVENT && row.names().equals(events));
  }

  private static WireReply shortened(WireReply reply) {
    String text = reply.type() == ',' || reply.type() == '$' ? reply.text() : "";
    boolean isLong =
        text.matches("-?\\d+(\\.\\d+)?(e[+-]\\d+)?")
            && List.of(16, 17).contains(new BigDecimal(text).stripTrailingZeros().precision());
    boolean hasSmallExponent = text.matches("-?\\d\\.\\d+e(-[45]|\\+[4-9])");
    return isLong || hasSmallExponent
        ? WireReply.of(reply.type(), Reals.text(Double.parseDouble(reply.text())))
        : reply.with(reply.items().stream().map(KnownDifferences::shortened).toList());
  }

  private static WireReply asDoubles(WireReply reply) {
    return reply.text().matches("-?\\d+\\.\\d+(e-\\d+)?")
        ? WireReply.of(reply.type(), Double.toString(Double.parseDouble(reply.text())))
        : reply.with(reply.items().stream().map(KnownDifferences::asDoubles).toList());
  }

  private static boolean hasNil(String field, WireReply reply) {
    List<WireReply> items = reply.items();
    return items.stream().anyMatch(item -> hasNil(field, item))
        || IntStream.range(1, items.size())
            .anyMatch(i -> items.get(i - 1).text().equals(field) && items.get(i).type() == '_');
  }

  private static WireReply without(List<String> fields, WireReply reply) {
    List<WireReply> kept = new ArrayList<>();
    for (int i = 0; i < reply.items().size(); i++) {
      WireReply item = reply.items().get(i);
      if (i % 2 == 0 && fields.contains(item.text())) {
        i++;
      } else {
        kept.add(without(fields, item));
      }
    }
    return reply.with(kept);
  }
}
