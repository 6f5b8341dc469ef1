package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import synod.process.Await;
import synod.tools.console.Commands;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Daemon;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.TransferCommands;

/** A console that runs some lines on a thread of its own. */
final class RunningImport implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 90;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final FutureTask<Boolean> result;

  /** The console waits while {@code listener} hears of a line of its output. */
  RunningImport(int port, Consumer<String> listener, String... lines) {
    PrintStream out =
        new PrintStream(output, true, UTF_8) {
          @Override
          public void print(String line) {
            super.print(line);
            listener.accept(line);
          }
        };
    Screen screen = new Screen(out, 0, Screen.Style.PLAIN);
    Commands commands =
        new Commands(
            new ClusterClient(List.of(new Address(1, "127.0.0.1", port))),
            screen,
            new Commands.Locations(Path.of("run-cluster.sh"), Path.of("target")),
            TransferCommands::new);
    result = new FutureTask<>(() -> List.of(lines).stream().allMatch(commands::run));
    Daemon.start("console", result);
  }

  String output() {
    return output.toString(UTF_8);
  }

  RunningImport await(String text) {
    await(() -> output().contains(text));
    return this;
  }

  void await(BooleanSupplier condition) {
    Await.closely(
        "progress of the import",
        () -> {
          boolean hasEnded = result.isDone();
          boolean holds = condition.getAsBoolean();
          assertTrue(holds || !hasEnded, this::output);
          return holds;
        },
        this::output);
  }

  void succeeds() throws Exception {
    assertTrue(result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS), this::output);
  }

  void failsWith(String... texts) throws Exception {
    assertTrue(!result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS), this::output);
    assertTrue(
        List.of(texts).stream().allMatch(output().replaceAll(" +", " ")::contains), output());
  }

  @Override
  public void close() {
    result.cancel(true);
  }
}
