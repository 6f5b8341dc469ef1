package synod.tools.console.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;

final class PassingBackupTest {
  private static final int PIECE = 1000;

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final PassingBackup passing = new PassingBackup(received);
  private final byte[] backup = backup();

  private static byte[] backup() {
    StateMachineFixture state = new StateMachineFixture();
    state.call("set a " + "x".repeat(5 * PIECE));
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (SnapshotWriter writer = new SnapshotWriter(state.store.tables())) {
      for (Optional<Bytes> next = writer.next(); next.isPresent(); next = writer.next()) {
        all.writeBytes(next.get().array());
      }
    }
    return all.toByteArray();
  }

  private void send() throws IOException {
    for (int from = 0; from < backup.length; from += PIECE) {
      passing.accept(Arrays.copyOfRange(backup, from, Math.min(backup.length, from + PIECE)));
    }
  }

  @Test
  void keepsOnlyTheLastPiece() throws IOException {
    send();
    assertTrue(received.size() >= backup.length - PIECE && received.size() < backup.length);

    passing.finish();
    assertArrayEquals(backup, received.toByteArray());
  }

  @Test
  void aDamagedBackupNeverArrivesWhole() {
    backup[backup.length - 1] ^= 1;

    assertThrows(
        StoreException.class,
        () -> {
          send();
          passing.finish();
        });

    assertTrue(received.size() < backup.length);
  }
}
