package synod.commands;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import synod.base.Bytes;

/** The arguments of a command. The first one is its name. */
public final class Arguments {
  private static final int MAX_QUOTED_BYTES = 128;

  /** The second argument belongs to the name of these commands. */
  private static final List<String> PARENTS =
      List.of("synod", "script", "function", "object", "memory", "xgroup", "xinfo");

  /** By unsigned byte. */
  private static final byte[] LOWER_CASE = new byte[256];

  static {
    for (int i = 0; i < LOWER_CASE.length; i++) {
      LOWER_CASE[i] = lowerCase((byte) i);
    }
  }

  private final List<Bytes> arguments;

  public Arguments(List<Bytes> arguments) {
    this.arguments = arguments;
  }

  /** The name in lower case, with that of the subcommand: {@code synod lock}. */
  public String name() {
    String name = text(get(0));
    return size() > 1 && PARENTS.contains(name) ? name + " " + text(get(1)) : name;
  }

  private static String text(Bytes argument) {
    return new String(lowerCase(argument).array(), StandardCharsets.ISO_8859_1);
  }

  /** Names are ASCII. Other letters stay as they are. */
  public static Bytes lowerCase(Bytes argument) {
    byte[] lower = argument.array().clone();
    for (int i = 0; i < lower.length; i++) {
      lower[i] = LOWER_CASE[lower[i] & 0xff];
    }
    return Bytes.of(lower);
  }

  public static byte lowerCase(byte letter) {
    return letter >= 'A' && letter <= 'Z' ? (byte) (letter + 'a' - 'A') : letter;
  }

  /** Continues a hash with a word in lower case. */
  public static int hashIgnoringCase(int before, byte[] word) {
    int hash = before;
    for (byte letter : word) {
      hash = 31 * hash + LOWER_CASE[letter & 0xff];
    }
    return hash;
  }

  /** Whether a name in lower case has this word, in any case, at an offset. */
  public static boolean matchesIgnoringCase(byte[] name, int offset, byte[] word) {
    for (int i = 0; i < word.length; i++) {
      if (name[offset + i] != LOWER_CASE[word[i] & 0xff]) {
        return false;
      }
    }
    return true;
  }

  public List<Bytes> all() {
    return arguments;
  }

  public int size() {
    return arguments.size();
  }

  public Bytes get(int index) {
    return arguments.get(index);
  }

  /** The arguments from this index on. */
  public List<Bytes> from(int index) {
    return arguments.subList(index, arguments.size());
  }

  /** Whether an argument is this ASCII keyword; case does not matter. */
  public boolean is(int index, String keyword) {
    byte[] word = get(index).array();
    boolean isSame = word.length == keyword.length();
    for (int i = 0; isSame && i < word.length; i++) {
      isSame = LOWER_CASE[word[i] & 0xff] == LOWER_CASE[keyword.charAt(i) & 0xff];
    }
    return isSame;
  }

  /** Whether there is this keyword, and an argument after it. */
  public boolean isOption(int index, String keyword) {
    return index + 1 < size() && is(index, keyword);
  }

  /** The constant that an argument names; case does not matter. */
  public <T extends Enum<T>> Optional<T> choice(int index, T[] choices) {
    for (T choice : choices) {
      if (is(index, choice.name())) {
        return Optional.of(choice);
      }
    }
    return Optional.empty();
  }

  /** A keyword in capitals. */
  public String keyword(int index) {
    return get(index).utf8().toUpperCase(Locale.ROOT);
  }

  public long integer(int index) {
    return integer(get(index));
  }

  public static long integer(Bytes argument) {
    return Decimal.parse(argument).orElseThrow(CommandError::notAnInteger);
  }

  /** {@code problem} is the error for an argument that is no integer. */
  public long integer(int index, String problem) {
    return Decimal.parse(get(index)).orElseThrow(() -> CommandError.of(problem));
  }

  /** {@code problem} is the error for a smaller integer. */
  public long atLeast(int index, long least, String problem) {
    long number = integer(index);
    if (number < least) {
      throw CommandError.of(problem);
    }
    return number;
  }

  public double real(int index) {
    return Reals.parse(get(index)).orElseThrow(() -> CommandError.of("value is not a valid float"));
  }

  /** Converts all arguments from this index on. */
  public <T> List<T> map(int index, Function<Bytes, T> conversion) {
    return from(index).stream().map(conversion).toList();
  }

  /** The arguments must be pairs from this index on. */
  public void checkPairs(int index) {
    if ((size() - index) % 2 != 0) {
      throw wrongArity();
    }
  }

  public CommandError wrongArity() {
    return CommandError.of("wrong number of arguments for '" + name() + "' command");
  }

  /** The error of Redis for wrong options of a subcommand. */
  public CommandError wrongSubcommand() {
    return CommandError.of(
        "unknown subcommand or wrong number of arguments for '"
            + quoted(get(1))
            + "'. Try "
            + keyword(0)
            + " HELP.");
  }

  /** The beginning of an argument, for error messages. */
  public static String quoted(Bytes argument) {
    byte[] array = argument.array();
    return new String(array, 0, Math.min(MAX_QUOTED_BYTES, array.length), StandardCharsets.UTF_8);
  }
}
