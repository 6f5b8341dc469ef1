package synod.server.pubsub;

import java.util.List;
import synod.commands.Reply;
import synod.heap.SharedBytes;
import synod.server.pubsub.MessageQueue.Message;
import synod.store.events.SlotEvents.KeyChange;

/** The messages of {@code SYNOD WATCH}. */
final class WatchMessages {
  /** The version of a message that the history cannot give again. */
  static final long NO_VERSION = Long.MIN_VALUE;

  private static final Reply LOST = Reply.text("lost");
  private static final Reply MARK = Reply.text("mark");

  private WatchMessages() {}

  static Message of(KeyChange change) {
    return new Message(reply(change), new SharedBytes(memoryOf(change)), change.version());
  }

  static long memoryOf(KeyChange change) {
    return (long) MessageQueue.OVERHEAD + change.key().size() + change.record().size();
  }

  /** The watches go on, but the client has to read its keys again. */
  static Message lost(long next) {
    return new Message(notice(LOST, next), new SharedBytes(MessageQueue.OVERHEAD), NO_VERSION);
  }

  /** It stands after all changes before this version, and before all others. */
  static Message mark(long next) {
    return new Message(notice(MARK, next), new SharedBytes(MessageQueue.OVERHEAD), next - 1);
  }

  static boolean isMark(Message message) {
    return message.reply().equals(notice(MARK, message.version() + 1));
  }

  /** A swap of the database is {@code lost}. */
  private static Reply reply(KeyChange change) {
    return change.event().equals(KeyChange.SWAPPED)
        ? notice(LOST, change.version() + 1)
        : new Reply.Message(items(change));
  }

  /**
   * {@code set key version value}, {@code gone key version}, or {@code all-gone version}. The value
   * is nil unless it is a string.
   */
  static List<Reply> items(KeyChange change) {
    Reply version = new Reply.Int(change.version());
    if (change.isOfAllKeys()) {
      return List.of(Reply.text("all-gone"), version);
    }
    Reply key = new Reply.Bulk(change.key());
    return change.record().isPresent()
        ? List.of(Reply.text("set"), key, version, Reply.of(change.value()))
        : List.of(Reply.text("gone"), key, version);
  }

  private static Reply notice(Reply kind, long version) {
    return new Reply.Message(List.of(kind, new Reply.Int(version)));
  }
}
