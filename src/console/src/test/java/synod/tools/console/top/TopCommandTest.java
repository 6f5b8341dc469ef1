package synod.tools.console.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;

final class TopCommandTest extends ConsoleFixture {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ctrlCAsASignalEndsTheViewWithoutAnError(boolean isBeforeTheView) throws Exception {
    AtomicBoolean isDue = new AtomicBoolean(!isBeforeTheView);
    try (FakeReplica replica = new FakeReplica(asked -> FakeReplica.items());
        Terminal terminal =
            new LineDisciplineTerminal(
                "test", "xterm", OutputStream.nullOutputStream(), StandardCharsets.UTF_8) {
              @Override
              public void flush() {
                super.flush();
                if (isDue.getAndSet(false)) {
                  raise(Signal.INT);
                }
              }
            }) {
      ClusterClient client = new ClusterClient(List.of(replica.address(1)));
      TopCommand top = new TopCommand(client, screen, new Launcher(Launcher.NONE, screen));
      top.useTerminal(terminal);
      terminal.handle(Terminal.Signal.INT, signal -> Thread.currentThread().interrupt());
      String attributes = terminal.getAttributes().toString();
      if (isBeforeTheView) {
        terminal.raise(Terminal.Signal.INT);
      }

      top.command().run(List.of());

      assertFalse(Thread.interrupted());
      assertEquals(attributes, terminal.getAttributes().toString());
      terminal.raise(Terminal.Signal.INT);
      assertTrue(Thread.interrupted(), "the handler of the prompt is back");
    }
  }
}
