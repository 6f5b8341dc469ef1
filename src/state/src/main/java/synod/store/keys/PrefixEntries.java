package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Usage;
import synod.store.tables.ReadNeedsSlot;
import synod.store.tables.StoredValue;
import synod.store.tables.VersionCounter;

/**
 * The read of {@code SYNOD ENTRIES}: a version, then the key, version and value of each string with
 * a prefix. The result reflects all changes before that version, and no others. The version is that
 * of a whole slot, so this read must not run between the commands of one.
 *
 * @param shownBy the command whose access rules decide which keys the user may see
 */
public record PrefixEntries(Bytes prefix, Usage shownBy) implements Query {
  /**
   * The maximum number of keys with the prefix. Keys of other types and keys that the user may not
   * read count too, since each costs a visit.
   */
  private static final int MAX_KEYS = 100_000;

  @Override
  public Reply run(Keyspace keys) {
    try {
      StagedSpace space = keys.databases().current();
      checkCount(space.order());
      return read(space, keys);
    } catch (CommandError error) {
      return new Reply.Failure(error.reply(keys.dialect()).text());
    } catch (ReadNeedsSlot due) {
      return Reply.NEEDS_SLOT;
    }
  }

  private void checkCount(KeyOrder order) {
    long beyond = order.rank(prefix) + MAX_KEYS;
    if (beyond < order.size() && order.nameAt(beyond).startsWith(prefix)) {
      throw CommandError.formatted(
          "more than %d keys have this prefix: use a longer one, or SCAN", MAX_KEYS);
    }
  }

  /**
   * Builds the reply with the name, version and value of each readable string with the prefix.
   * Scans the records directly, since {@link Keyspace#scan} would also walk over the expired keys
   * that follow the prefix.
   */
  private Reply read(StagedSpace space, Keyspace keys) {
    MemoryLimit memory = MemoryLimit.ofReply(keys);
    List<Reply> items = new ArrayList<>();
    items.add(new Reply.Int(VersionCounter.highest(keys.tables()) + 1));
    space
        .order()
        .scan(
            prefix,
            (name, record) -> {
              if (!name.startsWith(prefix)) {
                return false;
              }
              Bytes head = record.head();
              if (StoredValue.isString(head)
                  && keys.rights().mayRead(name, shownBy)
                  && space.isAlive(head)) {
                memory.add(Long.BYTES);
                items.add(memory.bulk(name));
                items.add(new Reply.Int(StoredValue.version(head)));
                items.add(memory.bulk(record.value()));
              }
              return true;
            });
    return new Reply.Array(items);
  }

  @Override
  public List<Single> commands() {
    return List.of();
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public List<Bytes> keys() {
    return List.of();
  }
}
