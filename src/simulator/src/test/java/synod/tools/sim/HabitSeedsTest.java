package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Worlds with habits. {@code -Dsim.habits=N} tries more seeds. */
class HabitSeedsTest {
  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("sim.habits", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachProgramGetsItsReplies(long seed) {
    assertEquals(List.of(), new HabitsRun().apply(seed));
  }
}
