package synod.tools.console.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.console.remote.Address;
import synod.tools.top.View;
import synod.tools.top.ViewLine;

class TopKeysTest {
  private final View view = new View(List.of(1, 2), ViewLine.Symbols.ASCII);

  @TempDir Path directory = Path.of("");

  private String message() {
    return view.lines(new View.Moment(80, 24, "", 0)).get(21).toString();
  }

  private void await(String message) {
    awaitUntil(() -> message + ", not " + message(), () -> message().equals(message));
  }

  /** Who knows vi presses k to move up, and k again. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its launcher is a shell script")
  void killsOnlyAfterAYes() throws Exception {
    Path killed = directory.resolve("killed");
    Path script = directory.resolve("launcher.sh");
    Files.writeString(script, "#!/bin/sh\necho $* >> " + killed + "\n");
    assertTrue(script.toFile().setExecutable(true));
    TopKeys keys = new TopKeys(() -> List.of(new Address(1, "127.0.0.1", 1)), view, script);

    keys.press('k');
    assertEquals("kill -9 the process of replica 1? y or n", message());
    keys.press('k');
    assertEquals("replica 1 is not killed", message());
    assertFalse(Files.exists(killed));

    keys.press('k');
    keys.press('y');
    await("replica 1 is killed");
    assertEquals("kill 1\n", Files.readString(killed));
    keys.close();
  }
}
