package synod.lua.library;

import java.util.ArrayDeque;
import java.util.Deque;
import synod.base.Bytes;
import synod.lua.ByteOutput;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The function {@code cjson.encode}. It keeps its own stack, because tables may nest deeply. */
final class JsonEncoder {
  private final LuaRun run;
  private final JsonOptions options;
  private final ByteOutput output;
  private final Deque<Level> open = new ArrayDeque<>();

  private JsonEncoder(LuaRun run) {
    this.run = run;
    this.options = JsonOptions.of(run);
    this.output = new ByteOutput(run);
  }

  /** A table that is not yet complete: a list up to its length, or an object if that is 0. */
  private static final class Level {
    final LuaTable table;
    final int length;
    int written;
    int place = -1;

    Level(LuaTable table, int length) {
      this.table = table;
      this.length = length;
    }
  }

  static Object encode(LuaRun run, Object[] arguments) {
    if (arguments.length != 1) {
      throw LuaException.argument(1, "expected 1 argument");
    }
    JsonEncoder encoder = new JsonEncoder(run);
    encoder.write(arguments[0]);
    while (!encoder.open.isEmpty()) {
      encoder.writeNext(encoder.open.element());
    }
    return encoder.output.toBytes();
  }

  /** Writes the next element of a table, or its end. */
  private void writeNext(Level level) {
    run.step(1);
    boolean isList = level.length > 0;
    level.place = isList ? level.written : level.table.next(run, level.place);
    if (isList ? level.written == level.length : level.place < 0) {
      output.write(isList ? ']' : '}');
      open.pop();
      return;
    }
    if (level.written++ > 0) {
      output.write(',');
    }
    if (isList) {
      write(level.table.get((double) level.written));
    } else {
      writeKey(level.table.key(level.place));
      write(level.table.value(level.place));
    }
  }

  private void writeKey(Object key) {
    if (key instanceof Double number) {
      output.write('"');
      writeNumber(number);
      output.write('"');
    } else if (key instanceof Bytes text) {
      writeString(text);
    } else {
      throw cannot(key, "table key must be a number or string");
    }
    output.write(':');
  }

  private void write(Object value) {
    if (value instanceof Bytes text) {
      writeString(text);
    } else if (value instanceof Double number) {
      writeNumber(number);
    } else if (value instanceof LuaTable table) {
      if (open.size() >= options.encodeDepth) {
        throw LuaException.message(
            "Cannot serialise, excessive nesting (" + (open.size() + 1) + ")");
      }
      int length = lengthOfList(table);
      output.write(length > 0 ? '[' : '{');
      open.push(new Level(table, length));
    } else if (value == Lua.NIL || value == Lua.NULL) {
      output.write("null");
    } else if (value instanceof Boolean) {
      output.write(value.toString());
    } else {
      throw cannot(value, "type not supported");
    }
  }

  private static LuaException cannot(Object value, String reason) {
    return LuaException.message("Cannot serialise " + Lua.typeName(value) + ": " + reason);
  }

  /** The largest key if all keys are positive integers, or else 0. */
  private int lengthOfList(LuaTable table) {
    double largest = 0;
    double count = 0;
    for (int place = table.next(run, -1); place >= 0; place = table.next(run, place)) {
      run.step(1);
      if (!(table.key(place) instanceof Double number
          && number >= 1
          && Math.floor(number) == number)) {
        return 0;
      }
      largest = Math.max(largest, number);
      count++;
    }
    boolean isSparse =
        options.sparseRatio > 0
            && largest > count * options.sparseRatio
            && largest > options.sparseSafe;
    if (isSparse && !options.writesSparseLists) {
      throw cannot(table, "excessively sparse array");
    }
    return isSparse ? 0 : (int) largest;
  }

  private void writeNumber(double number) {
    if (Double.isFinite(number)) {
      run.chargeFormatting(number);
      output.write(run.format(number, options.precision));
      return;
    }
    switch (options.encodeInvalid) {
      case NULL -> output.write("null");
      case ALLOWED -> output.write(Double.isNaN(number) ? "nan" : number < 0 ? "-inf" : "inf");
      case ERROR -> throw cannot(number, "must not be NaN or Inf");
    }
  }

  private void writeString(Bytes text) {
    run.step(text.size() / 8);
    output.write('"');
    for (byte character : text.array()) {
      int escape = "\b\t\n\f\r\"/\\".indexOf(character);
      if (escape >= 0) {
        output.write('\\');
        output.write("btnfr\"/\\".charAt(escape));
      } else if ((character >= 0 && character < ' ') || character == 127) {
        run.charge(4);
        output.write("\\u00");
        output.write(Character.forDigit(character >> 4, 16));
        output.write(Character.forDigit(character & 0xf, 16));
      } else {
        output.write(character);
      }
    }
    output.write('"');
  }
}
