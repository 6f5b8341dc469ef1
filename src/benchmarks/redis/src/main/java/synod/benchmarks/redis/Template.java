package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import synod.benchmarks.Options;
import synod.benchmarks.redis.RawClient.Requests;

/** Expands the commands of {@code width.txt} for one size. Equal seeds give equal requests. */
final class Template {
  private static final int REPETITIONS_IN_A_COMMAND = 500;
  private static final int WORDS_IN_A_PIPELINE = 5000;
  private static final int MAX_JSON_OBJECTS = 10_000;

  /** Knuth's multiplier for hashing. It is odd, so different numbers get different names. */
  private static final long SCRAMBLER = 2_654_435_761L;

  private static final String LIBRARY =
      "#!lua name=width\n"
          + "redis.register_function('first', function(k) return redis.call('GET', k[1]) end)";

  private final RawClient client;
  private final int size;
  private final Random random;
  private final String value;
  private final Map<String, String> constants = new HashMap<>();
  private int operations;
  private int r;
  private int x;
  private int y;

  /** The client loads scripts, fetches dumps, and sends the commands of {@link #fill}. */
  Template(RawClient client, int size, Options options) {
    this.client = client;
    this.size = size;
    this.random = new Random(options.seed());
    this.value = "v".repeat(options.valueBytes());
  }

  /** The requests of the next operations. */
  List<List<String>> next(List<List<String>> operation, int count) throws IOException {
    List<List<String>> requests = new ArrayList<>();
    for (int i = 0; i < count; i++, operations++) {
      r = random.nextInt(size);
      for (List<String> command : operation) {
        int star = command.get(0).indexOf('*');
        long times = star < 0 ? 1 : number(command.get(0).substring(0, star));
        for (long time = 0; time < times; time++) {
          List<String> request = words(command);
          request.set(0, request.get(0).substring(star + 1));
          requests.add(request);
        }
      }
    }
    return requests;
  }

  /** Sends a command that fills the store, as often as its repetitions demand. */
  void fill(List<String> command) throws IOException {
    boolean isSpread = command.contains("[");
    boolean isRepeated = command.stream().anyMatch(word -> word.matches(".*\\{#?x.*"));
    int step = isSpread ? REPETITIONS_IN_A_COMMAND : isRepeated ? 1 : size;
    List<List<String>> pipeline = new ArrayList<>();
    for (int from = 0; from < size; from += step) {
      x = from;
      List<String> request = words(command, from, Math.min(from + step, size), isSpread);
      pipeline.add(request);
      if (pipeline.size() * request.size() >= WORDS_IN_A_PIPELINE || from + step >= size) {
        client.call(Requests.ofWords(pipeline));
        pipeline.clear();
      }
    }
  }

  List<String> words(List<String> command) throws IOException {
    return words(command, 0, size, true);
  }

  /** A bracket without a count repeats its words for the indexes in this range. */
  private List<String> words(List<String> command, int from, int to, boolean indexIsX)
      throws IOException {
    List<String> words = new ArrayList<>();
    int at = 0;
    while (at < command.size()) {
      String word = command.get(at++);
      if (!word.startsWith("[")) {
        words.add(word(word));
        continue;
      }
      List<String> rest = command.subList(at, command.size());
      List<String> repeated = rest.subList(0, rest.indexOf("]"));
      boolean hasCount = word.length() > 1;
      long end = hasCount ? number(word.substring(1)) : to;
      for (int index = hasCount ? 0 : from; index < end; index++) {
        if (indexIsX) {
          x = index;
        } else {
          y = index;
        }
        for (String each : repeated) {
          words.add(word(each));
        }
      }
      at += repeated.size() + 1;
    }
    return words;
  }

  private String word(String word) throws IOException {
    if (word.startsWith("`")) {
      return constant(word);
    }
    int open = word.indexOf('{');
    if (open < 0) {
      return word;
    }
    int close = word.indexOf('}', open);
    String text = placeholder(word.substring(open + 1, close));
    return word.substring(0, open) + text + word(word.substring(close + 1));
  }

  private String placeholder(String name) throws IOException {
    if (name.startsWith("#")) {
      return HexFormat.of().toHexDigits((int) (number(name.substring(1)) * SCRAMBLER));
    }
    return switch (name) {
      case "v" -> value;
      case "space" -> " ";
      case "library" -> LIBRARY;
      case "lon" -> degrees(13);
      case "lat" -> degrees(52);
      case "json", "dump" -> constant(name);
      default -> name.startsWith("bytes:") ? constant(name) : Long.toString(number(name));
    };
  }

  private String constant(String name) throws IOException {
    String text = constants.get(name);
    if (text == null) {
      text = compute(name);
      constants.put(name, text);
    }
    return text;
  }

  private String compute(String name) throws IOException {
    if (name.startsWith("`")) {
      return client.callForString(List.of("SCRIPT", "LOAD", name.substring(1, name.length() - 1)));
    }
    if (name.startsWith("bytes:")) {
      byte[] bytes = new byte[(int) number(name.substring("bytes:".length()))];
      random.nextBytes(bytes);
      return new String(bytes, ISO_8859_1);
    }
    return name.equals("dump") ? client.callForString(List.of("DUMP", "k")) : json();
  }

  private String json() {
    String object = "{'id':#,'name':'user #','price':#.25,'tags':['red','large'],'active':true}";
    return IntStream.range(0, Math.min(size, MAX_JSON_OBJECTS))
        .mapToObj(id -> object.replace('\'', '"').replace("#", Integer.toString(id)))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private String degrees(int least) {
    return String.format(Locale.ROOT, "%.6f", least + random.nextDouble());
  }

  /** Evaluates a constant or a variable, or a variable, an operator and another term. */
  long number(String term) {
    if (Character.isDigit(term.charAt(0))) {
      return Long.parseLong(term);
    }
    long left = variable(term.charAt(0));
    if (term.length() == 1) {
      return left;
    }
    return switch (term.charAt(1)) {
      case '+' -> left + number(term.substring(2));
      case '-' -> left - number(term.substring(2));
      case '%' -> left % number(term.substring(2));
      default -> throw new IllegalArgumentException("a row has the unknown term " + term);
    };
  }

  private int variable(char name) {
    return switch (name) {
      case 'n' -> size;
      case 'h' -> size / 2;
      case 'r' -> r;
      case 'a' -> random.nextInt(size);
      case 'i' -> size + operations;
      case 'j' -> operations;
      case 'x' -> x;
      case 'y' -> y;
      default -> throw new IllegalArgumentException("a row has the unknown variable " + name);
    };
  }
}
