package synod.lua.library;

import static synod.lua.library.Library.add;

import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.ByteOutput;
import synod.lua.Expression.Constant;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.Metamethods;

/** The table {@code table}. */
final class TableLibrary {
  /** Frames of Java for each level of the recursion in {@link #sort}. */
  private static final int FRAMES = 3;

  private TableLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    add(library, "concat", TableLibrary::concatenate);
    add(library, "foreach", TableLibrary::forEach);
    add(library, "foreachi", TableLibrary::forEachInList);
    add(library, "getn", (run, values) -> (double) LuaArguments.table(values, 1).length());
    add(library, "insert", TableLibrary::insert);
    add(library, "maxn", TableLibrary::largestKey);
    add(library, "remove", TableLibrary::remove);
    add(library, "setn", TableLibrary::setLength);
    add(library, "sort", TableLibrary::sort);
    return library;
  }

  private static Object concatenate(LuaRun run, Object[] arguments) {
    Bytes separator = LuaArguments.string(run, arguments, 2, Bytes.EMPTY);
    LuaTable table = LuaArguments.table(arguments, 1);
    long first = (int) LuaArguments.integer(run, arguments, 3, 1);
    long last =
        LuaArguments.isAbsent(arguments, 4)
            ? table.length()
            : (int) LuaArguments.integer(run, arguments, 4);
    ByteOutput output = new ByteOutput(run);
    for (long index = first; index <= last; index++) {
      run.step(1);
      Bytes text = Lua.string(run, table.get((double) index));
      if (text == null) {
        String type = Lua.typeName(table.get((double) index));
        throw LuaException.message(
            "invalid value (" + type + ") at index " + index + " in table for 'concat'");
      }
      output.write(text);
      if (index < last) {
        output.write(separator);
      }
    }
    return output.toBytes();
  }

  private static Object insert(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    int end = table.length() + 1;
    if (arguments.length == 2) {
      table.put((double) end, arguments[1]);
      return Lua.NONE;
    }
    if (arguments.length != 3) {
      throw LuaException.message("wrong number of arguments to 'insert'");
    }
    int position = (int) LuaArguments.integer(run, arguments, 2);
    run.step(Math.max(0, (long) end - position));
    run.charge(Math.max(0, (long) end - position) / 2);
    for (int index = end; index > position; index--) {
      table.put((double) index, table.get((double) index - 1));
    }
    table.put((double) position, arguments[2]);
    return Lua.NONE;
  }

  private static Object remove(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    int length = table.length();
    int position = (int) LuaArguments.integer(run, arguments, 2, length);
    if (position < 1 || position > length) {
      return Lua.NONE;
    }
    Object removed = table.get((double) position);
    run.step(length - position);
    run.charge((length - position) / 2);
    for (int index = position; index < length; index++) {
      table.put((double) index, table.get(index + 1.0));
    }
    table.put((double) length, Lua.NIL);
    return removed;
  }

  private static Object setLength(LuaRun run, Object[] arguments) {
    throw LuaException.message("'setn' is obsolete");
  }

  private static Object largestKey(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    double largest = 0;
    for (int place = table.next(run, -1); place >= 0; place = table.next(run, place)) {
      run.step(1);
      largest = table.key(place) instanceof Double key ? Math.max(largest, key) : largest;
    }
    return largest;
  }

  /** Calls the function for each entry until it returns something. */
  private static Object forEach(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    LuaFunction function = LuaArguments.function(arguments, 2);
    for (int place = table.next(run, -1); place >= 0; place = table.next(run, place)) {
      run.step(1);
      Object[] entry = {table.key(place), table.value(place)};
      Object result = Lua.first(Metamethods.call(run, function, entry, Constant.NIL));
      if (result != Lua.NIL) {
        return result;
      }
    }
    return Lua.NONE;
  }

  private static Object forEachInList(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    LuaFunction function = LuaArguments.function(arguments, 2);
    int length = table.length();
    for (double index = 1; index <= length; index++) {
      run.step(1);
      Object[] entry = {index, table.get(index)};
      Object result = Lua.first(Metamethods.call(run, function, entry, Constant.NIL));
      if (result != Lua.NIL) {
        return result;
      }
    }
    return Lua.NONE;
  }

  private static Object sort(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    Object order =
        LuaArguments.isAbsent(arguments, 2) ? Lua.NIL : LuaArguments.function(arguments, 2);
    new Sort(run, table, order).sort(1, table.length());
    return Lua.NONE;
  }

  /**
   * Quicksort with the median of three, as Lua does it. The sort is not stable, and equal elements
   * must end in the same order as in Redis.
   */
  private record Sort(LuaRun run, LuaTable table, Object order) {
    void sort(int from, int to) {
      run.enter(FRAMES);
      try {
        sortRange(from, to);
      } finally {
        run.leave(FRAMES);
      }
    }

    private void sortRange(int from, int to) {
      int first = from;
      int last = to;
      while (first < last) {
        orderPair(first, last);
        if (last - first == 1) {
          break;
        }
        int middle = (first + last) / 2;
        if (!orderPair(first, middle)) {
          orderPair(middle, last);
        }
        if (last - first == 2) {
          break;
        }
        int pivot = partition(first, last, middle);
        if (pivot - first < last - pivot) {
          sort(first, pivot - 1);
          first = pivot + 1;
        } else {
          sort(pivot + 1, last);
          last = pivot - 1;
        }
      }
    }

    /** Exchanges two elements if they are in the wrong order; returns whether they were. */
    private boolean orderPair(int low, int high) {
      boolean isWrong = isLess(at(high), at(low));
      if (isWrong) {
        exchange(low, high);
      }
      return isWrong;
    }

    /** Moves what is less than the middle element before it, and returns its new place. */
    private int partition(int first, int last, int middle) {
      Object pivot = at(middle);
      exchange(middle, last - 1);
      int low = first;
      int high = last - 1;
      while (true) {
        low++;
        while (isLess(at(low), pivot)) {
          checkOrder(low <= last);
          low++;
        }
        high--;
        while (isLess(pivot, at(high))) {
          checkOrder(high >= first);
          high--;
        }
        if (high < low) {
          exchange(last - 1, low);
          return low;
        }
        exchange(low, high);
      }
    }

    private static void checkOrder(boolean isInRange) {
      if (!isInRange) {
        throw LuaException.message("invalid order function for sorting");
      }
    }

    private Object at(int index) {
      return table.get((double) index);
    }

    private void exchange(int a, int b) {
      Object value = at(a);
      table.put((double) a, at(b));
      table.put((double) b, value);
    }

    private boolean isLess(Object a, Object b) {
      run.step(1);
      run.charge(run.prices().scripts().exchange());
      if (order != Lua.NIL) {
        Object[] pair = {a, b};
        return Lua.isTrue(Lua.first(Metamethods.call(run, order, pair, Constant.NIL)));
      }
      try {
        return Metamethods.less(run, a, b);
      } catch (LuaException error) {
        throw error.closed();
      }
    }
  }
}
