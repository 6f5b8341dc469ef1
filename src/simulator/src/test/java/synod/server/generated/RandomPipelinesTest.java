package synod.server.generated;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each {@link Conversation} gets the {@link Transcript} that it gets from Valkey. */
@Tag("full")
final class RandomPipelinesTest extends GeneratorFixture {
  @Test
  void randomPipelinesAnswerAsInValkey(@TempDir Path directory)
      throws IOException, InterruptedException {
    Comparison.run(this::connectAt, directory, 300, Conversation::ofOnePipeline);
  }

  @Test
  @Tag("limits")
  void severalClientsHearWhatTheyHearFromValkey(@TempDir Path directory)
      throws IOException, InterruptedException {
    Comparison.run(this::connectAt, directory, 300, Conversation::ofSeveralClients);
  }

  /** The place fixes the line too, so that a shortened conversation has the same one. */
  private Link connectAt(int place) {
    return Link.of(connect(machine(1 + place % 3), anyLine(new Random(place))));
  }
}
