package synod.links;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.util.Collections;

/** The calls of the C library that Java has no method for. */
final class Libc {
  private Libc() {}

  /** Whether the calling thread has got these new namespaces: unshare(2). */
  static boolean unshare(int flags) {
    return call("unshare", flags) == 0;
  }

  /** Does nothing if the process has ended: kill(2). */
  static void kill(int pid, int signal) {
    call("kill", pid, signal);
  }

  @SuppressWarnings("restricted") // the functions take and return only ints
  private static int call(String function, Integer... arguments) {
    Linker linker = Linker.nativeLinker();
    MemoryLayout[] ints =
        Collections.nCopies(arguments.length, JAVA_INT).toArray(MemoryLayout[]::new);
    try {
      return (int)
          linker
              .downcallHandle(
                  linker.defaultLookup().findOrThrow(function),
                  FunctionDescriptor.of(JAVA_INT, ints))
              .invokeWithArguments((Object[]) arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call " + function, e);
    }
  }
}
