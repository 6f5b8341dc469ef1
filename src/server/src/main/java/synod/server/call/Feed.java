package synod.server.call;

import synod.commands.Reply;

/** Messages for a client that come without a request. */
public interface Feed extends AutoCloseable {
  boolean hasNext();

  Reply next();

  /** The last message is encoded to its end. */
  default void written() {}

  @Override
  void close();
}
