package synod.lua.library;

import java.util.Locale;
import synod.base.Bytes;
import synod.lua.ByteOutput;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.Numerals;

/** The function {@code string.format}: the conversions of C's {@code printf}, and {@code %q}. */
final class StringFormat {
  private static final String FLAGS = "-+ #0";

  /** Strings from this size on are not padded, and keep their zero bytes. */
  private static final int LONG = 100;

  private final LuaRun run;
  private final byte[] template;
  private final ByteOutput output;
  private int at;

  private String flags = "";
  private int width;

  /** The digits after the point in the conversion, or -1. */
  private int precision;

  private StringFormat(LuaRun run, Bytes template) {
    this.run = run;
    this.template = template.array();
    this.output = new ByteOutput(run);
  }

  static Object format(LuaRun run, Object[] arguments) {
    Bytes template = LuaArguments.string(run, arguments, 1);
    run.charge(template.size() / 2);
    StringFormat format = new StringFormat(run, template);
    format.run(arguments);
    return format.output.toBytes();
  }

  private void run(Object[] arguments) {
    int argument = 1;
    while (at < template.length) {
      int next = template[at++];
      if (next != '%') {
        output.write(next);
      } else if (peek() == '%') {
        output.write(template[at++]);
      } else {
        argument++;
        if (argument > arguments.length) {
          throw LuaException.argument(argument, "no value");
        }
        run.charge(run.prices().scripts().conversion());
        readOptions();
        convert(arguments, argument);
      }
    }
  }

  private int peek() {
    return at < template.length ? template[at] : 0;
  }

  private void readOptions() {
    int start = at;
    while (peek() != 0 && FLAGS.indexOf(peek()) >= 0) {
      at++;
    }
    flags = new String(template, start, at - start, java.nio.charset.StandardCharsets.ISO_8859_1);
    if (flags.length() > FLAGS.length()) {
      throw LuaException.message("invalid format (repeated flags)");
    }
    width = readNumber();
    precision = -1;
    if (peek() == '.') {
      at++;
      precision = readNumber();
    }
    if (isDigit(peek())) {
      throw LuaException.message("invalid format (width or precision too long)");
    }
  }

  private int readNumber() {
    int number = 0;
    for (int digits = 0; digits < 2 && isDigit(peek()); digits++) {
      number = 10 * number + template[at++] - '0';
    }
    return number;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  private boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  private void convert(Object[] arguments, int argument) {
    int conversion = peek();
    at++;
    switch (conversion) {
      case 'c' -> {
        int character = (int) LuaArguments.integer(run, arguments, argument) & 0xff;
        pad("", character == 0 ? "" : String.valueOf((char) character), false);
      }
      case 'd', 'i' -> {
        long value = LuaArguments.integer(run, arguments, argument);
        integer(sign(value < 0), value < 0 ? Long.toUnsignedString(-value) : "" + value);
      }
      case 'u' ->
          integer("", Long.toUnsignedString(LuaArguments.integer(run, arguments, argument)));
      case 'o' -> {
        String digits = Long.toOctalString(LuaArguments.integer(run, arguments, argument));
        integer("", has('#') && !digits.startsWith("0") ? "0" + digits : digits);
      }
      case 'x', 'X' -> {
        long value = LuaArguments.integer(run, arguments, argument);
        String digits = Long.toHexString(value);
        boolean isUpper = conversion == 'X';
        String prefix = !has('#') || value == 0 ? "" : isUpper ? "0X" : "0x";
        integer(prefix, isUpper ? digits.toUpperCase(Locale.ROOT) : digits);
      }
      case 'e', 'E', 'f', 'g', 'G' ->
          real(conversion, LuaArguments.number(run, arguments, argument));
      case 'q' -> quote(LuaArguments.string(run, arguments, argument));
      case 's' -> string(LuaArguments.string(run, arguments, argument));
      default -> {
        String name = conversion == 0 ? "" : String.valueOf((char) (conversion & 0xff));
        throw LuaException.message("invalid option '%" + name + "' to 'format'");
      }
    }
  }

  private String sign(boolean isNegative) {
    return isNegative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
  }

  private void integer(String prefix, String digits) {
    if (precision < 0) {
      pad(prefix, digits, has('0'));
    } else {
      String text = precision == 0 && digits.equals("0") ? "" : digits;
      pad(prefix, "0".repeat(Math.max(0, precision - text.length())) + text, false);
    }
  }

  private void real(int conversion, double number) {
    int digits = precision < 0 ? 6 : precision;
    run.chargeFormatting(number);
    String text =
        switch (conversion | 0x20) {
          case 'e' -> Numerals.exponential(number, digits, has('#'));
          case 'f' -> Numerals.fixed(number, digits, has('#'));
          default -> Numerals.general(number, digits, has('#'));
        };
    boolean isUpper = conversion < 'a';
    pad(
        sign(Numerals.isNegative(number)),
        isUpper ? text.toUpperCase(Locale.ROOT) : text,
        has('0') && Double.isFinite(number));
  }

  private void pad(String prefix, String text, boolean withZeros) {
    int missing = Math.max(0, width - prefix.length() - text.length());
    if (has('-')) {
      output.write(prefix + text + " ".repeat(missing));
    } else if (withZeros) {
      output.write(prefix + "0".repeat(missing) + text);
    } else {
      output.write(" ".repeat(missing) + prefix + text);
    }
  }

  private void string(Bytes text) {
    if (precision < 0 && text.size() >= LONG) {
      output.write(text);
      return;
    }
    int size = 0;
    int most = precision < 0 ? text.size() : Math.min(text.size(), precision);
    while (size < most && text.array()[size] != 0) {
      size++;
    }
    int missing = Math.max(0, width - size);
    output.write(" ".repeat(has('-') ? 0 : missing));
    output.write(text.array(), 0, size);
    output.write(" ".repeat(has('-') ? missing : 0));
  }

  /** Writes the text so that Lua can read it back. */
  private void quote(Bytes text) {
    output.write('"');
    for (byte character : text.array()) {
      switch (character) {
        case '"', '\\', '\n' -> {
          output.write('\\');
          output.write(character);
        }
        case '\r' -> output.write("\\r");
        case 0 -> output.write("\\000");
        default -> output.write(character);
      }
    }
    output.write('"');
  }
}
