package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.ServerFixture;

@Tag("full")
final class TrainingLoadTest extends ServerFixture {
  /** A refused command would leave the classes that run it out of the archive. */
  @Test
  void aReplicaRefusesNoneOfItsCommands() throws IOException {
    assertEquals(0, TrainingLoad.run(server.port(), Duration.ZERO));
  }
}
