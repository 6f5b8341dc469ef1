package synod.commands;

import java.util.function.LongUnaryOperator;
import synod.base.Bytes;

/**
 * Limits what a command gathers in memory. The methods throw a {@link CommandError} past it, unless
 * the command belongs to a script that can {@linkplain ScriptCredit borrow} more.
 */
public final class MemoryLimit {
  private final int overhead;
  private final RefusalCode code;
  private final long most;
  private final LongUnaryOperator lender;
  private long left;

  private MemoryLimit(long bytes, int overhead, RefusalCode code, LongUnaryOperator lender) {
    this.lender = lender;
    this.left = bytes;
    this.overhead = overhead;
    this.code = code;
    this.most = bytes;
  }

  /** For a reply that waits in memory as a whole. */
  public static MemoryLimit ofReply(Database database) {
    return ofReply(database, overhead(database), RefusalCode.LARGE_REPLY);
  }

  /** The same for the entries of a stream. */
  public static MemoryLimit ofEntries(Database database) {
    return ofReply(database, overhead(database), RefusalCode.LARGE_ENTRIES);
  }

  /** The same for the groups or consumers of a stream, which no count limits. */
  public static MemoryLimit ofConsumers(Database database) {
    return ofReply(database, overhead(database), RefusalCode.MANY_CONSUMERS);
  }

  /** The same for the values of several keys. The request has paid for what surrounds them. */
  public static MemoryLimit ofValues(Database database) {
    return ofReply(database, 0, RefusalCode.LARGE_VALUES);
  }

  private static MemoryLimit ofReply(Database database, int overhead, RefusalCode code) {
    return new MemoryLimit(database.limits().maxReply(), overhead, code, lender(database));
  }

  private static LongUnaryOperator lender(Database database) {
    return missing -> database.credit().lendForCall(missing);
  }

  private static int overhead(Database database) {
    return database.prices().heap().replyItem();
  }

  public static MemoryLimit none() {
    return new MemoryLimit(Integer.MAX_VALUE, 0, RefusalCode.COMMAND_MEMORY, missing -> 0);
  }

  /** For what a command needs until it ends. */
  public static MemoryLimit ofWork(Database database) {
    return ofWork(database, database.prices().heap().gatheredItem());
  }

  /** The same for members with scores, which are sorted or indexed. */
  public static MemoryLimit ofScored(Database database) {
    return ofWork(database, database.prices().heap().scoredItem());
  }

  private static MemoryLimit ofWork(Database database, int overhead) {
    return new MemoryLimit(
        database.limits().maxMemory(), overhead, RefusalCode.COMMAND_MEMORY, lender(database));
  }

  /** Counts an item, and returns true. */
  public boolean add(int size) {
    left -= overhead + size;
    left += left < 0 ? lender.applyAsLong(-left) : 0;
    if (left < 0) {
      throw code.error(most);
    }
    return true;
  }

  public boolean add(Bytes item) {
    return add(item.size());
  }

  /** An item of the reply. */
  public Reply bulk(Bytes item) {
    add(item);
    return new Reply.Bulk(item);
  }
}
