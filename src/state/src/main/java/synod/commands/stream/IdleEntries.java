package synod.commands.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Pending;

/**
 * The option {@code CLAIM} of {@code XREADGROUP}, for one group: a consumer takes over the pending
 * entries that have been idle longest. The cost depends on their number, and not on that of all
 * pending entries.
 */
final class IdleEntries {
  /** To visit so many pending entries costs about as much as to index one. */
  static final int SEARCHED_PER_INDEXED = 20;

  private final ConsumerGroup group;
  private final Portion portion;
  private final Database database;
  private final int searchedPerIndexed;

  private final List<StreamEntry> found = new ArrayList<>();
  private final List<EntryId> deleted = new ArrayList<>();

  IdleEntries(ConsumerGroup group, Portion portion, Database database, int searchedPerIndexed) {
    this.searchedPerIndexed = searchedPerIndexed;
    this.group = group;
    this.portion = portion;
    this.database = database;
  }

  /** With {@code CLAIM}, each entry also has its idle time and its earlier deliveries. */
  static Reply reply(StreamEntry entry, long idleMs, long deliveries) {
    return Reply.array(
        entry.id().reply(), entry.fieldsReply(), new Reply.Int(idleMs), new Reply.Int(deliveries));
  }

  /**
   * Gives the consumer at most {@code count} entries, and returns their replies. As in Redis, an
   * entry that the stream no longer has stays pending. It leaves the index, so that later calls
   * need not skip it again.
   */
  List<Reply> claim(Bytes consumer, long minIdleMs, long count) {
    long indexed = group.extendIndex(portion);
    group.byTime().scanUpTo(database.now() - minIdleMs, id -> gather(id) && found.size() < count);
    deleted.forEach(id -> group.byTime().remove(group.pending(id).orElseThrow()));
    if (found.isEmpty() && indexed * searchedPerIndexed > 0) {
      searchUnindexed(minIdleMs, indexed * searchedPerIndexed);
    }
    List<Reply> replies = new ArrayList<>(found.size());
    for (StreamEntry entry : found) {
      Pending old = group.pending(entry.id()).orElseThrow();
      group.assign(new Pending(entry.id(), consumer, database.now(), old.deliveries() + 1));
      replies.add(reply(entry, idleMs(old), old.deliveries()));
    }
    if (!found.isEmpty()) {
      group.setActive(consumer, database.now());
    }
    return replies;
  }

  /**
   * Finds one idle entry beyond an incomplete index, so that an empty reply does not hide it. The
   * look-up of a deleted entry counts as much as indexing it.
   */
  private void searchUnindexed(long minIdleMs, long maxVisits) {
    long[] left = {maxVisits};
    group.scanUnindexed(entry -> {
      if (entry.idle(database.now()) >= minIdleMs) {
        group.stream().get(entry.id()).ifPresent(found::add);
        left[0] -= searchedPerIndexed;
      }
      return found.isEmpty() && --left[0] > 0;
    });
  }

  private boolean gather(EntryId id) {
    Optional<StreamEntry> entry = group.stream().get(id);
    if (entry.isEmpty()) {
      deleted.add(id);
      return portion.add(0);
    }
    found.add(entry.get());
    return portion.add(entry.get());
  }

  /** Redis reports a released entry as idle since 1970. */
  private long idleMs(Pending entry) {
    return entry.isReleased()
        ? database.timeOfDay().orElse(database.now())
        : entry.idle(database.now());
  }
}
