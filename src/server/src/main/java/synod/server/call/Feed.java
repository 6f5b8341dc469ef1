package synod.server.call;

import synod.commands.Reply;

/** Messages for a client that come without a request. */
public interface Feed extends AutoCloseable {
  boolean hasNext();

  Reply next();

  /** Called when the message from {@link #next} is completely encoded. */
  default void written() {}

  @Override
  void close();
}
