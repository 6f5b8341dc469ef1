package synod.tools.console.backup;

import java.io.IOException;
import java.io.OutputStream;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.store.SnapshotAudit;
import synod.store.encoding.MalformedException;

/**
 * Verifies a backup on its way to a pipe, without a copy on a disk. The last piece leaves only when
 * all is sound, so the receiver of a damaged backup gets one that a restore refuses.
 */
public final class PassingBackup {
  private final SnapshotAudit audit = new SnapshotAudit();
  private final OutputStream out;
  private byte[] held = {};

  public PassingBackup(OutputStream out) {
    this.out = out;
  }

  /** Throws a {@link StoreException} if the piece is damaged. */
  public void accept(byte[] piece) throws IOException {
    try {
      audit.accept(Bytes.of(piece));
    } catch (MalformedException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
    out.write(held);
    held = piece;
  }

  /** Throws a {@link StoreException} unless the backup is whole and sound. */
  public void finish() throws IOException {
    if (!audit.isComplete()) {
      throw damaged("it ends too early");
    }
    if (audit.flaw().isPresent()) {
      throw damaged(audit.flaw().get());
    }
    out.write(held);
    out.flush();
  }

  private static StoreException damaged(String why) {
    return new StoreException("the copy is damaged: " + why);
  }
}
