package synod.tools.sim.twophase;

/** The machine of a role. After a crash it ignores the calls of that role. */
public interface Site {
  /** The message may be lost, doubled or late. */
  void send(int to, CommitMessage message);

  /** Calls back when the record is durable. */
  void write(LogRecord written, Runnable then);

  /** Reports an event for diagrams, about a transaction. */
  void happened(String name, long number, String text);

  /** In ms. */
  long now();

  /** A record in the log of the machine. */
  sealed interface LogRecord {
    /** A participant is about to vote yes. */
    record Prepared(CommitMessage.Transaction transaction) implements LogRecord {}

    /** A participant knows the decision, or has refused before it voted. */
    record Outcome(long number, boolean commit) implements LogRecord {}

    /** The coordinator has decided to commit. From here on the transaction is committed. */
    record Committed(CommitMessage.Transaction transaction) implements LogRecord {}

    /** All participants have acknowledged, and none will ask again. */
    record Finished(long number) implements LogRecord {}
  }
}
