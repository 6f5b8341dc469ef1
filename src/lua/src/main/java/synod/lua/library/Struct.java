package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.ByteOutput;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code struct}: packs values like the fields of a structure in C. */
final class Struct {
  private static final int MAX_INTEGER_BYTES = 32;
  private static final int MAX_ALIGNMENT = 8;

  private final byte[] format;
  private int at;
  private boolean isBigEndian;
  private int alignment = 1;

  private Struct(LuaRun run, Bytes format) {
    run.charge(format.size() / 8);
    this.format = format.array();
  }

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    add(library, "pack", Struct::pack);
    add(library, "size", Struct::size);
    add(library, "unpack", Struct::unpack);
    return library;
  }

  static double unsigned(long value) {
    return value >= 0 ? value : (value >>> 1 | (value & 1)) * 2.0;
  }

  private boolean hasMore() {
    return at < format.length && format[at] != 0;
  }

  private char nextOption() {
    return (char) (format[at++] & 0xff);
  }

  private int readNumber(int otherwise) {
    if (at == format.length || !isDigit(format[at])) {
      return otherwise;
    }
    long number = 0;
    while (at < format.length && isDigit(format[at])) {
      number = 10 * number + format[at++] - '0';
      if (number > Integer.MAX_VALUE) {
        throw LuaException.message("integral size overflow");
      }
    }
    return (int) number;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  /** The bytes that the option takes, or 0 if that depends on the data. */
  private int sizeOf(char option) {
    return switch (option) {
      case 'b', 'B', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'f' -> 4;
      case 'l', 'L', 'T', 'd' -> 8;
      case 'c' -> readNumber(1);
      case 'i', 'I' -> {
        int size = readNumber(4);
        if (size > MAX_INTEGER_BYTES) {
          throw LuaException.message(
              "integral size " + size + " is larger than limit of " + MAX_INTEGER_BYTES);
        }
        yield size;
      }
      default -> 0;
    };
  }

  private int padding(long position, char option, int size) {
    if (size == 0 || option == 'c') {
      return 0;
    }
    int unit = Math.min(size, alignment);
    return (int) (unit - (position & unit - 1) & unit - 1);
  }

  /** Handles an option that stands for no value. */
  private void control(char option) {
    switch (option) {
      case ' ' -> {}
      case '<', '>' -> isBigEndian = option == '>';
      case '!' -> {
        alignment = readNumber(MAX_ALIGNMENT);
        if (Integer.bitCount(alignment) != 1) {
          throw LuaException.message("alignment " + alignment + " is not a power of 2");
        }
      }
      default -> throw LuaException.argument(1, "invalid format option '" + option + "'");
    }
  }

  private static Object pack(LuaRun run, Object[] arguments) {
    Struct struct = new Struct(run, LuaArguments.string(run, arguments, 1));
    ByteOutput output = new ByteOutput(run);
    int argument = 2;
    while (struct.hasMore()) {
      run.step(1);
      char option = struct.nextOption();
      int size = struct.sizeOf(option);
      output.write(0, struct.padding(output.size(), option, size), true);
      switch (option) {
        case 'b', 'B', 'h', 'H', 'l', 'L', 'T', 'i', 'I' ->
            output.write(integer(run, arguments, argument++), size, struct.isBigEndian);
        case 'x' -> output.write(0);
        case 'f' -> {
          int bits = Float.floatToIntBits((float) number(run, arguments, argument++));
          output.write(bits, size, struct.isBigEndian);
        }
        case 'd' -> {
          long bits = Double.doubleToLongBits(number(run, arguments, argument++));
          output.write(bits, size, struct.isBigEndian);
        }
        case 'c', 's' -> {
          Bytes text = LuaArguments.string(run, orNil(arguments, argument), argument);
          argument++;
          if (text.size() < size) {
            throw LuaException.argument(argument, "string too short");
          }
          output.write(text.array(), 0, size == 0 ? text.size() : size);
          if (option == 's') {
            output.write(0);
          }
        }
        default -> struct.control(option);
      }
    }
    return output.toBytes();
  }

  /** Pads the arguments with nil, because the errors of Redis call a missing argument nil. */
  private static Object[] orNil(Object[] arguments, int argument) {
    if (argument <= arguments.length) {
      return arguments;
    }
    Object[] longer = new Object[argument];
    Arrays.fill(longer, Lua.NIL);
    return longer;
  }

  private static double number(LuaRun run, Object[] arguments, int argument) {
    return LuaArguments.number(run, orNil(arguments, argument), argument);
  }

  private static long integer(LuaRun run, Object[] arguments, int argument) {
    double number = number(run, arguments, argument);
    return number >= 0x1p63 && number < 0x1p64
        ? Lua.integer(number - 0x1p63) | Long.MIN_VALUE
        : Lua.integer(number);
  }

  private static Object size(LuaRun run, Object[] arguments) {
    Struct struct = new Struct(run, LuaArguments.string(run, arguments, 1));
    long position = 0;
    while (struct.hasMore()) {
      run.step(1);
      char option = struct.nextOption();
      int size = struct.sizeOf(option);
      position += struct.padding(position, option, size) + size;
      if (option == 's' || (option == 'c' && size == 0)) {
        String name = option == 's' ? "s" : "c0";
        throw LuaException.argument(1, "option '" + name + "' has no fixed size");
      }
      if (!Character.isLetterOrDigit(option)) {
        struct.control(option);
      }
    }
    return (double) position;
  }

  private static Object unpack(LuaRun run, Object[] arguments) {
    Struct struct = new Struct(run, LuaArguments.string(run, arguments, 1));
    byte[] data = LuaArguments.string(run, arguments, 2).array();
    long position = LuaArguments.integer(run, arguments, 3, 1) - 1;
    if (position == -1) {
      throw LuaException.argument(3, "offset must be 1 or greater");
    }
    List<Object> values = new ArrayList<>();
    while (struct.hasMore()) {
      run.step(1);
      run.allocate(16);
      char option = struct.nextOption();
      int size = struct.sizeOf(option);
      position += struct.padding(position, option, size);
      require(data, position, size);
      int start = (int) position;
      switch (option) {
        case 'b', 'h', 'l', 'i' -> values.add((double) struct.read(data, start, size, true));
        case 'B', 'H', 'L', 'T', 'I' -> values.add(unsigned(struct.read(data, start, size, false)));
        case 'x' -> {}
        case 'f' ->
            values.add((double) Float.intBitsToFloat((int) struct.read(data, start, size, false)));
        case 'd' -> values.add(Double.longBitsToDouble(struct.read(data, start, size, false)));
        case 'c' -> {
          size = size == 0 ? previousSize(run, values) : size;
          require(data, position, size);
          values.add(StringLibrary.slice(run, data, start, start + size));
        }
        case 's' -> {
          while (start + size < data.length && data[start + size] != 0) {
            size++;
          }
          run.charge(size / 8);
          if (start + size >= data.length) {
            throw LuaException.message("unfinished string in data");
          }
          values.add(StringLibrary.slice(run, data, start, start + size));
          size++;
        }
        default -> struct.control(option);
      }
      position += size;
    }
    values.add(position + 1.0);
    return values.toArray();
  }

  private static void require(byte[] data, long position, int size) {
    if (size < 0 || position < 0 || position > data.length - size) {
      throw LuaException.argument(2, "data string too short");
    }
  }

  private static int previousSize(LuaRun run, List<Object> values) {
    int last = values.size() - 1;
    Double size = last < 0 ? null : Lua.number(run, values.get(last));
    if (size == null) {
      throw LuaException.message("format 'c0' needs a previous size");
    }
    values.remove(last);
    return (int) size.doubleValue();
  }

  private long read(byte[] data, int start, int size, boolean isSigned) {
    long value = 0;
    for (int index = 0; index < size; index++) {
      value = value << 8 | (data[isBigEndian ? start + index : start + size - 1 - index] & 0xff);
    }
    int unused = Long.SIZE - 8 * size;
    return isSigned && unused > 0 ? value << unused >> unused : value;
  }
}
