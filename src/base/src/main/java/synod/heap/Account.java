package synod.heap;

import java.util.Locale;

/** A kind of memory that clients hold. The table of accounts in the manual is made from these. */
public enum Account {
  INPUT(1, "bytes that have arrived and are not parsed yet", "the replica does not read ahead"),
  REQUESTS(
      2,
      "parsed requests, open transactions and their watched keys",
      "connections run one request at a time; a request above 16 KiB is queued"),
  COMMANDS(
      3,
      "requests that wait for the log or a quorum",
      "connections run one request at a time; a request above 2 KiB is queued"),
  RIDING(
      1,
      "replies of piggybacked reads, and the old versions of data that these reads need",
      "writes wait for earlier reads; a piggybacked read that needs more memory gets `BUSY`"),
  RESULTS(
      2,
      "replies and notifications that wait for the event loop to deliver them",
      "large replies become `ANSWERLOST`; subscribers are disconnected;"
          + " client-side caches are invalidated"),
  ANSWERS(
      1,
      "large replies of writes, until their clients read them",
      "writes with large replies are queued; as a last resort, replies become `ANSWERLOST`"),
  REPLIES(2, "large replies of reads, while they are sent", "reads with large replies are queued"),
  OUTPUT(
      1,
      "encoded bytes not yet written to a socket",
      "replies and messages are written in small pieces"),
  MESSAGES(
      1,
      "messages for subscribers, watchers and client-side caches",
      "watchers get their changes later; a slow client's cache is invalidated"),
  SUBSCRIPTIONS(
      1,
      "subscriptions, and the keys tracked for client-side caches",
      "new subscriptions get `OOM`; keys of the largest client-side cache are invalidated"),
  FROZEN(
      1,
      "old versions of data that a slow read still needs",
      "the slow reads continue, and use memory of other accounts");

  /** The quotas of all accounts add up to this number. */
  public static final int PARTS = 16;

  private final int parts;
  private final String content;
  private final String whenFull;

  Account(int parts, String content, String whenFull) {
    this.parts = parts;
    this.content = content;
    this.whenFull = whenFull;
  }

  /** Its quota, as a number of {@link #PARTS}. */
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
