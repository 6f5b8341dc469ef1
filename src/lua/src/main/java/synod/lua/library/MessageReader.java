package synod.lua.library;

import synod.base.Bytes;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** Reads values in the format of MessagePack. */
final class MessageReader {
  /** Frames of Java for each level of tables. */
  private static final int FRAMES = 4;

  private final LuaRun run;
  private final byte[] message;
  private int at;

  MessageReader(LuaRun run, byte[] message, int offset) {
    this.run = run;
    this.message = message;
    this.at = offset;
  }

  boolean hasMore() {
    return at < message.length;
  }

  int offset() {
    return at;
  }

  Object next() {
    run.step(1);
    run.charge(3);
    int code = (int) read(1);
    if (code <= 0x7f || code >= 0xe0) {
      return (double) (byte) code;
    }
    if (code <= 0x8f) {
      return table(code & 0xf, true);
    }
    if (code <= 0x9f) {
      return table(code & 0xf, false);
    }
    if (code <= 0xbf) {
      return string(code & 0x1f);
    }
    return switch (code) {
      case 0xc0 -> Lua.NIL;
      case 0xc2 -> false;
      case 0xc3 -> true;
      case 0xc4, 0xc5, 0xc6 -> string(read(1 << (code - 0xc4)));
      case 0xca -> (double) Float.intBitsToFloat((int) read(4));
      case 0xcb -> Double.longBitsToDouble(read(8));
      case 0xcc, 0xcd, 0xce -> (double) read(1 << (code - 0xcc));
      case 0xcf -> Struct.unsigned(read(8));
      case 0xd0 -> (double) (byte) read(1);
      case 0xd1 -> (double) (short) read(2);
      case 0xd2 -> (double) (int) read(4);
      case 0xd3 -> (double) read(8);
      case 0xd9, 0xda, 0xdb -> string(read(1 << (code - 0xd9)));
      case 0xdc, 0xdd -> table(read(code == 0xdc ? 2 : 4), false);
      case 0xde, 0xdf -> table(read(code == 0xde ? 2 : 4), true);
      default -> throw LuaException.message("Bad data format in input.");
    };
  }

  private long read(int size) {
    require(size);
    long value = 0;
    for (int count = 0; count < size; count++) {
      value = value << 8 | (message[at++] & 0xff);
    }
    return value;
  }

  private void require(long size) {
    if (size > message.length - at) {
      throw LuaException.message("Missing bytes in input.");
    }
  }

  private Bytes string(long size) {
    require(size);
    at += (int) size;
    return StringLibrary.slice(run, message, at - (int) size, at);
  }

  private LuaTable table(long size, boolean hasKeys) {
    run.enter(FRAMES);
    try {
      LuaTable table = new LuaTable(run);
      for (long index = 1; index <= size; index++) {
        Object key = hasKeys ? next() : (Object) (double) index;
        table.put(key, next());
      }
      return table;
    } finally {
      run.leave(FRAMES);
    }
  }
}
