package synod.commands.hash;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;

/**
 * The end of a command: {@code FIELDS count field...}.
 *
 * @param items the fields, or fields and values in turn
 */
record FieldList(List<Bytes> items) {
  private static final String WRONG_COUNT =
      "numfields should be greater than 0 and match the provided number of fields";

  /** Reads a list that stands directly after the key. */
  static FieldList afterKey(Arguments arguments) {
    return afterKey(arguments, WRONG_COUNT);
  }

  /** {@code wrongCount} is the error if the count is not that of the fields. */
  static FieldList afterKey(Arguments arguments, String wrongCount) {
    if (!arguments.is(2, "FIELDS")) {
      throw CommandError.of("Mandatory argument FIELDS is missing or not at the right position");
    }
    return at(2, 1, arguments, wrongCount);
  }

  /**
   * A list with options around it.
   *
   * @param start the index of {@code FIELDS}
   * @param end the index after the list
   * @param each the number of arguments for each field
   */
  record Among(Arguments arguments, List<Bytes> options, int start, int end, int each) {
    private static final List<String> OPTIONS =
        List.of("EX PX EXAT PXAT KEEPTTL PERSIST NX XX GT LT FNX FXX".split(" ", -1));

    /** The options begin at {@code from}. As in Redis 8, they may go on after the list. */
    static Among find(Arguments arguments, int from, int each) {
      int start =
          IntStream.range(from, arguments.size() - 1)
              .filter(at -> arguments.is(at, "FIELDS"))
              .findFirst()
              .orElseThrow(() -> CommandError.of(WRONG_COUNT));
      int end = end(arguments, start, each);
      List<Bytes> options = new ArrayList<>(arguments.all().subList(from, start));
      options.addAll(arguments.from(end));
      return new Among(arguments, options, start, end, each);
    }

    /** Anything but an option after the counted fields makes the count wrong, as in Valkey. */
    private static int end(Arguments arguments, int start, int each) {
      long count = Decimal.parse(arguments.get(start + 1)).orElse(0);
      long end = start + 2 + Math.min(count, arguments.size()) * each;
      boolean optionFollows =
          count > 0
              && end < arguments.size()
              && OPTIONS.stream().anyMatch(option -> arguments.is((int) end, option));
      return optionFollows ? (int) end : arguments.size();
    }

    /** Throws a {@link CommandError} if the count is wrong. */
    FieldList list() {
      return at(start, each, new Arguments(arguments.all().subList(0, end)), WRONG_COUNT);
    }
  }

  private static FieldList at(int start, int each, Arguments arguments, String wrongCount) {
    long count = arguments.integer(start + 1);
    List<Bytes> items = arguments.from(start + 2);
    if (count < 1 || count > items.size() || count * each != items.size()) {
      throw CommandError.of(wrongCount);
    }
    return new FieldList(items);
  }

  /** An array with a reply for each item. */
  Reply answer(Function<Bytes, Reply> reply) {
    List<Reply> replies = new ArrayList<>(items.size());
    items.forEach(item -> replies.add(reply.apply(item)));
    return new Reply.Array(replies);
  }
}
