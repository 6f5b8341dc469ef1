package synod.tools.check;

import static synod.tools.check.KeyValues.number;
import static synod.tools.check.KeyValues.with;
import static synod.tools.check.KeyValues.without;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.tools.check.KeyValues.After;

/**
 * The part of {@link KeyValues} for streams and consumer groups. A group delivers each entry once,
 * in the order of the stream. The entry is then pending until it is acknowledged, and never again.
 *
 * <pre>
 *   stream             the number of its entries, whose ids are 1-0, 1-1 and so on
 *   stream/id          the field and value of an entry, as in an answer
 *   stream/group/      how many entries the group has delivered
 *   stream/group/id    the consumer of a pending entry
 * </pre>
 */
final class Streams {
  /** The only form of each command that the model has. A word in lower case stands for any. */
  private static final Map<String, String> FORMS =
      Map.of(
          "XADD", "XADD key 1-* field value",
          "XGROUP", "XGROUP CREATE key group 0 MKSTREAM",
          "XREADGROUP", "XREADGROUP GROUP group consumer COUNT 1 STREAMS key >",
          "XACK", "XACK key group id",
          "XCLAIM", "XCLAIM key group consumer 0 id JUSTID",
          "XPENDING", "XPENDING key group");

  private final Map<String, String> state;
  private final List<String> arguments;

  private Streams(Map<String, String> state, List<String> arguments) {
    this.state = state;
    this.arguments = arguments;
  }

  static boolean has(String command) {
    return FORMS.containsKey(command);
  }

  static Optional<String> objectionTo(List<String> arguments) {
    List<String> form = formOf(arguments);
    boolean fits = form.size() == arguments.size();
    for (int i = 0; fits && i < form.size(); i++) {
      fits = Character.isLowerCase(form.get(i).charAt(0)) || form.get(i).equals(arguments.get(i));
    }
    return fits ? Optional.empty() : Optional.of("the model has only " + String.join(" ", form));
  }

  private static List<String> formOf(List<String> arguments) {
    return List.of(FORMS.getOrDefault(arguments.get(0), "").split(" ", -1));
  }

  static String key(List<String> arguments) {
    return arguments.get(formOf(arguments).indexOf("key"));
  }

  static After apply(Map<String, String> state, List<String> arguments) {
    Streams command = new Streams(state, arguments);
    return switch (arguments.get(0)) {
      case "XADD" -> command.add();
      case "XGROUP" -> command.createGroup();
      case "XACK" -> command.acknowledge();
      default -> state.containsKey(command.group()) ? command.useGroup() : new After(state, "ERR");
    };
  }

  private String argument(String name) {
    return arguments.get(formOf(arguments).indexOf(name));
  }

  private String group() {
    return key(arguments) + "/" + argument("group") + "/";
  }

  private long count(String name) {
    return Long.parseLong(state.getOrDefault(name, "0"));
  }

  private Map<String, String> withOneMore(String name) {
    return with(state, name, Long.toString(count(name) + 1));
  }

  private static String id(long number) {
    return "1-" + number;
  }

  private After add() {
    String id = id(count(key(arguments)));
    String fields = "[$" + argument("field") + " $" + argument("value") + "]";
    return new After(
        with(withOneMore(key(arguments)), key(arguments) + "/" + id, fields), "$" + id);
  }

  private After createGroup() {
    return state.containsKey(group())
        ? new After(state, "ERR")
        : new After(with(state, group(), "0"), "OK");
  }

  private After acknowledge() {
    String entry = group() + argument("id");
    return new After(without(state, List.of(entry)), number(state.containsKey(entry) ? 1 : 0));
  }

  private After useGroup() {
    return switch (arguments.get(0)) {
      case "XREADGROUP" -> deliver();
      case "XCLAIM" -> claim();
      default -> new After(state, pending());
    };
  }

  private After deliver() {
    String id = id(count(group()));
    String fields = state.get(key(arguments) + "/" + id);
    return fields == null
        ? new After(state, "nil")
        : new After(
            with(withOneMore(group()), group() + id, argument("consumer")),
            "[$" + key(arguments) + " [[$" + id + " " + fields + "]]]");
  }

  private After claim() {
    String entry = group() + argument("id");
    return state.containsKey(entry)
        ? new After(with(state, entry, argument("consumer")), "[$" + argument("id") + "]")
        : new After(state, "[]");
  }

  /** How many entries are pending, the first and the last, and how many each consumer has. */
  private String pending() {
    List<String> ids = new ArrayList<>();
    SortedMap<String, Integer> consumers = new TreeMap<>();
    for (long number = 0; number < count(group()); number++) {
      String consumer = state.get(group() + id(number));
      if (consumer != null) {
        ids.add(id(number));
        consumers.merge(consumer, 1, Integer::sum);
      }
    }
    if (ids.isEmpty()) {
      return "[:0 nil nil nil]";
    }
    List<String> owners = new ArrayList<>();
    consumers.forEach((consumer, count) -> owners.add("[$" + consumer + " $" + count + "]"));
    String ends = " $" + ids.get(0) + " $" + ids.getLast();
    return "[" + number(ids.size()) + ends + " [" + String.join(" ", owners) + "]]";
  }
}
