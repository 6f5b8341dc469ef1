package synod.lua.library;

import static synod.lua.library.Library.add;

import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.Numerals;

/**
 * The table {@code cjson} and its options. They belong to a run; Redis keeps them until it
 * restarts, so that a script there can depend on earlier ones.
 */
final class JsonOptions {
  /** Whether numbers that are infinite or not a number may be written, or appear as null. */
  enum Invalid {
    ERROR,
    ALLOWED,
    NULL
  }

  private static final Bytes NULL = Bytes.utf8("null");
  private static final int DEEPEST = 1000;

  boolean writesSparseLists;
  int sparseRatio = 2;
  int sparseSafe = 10;
  int encodeDepth = DEEPEST;
  int decodeDepth = DEEPEST;
  int precision = Numerals.PRECISION;
  Invalid encodeInvalid = Invalid.ERROR;
  boolean decodeInvalid = true;
  private boolean keepsBuffer = true;

  static JsonOptions of(LuaRun run) {
    return Library.stateOf(run).json();
  }

  static LuaTable createLibrary(Budget budget) {
    LuaTable library = new LuaTable(budget);
    library.put("_NAME", Bytes.utf8("cjson"));
    library.put("_VERSION", Bytes.utf8("2.1.0"));
    library.put("null", Lua.NULL);
    add(library, "decode", JsonDecoder::decode);
    add(library, "encode", JsonEncoder::encode);
    add(library, "encode_sparse_array", JsonOptions::sparseArray);
    add(library, "encode_max_depth", JsonOptions::encodeMaxDepth);
    add(library, "decode_max_depth", JsonOptions::decodeMaxDepth);
    add(library, "encode_number_precision", JsonOptions::numberPrecision);
    add(library, "encode_keep_buffer", JsonOptions::keepBuffer);
    add(library, "encode_invalid_numbers", JsonOptions::encodeInvalidNumbers);
    add(library, "decode_invalid_numbers", JsonOptions::decodeInvalidNumbers);
    return library;
  }

  private static int integer(LuaRun run, Object[] arguments, int number, int before, int most) {
    if (LuaArguments.isAbsent(arguments, number)) {
      return before;
    }
    long value = LuaArguments.integer(run, arguments, number);
    int least = number == 1 ? 1 : 0;
    if (value < least || value > most) {
      String range = "expected integer between " + least + " and " + most;
      throw LuaException.argument(number, range);
    }
    return (int) value;
  }

  /** A boolean, or one of the words "off" and "on". */
  private static boolean flag(LuaRun run, Object[] arguments, boolean before) {
    Object value = LuaArguments.get(arguments, 1);
    if (value instanceof Boolean flag) {
      return flag;
    }
    if (value == Lua.NIL) {
      return before;
    }
    String word = LuaArguments.word(run, arguments, 1);
    if (!word.equals("on") && !word.equals("off")) {
      throw LuaException.argument(1, "invalid option '" + word + "'");
    }
    return word.equals("on");
  }

  private static Object sparseArray(LuaRun run, Object[] arguments) {
    JsonOptions json = of(run);
    json.writesSparseLists = flag(run, arguments, json.writesSparseLists);
    json.sparseRatio = integer(run, arguments, 2, json.sparseRatio, Integer.MAX_VALUE);
    json.sparseSafe = integer(run, arguments, 3, json.sparseSafe, Integer.MAX_VALUE);
    return new Object[] {
      json.writesSparseLists, (double) json.sparseRatio, (double) json.sparseSafe
    };
  }

  private static Object encodeMaxDepth(LuaRun run, Object[] arguments) {
    of(run).encodeDepth = integer(run, arguments, 1, of(run).encodeDepth, Integer.MAX_VALUE);
    return (double) of(run).encodeDepth;
  }

  private static Object decodeMaxDepth(LuaRun run, Object[] arguments) {
    of(run).decodeDepth = integer(run, arguments, 1, of(run).decodeDepth, Integer.MAX_VALUE);
    return (double) of(run).decodeDepth;
  }

  private static Object numberPrecision(LuaRun run, Object[] arguments) {
    of(run).precision = integer(run, arguments, 1, of(run).precision, Numerals.PRECISION);
    return (double) of(run).precision;
  }

  private static Object keepBuffer(LuaRun run, Object[] arguments) {
    of(run).keepsBuffer = flag(run, arguments, of(run).keepsBuffer);
    return of(run).keepsBuffer;
  }

  private static Object encodeInvalidNumbers(LuaRun run, Object[] arguments) {
    Object value = LuaArguments.get(arguments, 1);
    if (value instanceof Bytes word && word.equals(NULL)) {
      of(run).encodeInvalid = Invalid.NULL;
    } else if (value != Lua.NIL) {
      of(run).encodeInvalid = flag(run, arguments, false) ? Invalid.ALLOWED : Invalid.ERROR;
    }
    return of(run).encodeInvalid == Invalid.NULL
        ? Bytes.utf8("null")
        : (Object) (of(run).encodeInvalid == Invalid.ALLOWED);
  }

  private static Object decodeInvalidNumbers(LuaRun run, Object[] arguments) {
    of(run).decodeInvalid = flag(run, arguments, of(run).decodeInvalid);
    return of(run).decodeInvalid;
  }
}
