package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class CompilerOptionsTest {
  /** A JVM refuses to start with an option that it does not know. */
  @Test
  void thisJvmTakesTheOptions() throws Exception {
    String output = java("-version");

    assertFalse(output.contains("CompileCommand"), output);
  }

  /** The options name private methods of the JDK. A JVM ignores a name that it does not know. */
  @Test
  void theCreationOfALambdaIsInlinedWhateverItsProfile() throws Exception {
    String output =
        java(
            "-Xbatch",
            "-XX:-TieredCompilation",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:CompileCommand=PrintInlining," + CreatesLambdas.class.getName() + "::capture",
            "-cp",
            System.getProperty("java.class.path"),
            CreatesLambdas.class.getName());

    List<String> calls =
        output.lines().filter(line -> line.contains("DirectMethodHandle::")).toList();
    assertFalse(calls.isEmpty(), output);
    assertEquals(List.of(), calls.stream().filter(call -> !call.contains("force inline")).toList());
  }

  private static String java(String... arguments) throws Exception {
    ProcessBuilder java = new ProcessBuilder(Jvm.program()).redirectErrorStream(true);
    java.command().addAll(CompilerOptions.all());
    java.command().addAll(List.of(arguments));
    Process process = java.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  static final class CreatesLambdas {
    static void main() {
      for (long value = 0; value < 100_000; value++) {
        capture(value).getAsLong();
      }
    }

    private static LongSupplier capture(long value) {
      return () -> value;
    }
  }
}
