package synod.lua;

import org.jspecify.annotations.Nullable;

/**
 * A value of the type thread. A run has no second Java stack on which a function could pause, so a
 * coroutine keeps a stack of its own: for each unfinished node and call, what is left to do. A
 * {@link Walk} fills that stack, and {@link #resume} runs its entries until it is empty or the
 * coroutine yields.
 *
 * <ol>
 *   <li>Functions in Java run on the Java stack, and so do the functions that they call. As in Lua
 *       5.1, nothing can yield inside {@code pcall}, a metamethod or the iterator of a loop.
 *   <li>Only one call of a coroutine is on the Java stack at a time. So while it runs, only its
 *       largest function counts towards the depth of the run.
 *   <li>While it is suspended, the run is charged for the memory of its whole stack. While it runs,
 *       at most {@link #UNPAID_CALLS} calls are not charged yet.
 * </ol>
 *
 * <p>Source: Lua 5.1 Reference Manual, 2.11.
 */
public final class Coroutine implements Lua.Numbered {
  /**
   * {@code coroutine.yield}. A coroutine recognises it, so it runs only where nothing can yield.
   */
  public static final LuaFunction YIELD =
      (run, arguments) -> {
        throw LuaException.plain("attempt to yield across metamethod/C-call boundary");
      };

  /** Frames of Java between the caller of {@link #resume} and a node. */
  private static final int FRAMES = 10;

  /** The calls on one stack, as {@code LUAI_MAXCALLS} in Lua 5.1. */
  private static final int MAX_CALLS = 20_000;

  private static final int UNPAID_CALLS = 64;

  /** The number of a coroutine that only serves {@link #callOnHeap}, and that no script sees. */
  private static final int UNSEEN = 0;

  public enum Status {
    SUSPENDED,
    RUNNING,
    /** It has resumed another one. */
    NORMAL,
    DEAD
  }

  /** What is left to do with a result. It may push more, and returns the next result. */
  interface Next {
    Object with(Object result);

    /** Called with an error instead of a result. Returns the error for the entry below. */
    default LuaException failed(LuaException error) {
      return error;
    }
  }

  /** {@code size} counts this entry, those below it, and the values that they keep. */
  private record Entry(Next next, long size, @Nullable Entry below) {}

  private final LuaRun run;
  private final int number;
  private Status status = Status.SUSPENDED;
  private @Nullable Entry top;
  private long paidSize;

  /** The Java frames that the largest function so far has needed. */
  private int frames;

  private int calls;

  public Coroutine(LuaRun run, LuaClosure function) {
    this(run, function, run.nextNumber());
    run.keepAllMemory();
    run.allocate(run.prices().scripts().coroutineBytes());
    payForStack();
  }

  private Coroutine(LuaRun run, LuaClosure function, int number) {
    this.run = run;
    this.number = number;
    push(arguments -> enter(function, Lua.all(arguments), false), 0);
  }

  /**
   * Calls a function with a stack of this kind, so that a recursion can be deeper than the Java
   * stack. The script sees no coroutine: this one cannot yield, and its errors keep their callers.
   */
  static Object callOnHeap(LuaRun run, LuaClosure function, Object[] arguments) {
    Coroutine stack = new Coroutine(run, function, UNSEEN);
    stack.status = Status.RUNNING;
    int reserve = run.reserve;
    run.enter(FRAMES);
    // Otherwise each level of a recursion through pcall would need a stack of its own.
    run.reserve = reserve / 2;
    try {
      return stack.work(arguments);
    } catch (LuaException error) {
      throw stack.unwind(error);
    } finally {
      run.reserve = reserve;
      run.leave(FRAMES + stack.frames);
      run.release(stack.paidSize * run.prices().scripts().coroutineBytes());
    }
  }

  @Override
  public int number() {
    return number;
  }

  public Status status() {
    return status;
  }

  /**
   * Runs a suspended coroutine, and returns what it yields or returns.
   *
   * @throws LuaException for the error that has ended it
   */
  public Object resume(Object[] arguments) {
    run.enter(FRAMES + frames);
    Coroutine caller = run.coroutine;
    switchFrom(caller, Status.NORMAL, this);
    try {
      return work(arguments);
    } catch (LuaException error) {
      throw unwind(error).closed();
    } finally {
      switchFrom(this, top == null ? Status.DEAD : Status.SUSPENDED, caller);
      run.leave(FRAMES + frames);
    }
  }

  private void switchFrom(@Nullable Coroutine last, Status ofLast, @Nullable Coroutine next) {
    if (last != null) {
      last.status = ofLast;
    }
    if (next != null) {
      next.status = Status.RUNNING;
    }
    run.coroutine = next;
  }

  private Object work(Object[] arguments) {
    Object result = arguments;
    for (Entry entry = top; entry != null && status == Status.RUNNING; entry = top) {
      run.step(run.prices().scripts().walk());
      top = entry.below();
      result = entry.next().with(result);
    }
    payForStack();
    return result;
  }

  /** Charges the run for the largest stack that it has had while it was suspended. */
  private void payForStack() {
    long unpaid = Math.max(0, size() - paidSize);
    run.allocate(unpaid * run.prices().scripts().coroutineBytes());
    paidSize += unpaid;
  }

  private LuaException unwind(LuaException thrown) {
    LuaException error = thrown;
    for (; top != null; top = top.below()) {
      error = top.next().failed(error);
    }
    return error;
  }

  /**
   * The next result goes to {@code next}. {@code values} is how many values that keeps meanwhile.
   */
  void push(Next next, int values) {
    top = new Entry(next, size() + 1 + values, top);
  }

  private long size() {
    return top == null ? 0 : top.size();
  }

  // ---------------------------------------------------------------- calls

  /** Begins a call. {@code isTail}: it takes the place of the function that has made it. */
  Object call(FunctionCall.Pending call, boolean isTail) {
    Object function = call.function;
    Object[] arguments = call.arguments;
    if (Metamethods.handler(run, function, Metamethods.Event.CALL) instanceof LuaFunction handler) {
      arguments = Lua.prepend(function, arguments);
      function = handler;
    }
    if (function == YIELD && number != UNSEEN) {
      status = Status.SUSPENDED;
      push(results -> results, 0); // even after a tail call, it is not dead yet
      return arguments;
    }
    if (!(function instanceof LuaClosure closure)) {
      return call.finish(run);
    }
    if (!isTail) {
      push(new Site(call.site()), 0);
    }
    return enter(closure, arguments, isTail);
  }

  private Object enter(LuaClosure function, Object[] arguments, boolean isTail) {
    FunctionCode code = function.code();
    if (calls == MAX_CALLS) {
      throw LuaException.message("stack overflow");
    }
    run.enter(Math.max(0, code.frames - frames));
    frames = Math.max(frames, code.frames);
    push(new Body(isTail), code.locals + arguments.length);
    if (++calls % UNPAID_CALLS == 0) {
      payForStack();
    }
    return new Walk(function.frame(run, arguments), this).start(code.body);
  }

  /** Waits for a function, as {@link FunctionCall#evalAll} does. */
  private record Site(FunctionCall call) implements Next {
    @Override
    public Object with(Object results) {
      return results;
    }

    @Override
    public LuaException failed(LuaException error) {
      return call.leftBy(error);
    }
  }

  /** Waits for the body of a function, as {@link LuaClosure#call} does. */
  private final class Body implements Next {
    private final boolean isTail;

    Body(boolean isTail) {
      this.isTail = isTail;
    }

    @Override
    public Object with(Object result) {
      calls--;
      if (result instanceof FunctionCall.Pending next) {
        return call(next, true);
      }
      return result == Walk.PROCEED ? Lua.NONE : result;
    }

    @Override
    public LuaException failed(LuaException error) {
      return isTail ? error.closed() : error;
    }
  }
}
