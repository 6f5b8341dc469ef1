package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The leadership of a task is released while the task runs. */
final class ResignationsTest extends ClientFixture {
  private HeldLock current;

  private void campaign(String name, LeaderTask first) {
    client
        .election("e", TIME_TO_LIVE)
        .whileLeading(
            name,
            leadership -> {
              current = leadership;
              events.add(name + " begins");
              try {
                first.run(leadership);
                local.block(1_000_000);
              } finally {
                local.block(500);
                events.add(name + " ends");
              }
            });
  }

  @Test
  void aReleaseByAnotherThreadEndsTheTaskBeforeItsSuccessorBegins() {
    campaign("a", leadership -> {});
    campaign("b", leadership -> {});
    pass(300);

    assertTrue(current.release().join());
    pass(300);

    assertEquals(List.of("a begins", "a ends", "b begins"), events);
    assertEquals(List.of(), local.warnings());
  }

  @Test
  void aTaskCanWaitForItsOwnRelease() {
    campaign("a", leadership -> assertTrue(leadership.release().join()));
    campaign("b", leadership -> {});
    pass(1_000);

    assertEquals(List.of("a begins", "a ends", "b begins"), events);
    assertEquals(List.of(), local.warnings());
  }

  @Test
  void aTaskThatClosesItsLeadershipAndFailsIsLoggedAndRunsOnceASecond() {
    client
        .election("e", TIME_TO_LIVE)
        .whileLeading(
            "a",
            leadership -> {
              try (leadership) {
                events.add("runs");
                throw new IllegalStateException("no database");
              }
            });
    pass(4_900);

    assertEquals(5, events.size());
    assertEquals(5, local.warnings().stream().filter(line -> line.contains("no database")).count());
  }
}
