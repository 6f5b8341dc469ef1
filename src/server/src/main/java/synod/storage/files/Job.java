package synod.storage.files;

/** The owner of a long pass over a file. It may end the pass, follow it, and slow it down. */
public interface Job {
  boolean isCancelled();

  /** So many more bytes were read, or are written and durable. */
  default void passed(long bytes) {}
}
