package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.ByteOutput;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code cmsgpack}: packs values. {@link MessageReader} unpacks them. */
final class MessagePack {
  /** Tables that nest more deeply are packed as nil, as in Redis. */
  private static final int DEEPEST = 16;

  private static final long NOT_A_NUMBER = 0xFFF8_0000_0000_0000L;

  private final LuaRun run;
  private final ByteOutput output;

  private MessagePack(LuaRun run) {
    this.run = run;
    this.output = new ByteOutput(run);
  }

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    library.put("_NAME", Bytes.utf8("cmsgpack"));
    library.put("_VERSION", Bytes.utf8("lua-cmsgpack 0.4.0"));
    add(library, "pack", MessagePack::pack);
    add(library, "unpack", (run, arguments) -> unpack(run, arguments, 0, 0));
    add(library, "unpack_limit", MessagePack::unpackSome);
    add(library, "unpack_one", MessagePack::unpackOne);
    return library;
  }

  private static Object pack(LuaRun run, Object[] arguments) {
    if (arguments.length == 0) {
      throw LuaException.message("bad argument #0 to 'pack' (MessagePack pack needs input.)");
    }
    MessagePack message = new MessagePack(run);
    for (Object argument : arguments) {
      message.write(argument, 0);
    }
    return message.output.toBytes();
  }

  private void write(Object value, int depth) {
    run.step(1);
    run.charge(1);
    switch (value) {
      case Bytes text -> {
        writeSize(text.size(), 0xa0, 32, 0xd9);
        output.write(text);
      }
      case Boolean flag -> output.write(flag ? 0xc3 : 0xc2);
      case Double number -> writeNumber(number);
      case LuaTable table when depth < DEEPEST -> writeTable(table, depth + 1);
      default -> output.write(0xc0);
    }
  }

  /** Writes the size of a string or table, in the first byte if it is below the limit. */
  private void writeSize(int size, int small, int limit, int code) {
    if (size < limit) {
      output.write(small | size);
    } else if (size <= 0xff && code == 0xd9) {
      write(code, size, 1);
    } else {
      int medium = code == 0xd9 ? code + 1 : code;
      write(size <= 0xffff ? medium : medium + 1, size, size <= 0xffff ? 2 : 4);
    }
  }

  private void write(int code, long value, int size) {
    output.write(code);
    output.write(value, size, true);
  }

  private void writeNumber(double number) {
    long integer = Lua.integer(number);
    if (integer != number) {
      if (Double.isNaN(number)) {
        write(0xcb, NOT_A_NUMBER, 8);
      } else if ((float) number == number) {
        write(0xca, Float.floatToIntBits((float) number), 4);
      } else {
        write(0xcb, Double.doubleToLongBits(number), 8);
      }
    } else if (integer >= -32 && integer <= 127) {
      output.write((int) integer);
    } else if (integer > 0) {
      int power = integer <= 0xff ? 0 : integer <= 0xffff ? 1 : integer <= 0xffffffffL ? 2 : 3;
      write(0xcc + power, integer, 1 << power);
    } else {
      int power = integer >= -0x80 ? 0 : integer >= -0x8000 ? 1 : integer >= -1L << 31 ? 2 : 3;
      write(0xd0 + power, integer, 1 << power);
    }
  }

  private void writeTable(LuaTable table, int depth) {
    int count = 0;
    double largest = 0;
    boolean isList = true;
    for (int place = table.next(run, -1); place >= 0; place = table.next(run, place)) {
      run.step(1);
      count++;
      Object key = table.key(place);
      boolean isIndex =
          key instanceof Double number && number >= 1 && Lua.integer(number) == number;
      isList &= isIndex;
      largest = isIndex ? Math.max(largest, (Double) key) : largest;
    }
    if (isList && largest == count) {
      writeSize(count, 0x90, 16, 0xdc);
      for (int index = 1; index <= count; index++) {
        write(table.get((double) index), depth);
      }
      return;
    }
    writeSize(count, 0x80, 16, 0xde);
    for (int place = table.next(run, -1); place >= 0; place = table.next(run, place)) {
      write(table.key(place), depth);
      write(table.value(place), depth);
    }
  }

  private static Object unpackOne(LuaRun run, Object[] arguments) {
    return unpack(run, arguments, 1, LuaArguments.integer(run, arguments, 2, 0));
  }

  private static Object unpackSome(LuaRun run, Object[] arguments) {
    long limit = LuaArguments.integer(run, arguments, 2);
    return unpack(run, arguments, limit, LuaArguments.integer(run, arguments, 3, 0));
  }

  /** Without limit and offset returns all values; else first the next offset, or -1 at the end. */
  private static Object unpack(LuaRun run, Object[] arguments, long limit, long offset) {
    Bytes message = LuaArguments.string(run, arguments, 1);
    if (offset < 0 || limit < 0) {
      throw LuaException.message(
          "Invalid request to unpack with offset of "
              + (int) offset
              + " and limit of "
              + message.size()
              + ".");
    }
    if (offset > message.size()) {
      throw LuaException.message(
          "Start offset " + (int) offset + " greater than input length " + message.size() + ".");
    }
    boolean isAll = limit == 0 && offset == 0;
    MessageReader reader = new MessageReader(run, message.array(), (int) offset);
    List<Object> values = new ArrayList<>();
    while (reader.hasMore() && (isAll || values.size() < limit)) {
      run.allocate(16);
      values.add(reader.next());
    }
    if (!isAll) {
      values.add(0, reader.hasMore() ? (double) reader.offset() : -1.0);
    }
    return values.toArray();
  }
}
