package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.replica.platform.Disk;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

class DiskGuardTest {
  private static final Command PUT = Command.Call.of("set", "k", "k");
  private static final Command DELETE = Command.Call.of("del", "k");

  private long used = 50;
  private long free = 10 * DiskGuard.LOG_RESERVE;
  private long reclaimable = 50;
  private int rooms;
  private final DiskGuard guard =
      new DiskGuard(
          () -> used,
          new Disk() {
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
  void aShortDiskRefusesEachKindOfCommandThatAddsData() {
    free = DiskGuard.LOG_RESERVE;
    for (Command growing : List.of(PUT, inSession(PUT), Command.Call.of("incr", "k"))) {
      assertEquals(Optional.of(Cause.DISK_SHORT), refusal(growing), growing::toString);
    }
    assertEquals(Optional.empty(), refusal(inSession(DELETE)));
    assertEquals(Optional.empty(), refusal(Command.Call.of("getdel", "k")));
    assertEquals(Command.SpacePressure.FULL, guard.pressure());
  }

  @Test
  void aDeleteMakesRoomForScriptsBeforeTheNextCheck() {
    free = DiskGuard.LOG_RESERVE + used - 1;
    guard.check();
    assertTrue(guard.isShort());

    used--;

    assertFalse(guard.isShort());
    assertEquals(Command.SpacePressure.FREE, guard.pressure());
  }

  @Test
  void refusesAllButDeletesWhenTheDiskIsTooFullForASnapshot() {
    free = DiskGuard.LOG_RESERVE + used - 1;
    assertEquals(Optional.of(Cause.DISK_SHORT), refusal(PUT));
    assertEquals(Optional.empty(), refusal(DELETE));
    assertEquals(2, rooms);

    free++;

    assertEquals(Optional.empty(), refusal(PUT));
    assertEquals(Optional.empty(), guard.describeShortage());
    assertEquals(2, rooms);

    reclaimable = 20;

    assertEquals(Optional.of(Cause.DISK_SHORT), refusal(PUT));

    free = DiskGuard.LOG_RESERVE / 3;

    assertEquals(Optional.of(Cause.DISK_FULL), refusal(DELETE));
  }
}
