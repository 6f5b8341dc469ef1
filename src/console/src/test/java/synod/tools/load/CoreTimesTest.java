package synod.tools.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CoreTimesTest {
  @Test
  void idleTimeDoesNotCountAndThatOfGuestsOnlyOnce() {
    assertEquals(
        Optional.of(new CoreTimes(231, 128)), CoreTimes.parse("cpu  1 2 4 8 16 32 64 128 1 2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "cpu  1 2 3 4", "cpu0 1 2 3 4 5 6 7 8", "cpu  1 2 3 4 5 6 7 x"})
  void anotherLineTellsNothing(String line) {
    assertEquals(Optional.empty(), CoreTimes.parse(line));
  }

  @Test
  void onlyTheTimeBetweenTwoLooksCounts() {
    CoreTimes before = new CoreTimes(1_000, 900);

    assertEquals(0.25, new CoreTimes(1_200, 950).stolenSince(before));
    assertEquals(0, before.stolenSince(before));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void linuxTellsTheTimes() {
    assertTrue(CoreTimes.now().isPresent());
  }
}
