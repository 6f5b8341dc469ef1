package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class CompilerOptionsTest {
  /** A JVM refuses to start with an option that it does not know. */
  @Test
  void thisJvmTakesTheOptions() throws Exception {
    ProcessBuilder java = new ProcessBuilder(Jvm.program()).redirectErrorStream(true);
    java.command().addAll(CompilerOptions.all());
    java.command().add("-version");
    Process process = java.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertEquals(0, process.waitFor(), output);
    assertFalse(output.contains("CompileCommand"), output);
  }
}
