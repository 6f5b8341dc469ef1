package synod.system;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP. The JDK offers that only in {@code sun.misc} (JEP 260), which the compiler
 * refuses with {@code --release}.
 */
public final class HangupSignal {
  private static final long CHECK_MS = 500;

  /** The signal can arrive just before or just after the terminal closes. */
  private static final Duration SAME_EVENT = Duration.ofSeconds(5);

  private HangupSignal() {}

  /**
   * Runs {@code reload} on a new thread at each signal, if the system has that signal. Runs {@code
   * end} if a signal comes with the loss of the controlling terminal. A process that outlives its
   * terminal without a signal, as after {@code disown}, only reloads from then on.
   */
  public static void handle(Runnable reload, Runnable end) {
    if (OperatingSystem.IS_WINDOWS) {
      return;
    }
    AtomicLong lastSignal = new AtomicLong(System.nanoTime() - SAME_EVENT.toNanos());
    if (hasTerminal()) {
      Thread watch = new Thread(() -> watchTerminal(lastSignal, end), "synod-terminal");
      watch.setDaemon(true);
      watch.start();
    }
    install(() -> {
      lastSignal.set(System.nanoTime());
      reload.run();
    });
  }

  private static void watchTerminal(AtomicLong lastSignal, Runnable end) {
    try {
      long lastSeen = System.nanoTime();
      while (hasTerminal()) {
        lastSeen = System.nanoTime();
        TimeUnit.MILLISECONDS.sleep(CHECK_MS);
      }
      for (long waited = 0; waited < SAME_EVENT.toMillis(); waited += CHECK_MS) {
        if (lastSeen - lastSignal.get() < SAME_EVENT.toNanos()) {
          end.run();
          return;
        }
        TimeUnit.MILLISECONDS.sleep(CHECK_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean hasTerminal() {
    try {
      new FileInputStream("/dev/tty").close();
      return true;
    } catch (IOException none) {
      return false;
    }
  }

  private static void install(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      InvocationHandler calls =
          (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
              return method.invoke(action, arguments);
            }
            action.run();
            return null;
          };
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("HUP"),
              Proxy.newProxyInstance(
                  HangupSignal.class.getClassLoader(), new Class<?>[] {handler}, calls));
    } catch (ReflectiveOperationException e) {
      LoggerFactory.getLogger(HangupSignal.class)
          .warn(
              "SIGHUP will not reload the settings, since this JVM cannot handle it: {}",
              Objects.requireNonNullElse(e.getCause(), e).toString());
    }
  }
}
