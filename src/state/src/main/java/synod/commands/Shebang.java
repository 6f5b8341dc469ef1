package synod.commands;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import synod.base.Bytes;

/**
 * The first line of a script, if it begins with {@code #!}. It names the language, and may have
 * flags (Redis documentation, "Redis Lua API reference", Script flags).
 *
 * @param end where the code begins; the end of the line belongs to it, so that lines keep their
 *     numbers
 * @param isReadOnly whether the script may only read: the flag {@code no-writes}
 * @param problem what is wrong with the options, or nothing
 */
public record Shebang(int end, boolean isReadOnly, String problem) {
  private static final String FLAGS = "flags=";

  /** Throws a {@link CommandError} if the line does not end, or names another language. */
  public static Shebang of(Bytes text) {
    byte[] array = text.array();
    if (array.length < 2 || array[0] != '#' || array[1] != '!') {
      return new Shebang(0, false, "");
    }
    int end = 2;
    while (end < array.length && array[end] != '\n') {
      end++;
    }
    if (end == array.length) {
      throw CommandError.of("Invalid script shebang");
    }
    String line = new String(array, 2, end - 2, StandardCharsets.UTF_8);
    String[] arguments = line.split(" ", -1);
    if (!arguments[0].equals("lua")) {
      throw CommandError.of("Unexpected engine in script shebang: " + arguments[0]);
    }
    return options(end, List.of(arguments).subList(1, arguments.length));
  }

  private static Shebang options(int end, List<String> arguments) {
    boolean isReadOnly = false;
    for (String option : arguments.stream().filter(argument -> !argument.isBlank()).toList()) {
      if (!option.startsWith(FLAGS)) {
        return new Shebang(end, false, "Unknown lua shebang option: " + option);
      }
      String flags = option.substring(FLAGS.length()).strip();
      for (String flag : flags.isEmpty() ? new String[0] : flags.split(",", -1)) {
        if (ScriptFlag.find(flag).isEmpty()) {
          return new Shebang(end, false, "Unexpected flag in script shebang: " + flag);
        }
        isReadOnly |= flag.equals(ScriptFlag.NO_WRITES.text());
      }
    }
    return new Shebang(end, isReadOnly, "");
  }

  Bytes code(Bytes text) {
    return end == 0 ? text : Bytes.of(Arrays.copyOfRange(text.array(), end, text.size()));
  }

  /** Refuses a script with unknown options. */
  public void check() {
    if (!problem.isEmpty()) {
      throw CommandError.of(problem);
    }
  }
}
