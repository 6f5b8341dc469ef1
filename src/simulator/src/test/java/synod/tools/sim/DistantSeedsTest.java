package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** {@code -Dsim.distant=N} runs more seeds. */
class DistantSeedsTest {
  @Test
  void noFaultBreaksAnInvariantWhileConfirmationsOverlap() {
    DistantRun run = new DistantRun();

    List<String> failures =
        LongStream.rangeClosed(1, Long.getLong("sim.distant", 8))
            .boxed()
            .flatMap(seed -> run.apply(seed).stream().skip(1).map(why -> seed + ": " + why))
            .toList();

    assertEquals(List.of(), failures);
  }
}
