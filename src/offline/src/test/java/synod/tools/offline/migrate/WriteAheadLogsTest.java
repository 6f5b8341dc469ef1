package synod.tools.offline.migrate;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;

class WriteAheadLogsTest {
  private static final int FULL = 1;
  private static final int RECYCLED = 5;

  @TempDir Path database = Path.of("");

  /** Two records; RocksDB checks their content itself. */
  private void write(int firstType, int secondType) throws IOException {
    ByteBuffer log = ByteBuffer.allocate(24).order(ByteOrder.LITTLE_ENDIAN);
    for (int type : new int[] {firstType, secondType}) {
      log.putInt(0).putShort((short) 5).put((byte) type).put(new byte[] {9, 9, 9, 9, 9});
    }
    Files.write(database.resolve("000004.log"), log.array());
  }

  @Test
  void recordsOfKnownTypesPass() throws IOException {
    write(FULL, FULL);

    WriteAheadLogs.check(database);
  }

  @Test
  void aRecordThatRocksDbWouldReadForEverIsDamage() throws IOException {
    write(FULL, RECYCLED);

    assertThrows(StoreException.class, () -> WriteAheadLogs.check(database));
  }
}
