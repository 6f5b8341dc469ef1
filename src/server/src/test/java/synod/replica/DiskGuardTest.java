package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

class ResourceGuardTest {
  private static final Command PUT = Command.Call.of("set", "k", "k");
  private static final Command DELETE = Command.Call.of("del", "k");

  private long cached;
  private long used = 50;
  private long free = 10 * ResourceGuard.LOG_RESERVE;
  private long reclaimable = 50;
  private int rooms;
  private boolean isLimitInLog;
  private final ResourceGuard guard =
      new ResourceGuard(
          new ResourceGuard.Memory() {
            @Override
            public long used() {
              return used;
            }

            @Override
            public long fixed() {
              return used - cached;
            }

            @Override
            public long limit() {
              return 100;
            }

            @Override
            public boolean isLimitInLog() {
              return isLimitInLog;
            }
          },
          new ReplicaParts.Disk() {
            @Override
            public void run(Runnable task) {
              task.run();
            }

            @Override
            public long free() {
              return free;
            }

            @Override
            public long reclaimable() {
              return reclaimable;
            }

            @Override
            public void makeRoom() {
              rooms++;
            }
          });

  private static Command inSession(Command command) {
    return new SessionRequest.Execute(new Command.Numbered(new CommandId(1, 1, 1), command));
  }

  private Optional<Cause> refusal(Command command) {
    guard.check();
    return guard.refusal(command).map(NotDone::cause);
  }

  @Test
  void admitsAllCommandsWhileThereIsSpace() {
    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals(Optional.empty(), refusal(inSession(PUT)));
  }

  @Test
  void aFullCacheRefusesNothing() {
    used = 150;
    cached = 50;

    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals("", guard.full());
  }

  @Test
  void refusesAllButDeletesWhenTheMemoryIsFull() {
    used = 101;
    for (Command growing : List.of(PUT, inSession(PUT), Command.Call.of("incr", "k"))) {
      assertEquals(Optional.of(Cause.NO_MEMORY), refusal(growing), growing::toString);
    }
    assertEquals(Optional.empty(), refusal(DELETE));
    assertEquals(Optional.empty(), refusal(inSession(DELETE)));
    assertEquals(Optional.empty(), refusal(Command.Call.of("getdel", "k")));
  }

  @Test
  void leavesTheRefusalToALogThatHasTheLimit() {
    used = 101;
    isLimitInLog = true;

    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals("memory", guard.full());
    free = ResourceGuard.LOG_RESERVE;
    assertEquals(Optional.of(Cause.DISK_SHORT), refusal(PUT));
  }

  @Test
  void keepsAFloodOfLargeWritesOutOfTheLogOfAFullStore() {
    String value = "x".repeat(5 << 20);
    Command large = Command.Call.of("set", "k", value);
    used = 101;
    isLimitInLog = true;

    assertEquals(Optional.empty(), refusal(large));
    assertEquals(Optional.empty(), refusal(large));
    assertEquals(Optional.of(Cause.NO_MEMORY), refusal(large));
    assertEquals(Optional.of(Cause.NO_MEMORY), refusal(inSession(large)));
    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals(Optional.empty(), refusal(Command.Call.of("srem", "k", value)));

    used = 100;
    assertEquals(Optional.empty(), refusal(large));
    used = 101;
    for (int i = 0; i < 16; i++) {
      guard.check();
    }
    assertEquals(Optional.empty(), refusal(large));
  }

  @Test
  void aDeleteMakesRoomForScriptsBeforeTheNextCheck() {
    used = 101;
    guard.check();
    assertTrue(guard.isShort());

    used = 50;

    assertFalse(guard.isShort());
  }

  @Test
  void theReserveIsAnEighthOfTheMemoryAndNothingOfTheDisk() {
    used = 113;
    assertFalse(guard.hasReserve());
    used = 112;
    assertTrue(guard.hasReserve());

    free = ResourceGuard.LOG_RESERVE;
    guard.check();

    assertFalse(guard.hasReserve());
  }

  @Test
  void workersMayExceedTheMemoryByASixth() {
    used = 112;
    assertEquals(Command.Room.RESERVE, guard.roomWhileShort());
    used = 116;
    assertEquals(Command.Room.FULL, guard.roomWhileShort());
    used = 117;
    assertEquals(Command.Room.OVERFULL, guard.roomWhileShort());
  }

  @Test
  void refusesAllButDeletesWhenTheDiskIsTooFullForASnapshot() {
    free = ResourceGuard.LOG_RESERVE + used - 1;
    assertEquals(Optional.of(Cause.DISK_SHORT), refusal(PUT));
    assertEquals(Optional.empty(), refusal(DELETE));
    assertEquals(2, rooms);

    free++;

    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals(Optional.empty(), guard.shortOfDisk());
    assertEquals(2, rooms);

    reclaimable = 20;

    assertEquals(Optional.of(Cause.DISK_SHORT), refusal(PUT));

    free = ResourceGuard.LOG_RESERVE / 3;

    assertEquals(Optional.of(Cause.DISK_FULL), refusal(DELETE));
  }
}
