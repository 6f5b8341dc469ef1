package synod.store.keys;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.store.log.Command.CallLimits;
import synod.store.members.StoredCapacities;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * Runs the short reads of one set of tables. The reads between two slots use one {@link Keyspace}
 * in turn, as the commands of a slot do. The lock of the tables guards it.
 */
public final class ReadView {
  private final Tables tables;
  private final Keyspace.Helpers helpers;
  private final Supplier<StoredCapacities> capacities;

  /**
   * The keyspace that the next read can reuse. It holds no records, and is valid until the next
   * slot is applied.
   */
  private @Nullable Keyspace idle;

  public ReadView(Tables tables, Keyspace.Helpers helpers, Supplier<StoredCapacities> capacities) {
    this.tables = tables;
    this.helpers = helpers;
    this.capacities = capacities;
  }

  public Tables tables() {
    return tables;
  }

  public Keyspace.Helpers helpers() {
    return helpers;
  }

  /**
   * Runs a query while the caller holds the lock of the tables. {@code reading.isFrozen()} must be
   * false, since a frozen read may return its reply in pages, which would go on using the shared
   * keyspace.
   */
  @SuppressWarnings("ReferenceEquality")
  public Reply read(Query query, CallLimits limits, Keyspace.Reading reading) {
    Keyspace keys = idle;
    idle = null; // the keyspace is not reused if the read throws
    if (keys != null && keys.before == StateSummary.read(tables)) {
      keys.beginRead(limits, reading);
    } else {
      keys = Keyspace.readOnly(tables, helpers, limits, reading);
      keys.limit().begin(capacities.get());
    }
    Reply reply = query.run(keys);
    idle = keys.recycle() ? keys : null;
    return reply;
  }
}
