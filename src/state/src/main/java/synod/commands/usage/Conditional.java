package synod.commands.usage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;

/**
 * The arguments of {@code SYNOD IF}.
 *
 * @param then the commands that run if all comparisons hold
 * @param otherwise the commands that run if one does not
 */
public record Conditional(
    List<Comparison> comparisons, List<List<Bytes>> then, List<List<Bytes>> otherwise) {
  public static final String SYNOPSIS =
      "[[NOT] VERSION|VALUE|TOKEN key expected]... THEN [count word...]... [ELSE [count"
          + " word...]...]";

  /** The property of a key that a comparison reads. */
  public enum Property {
    VERSION,
    VALUE,
    TOKEN
  }

  /**
   * Holds if the property of the key equals {@code expected}, or with {@code NOT} if it differs.
   */
  public record Comparison(boolean isNegated, Property property, Bytes key, Bytes expected) {}

  /** Throws a {@link CommandError} if the request is malformed. */
  public static Conditional parse(Arguments request) {
    Parser parser = new Parser(request);
    return new Conditional(parser.comparisons(), parser.branch("THEN"), parser.last("ELSE"));
  }

  /** Empty for another command, and for a malformed request, which runs nothing. */
  private static Optional<Conditional> find(Arguments request) {
    try {
      return isConditional(request) ? Optional.of(parse(request)) : Optional.empty();
    } catch (CommandError malformed) {
      return Optional.empty();
    }
  }

  private static boolean isConditional(Arguments request) {
    return request.size() > 1 && request.is(0, "SYNOD") && request.is(1, "IF");
  }

  /** The commands of both branches, if the request is a conditional. None of them is one. */
  public static List<List<Bytes>> commandsIn(Arguments request) {
    return find(request).map(Conditional::commands).orElse(List.of());
  }

  static List<Bytes> comparedKeys(Arguments request) {
    return find(request)
        .map(found -> found.comparisons.stream().map(Comparison::key).toList())
        .orElse(List.of());
  }

  /** The commands of both branches. */
  public List<List<Bytes>> commands() {
    List<List<Bytes>> all = new ArrayList<>(then);
    all.addAll(otherwise);
    return all;
  }

  /** Reads the parts of a request in their order. */
  private static final class Parser {
    private final Arguments request;
    private int at = 2;

    Parser(Arguments request) {
      this.request = request;
    }

    List<Comparison> comparisons() {
      List<Comparison> all = new ArrayList<>();
      while (!isAt("THEN")) {
        all.add(new Comparison(skip("NOT"), property(), next(), next()));
      }
      return all;
    }

    private Property property() {
      for (Property property : Property.values()) {
        if (skip(property.name())) {
          return property;
        }
      }
      throw expected("VERSION, VALUE, TOKEN or THEN");
    }

    List<List<Bytes>> branch(String keyword) {
      List<List<Bytes>> commands = new ArrayList<>();
      if (skip(keyword)) {
        while (at < request.size() && !isAt("ELSE")) {
          commands.add(command());
        }
      }
      return commands;
    }

    List<List<Bytes>> last(String keyword) {
      List<List<Bytes>> commands = branch(keyword);
      if (at < request.size()) {
        throw expected("only one " + keyword);
      }
      return commands;
    }

    private List<Bytes> command() {
      long count = Decimal.parse(request.get(at)).orElse(0);
      if (count < 1 || count >= request.size() - at) {
        throw expected("the number of words of a command");
      }
      List<Bytes> words = request.all().subList(at + 1, at + 1 + (int) count);
      if (isConditional(new Arguments(words))) {
        throw CommandError.of("SYNOD IF cannot be nested");
      }
      at += 1 + words.size();
      return words;
    }

    private Bytes next() {
      if (at == request.size()) {
        throw expected("the rest of a comparison");
      }
      return request.get(at++);
    }

    private boolean isAt(String keyword) {
      return at < request.size() && request.is(at, keyword);
    }

    private boolean skip(String keyword) {
      boolean isThere = isAt(keyword);
      at += isThere ? 1 : 0;
      return isThere;
    }

    private CommandError expected(String part) {
      return CommandError.formatted("expected %s at word %d: SYNOD IF %s", part, at + 1, SYNOPSIS);
    }
  }
}
