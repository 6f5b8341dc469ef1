package synod.heap;

import java.util.Locale;

/** A kind of memory that clients hold. The table of accounts in the manual is made from these. */
public enum Account {
  INPUT(1, "bytes that have arrived and are not parsed yet", "the replica does not read ahead"),
  REQUESTS(
      2,
      "parsed requests, open transactions and their watched keys",
      "connections run one request at a time; a large one waits in a queue, or gets `BUSY`"),
  COMMANDS(
      3,
      "requests that wait for the log or a quorum",
      "connections run one request at a time; one of more than 2 KiB waits in a queue"),
  RIDING(
      1,
      "replies and frozen states of reads that ride on a write",
      "the write waits; `BUSY` for a read that has grown since"),
  RESULTS(
      2,
      "answers and events of applied slots, until the event loop delivers them",
      "`ANSWERLOST`; subscribers are disconnected, and caches end"),
  ANSWERS(
      1,
      "large replies of writes, until their clients take them",
      "writes that return much data wait in a queue; then `ANSWERLOST`"),
  REPLIES(2, "large replies of reads, while they are written", "the read waits in a queue"),
  OUTPUT(
      1,
      "encoded bytes that the network has not taken",
      "replies and messages are written in small pieces"),
  MESSAGES(
      1,
      "messages for subscribers, watchers and caches",
      "watchers read the history later; a slow cache is emptied"),
  SUBSCRIPTIONS(
      1,
      "subscriptions, and the keys that caches track",
      "`OOM` for a subscription; the largest cache loses keys"),
  FROZEN(1, "old records that only a slow read still needs", "nothing: the read has begun");

  /** The own parts of all accounts add up to this number. */
  public static final int PARTS = 16;

  private final int parts;
  private final String content;
  private final String whenFull;

  Account(int parts, String content, String whenFull) {
    this.parts = parts;
    this.content = content;
    this.whenFull = whenFull;
  }

  /** How many of the {@link #PARTS} are its own. */
  public int parts() {
    return parts;
  }

  public String content() {
    return content;
  }

  /** What happens while it is full, before a client is disconnected. */
  public String whenFull() {
    return whenFull;
  }

  /** Its name in {@code INFO}, the log and the manual. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
