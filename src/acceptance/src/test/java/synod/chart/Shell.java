package synod.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/** What a script has printed on both of its outputs, and how it has ended. */
record Shell(int exitCode, String output) {
  static Shell run(String script) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
    // No test may reach the cluster of the person who runs it.
    builder.environment().put("KUBECONFIG", "target/no-kubeconfig");
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Shell(process.waitFor(), output);
  }
}
