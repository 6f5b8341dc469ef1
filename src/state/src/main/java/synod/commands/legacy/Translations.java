package synod.commands.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Decimal;

/** The edits with which a {@link Difference} translates a request. */
final class Translations {
  /**
   * No option, number or id. It takes the place of a word that an old level does not know, so the
   * present function fails at the same point, with the same error.
   */
  static final Bytes UNKNOWN = Bytes.utf8("?");

  private Translations() {}

  static Arguments first(int count, Arguments arguments) {
    return new Arguments(arguments.all().subList(0, Math.min(count, arguments.size())));
  }

  static Arguments replace(Arguments arguments, int index, Bytes word) {
    List<Bytes> edited = new ArrayList<>(arguments.all());
    edited.set(index, word);
    return new Arguments(edited);
  }

  /** Replaces the chosen arguments from an index on. */
  static Arguments replaceEach(Arguments arguments, int from, IntPredicate isChosen, Bytes word) {
    List<Bytes> edited = new ArrayList<>(arguments.all());
    IntStream.range(from, edited.size()).filter(isChosen).forEach(at -> edited.set(at, word));
    return new Arguments(edited);
  }

  /** The index after {@code numkeys key ...}; that after the request if the number is wrong. */
  static int afterKeys(Arguments arguments, int index) {
    long keys = Decimal.parse(arguments.get(index)).orElse(0);
    return keys > 0 && keys < arguments.size() - index ? index + 1 + (int) keys : arguments.size();
  }
}
