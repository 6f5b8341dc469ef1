package synod.replica.api;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.storage.Backups;
import synod.store.tables.StateSummary;

/**
 * Makes backups that a client reads piece by piece. Each callback is called once, unless the store
 * fails before.
 */
public interface BackupSource {
  /** See {@link Backups#offer}. */
  void offer(BiConsumer<Snapshot, StateSummary> done, Consumer<String> refused);

  /** See {@link Backups#read}. */
  void read(long id, long offset, Consumer<Optional<Bytes>> then);
}
