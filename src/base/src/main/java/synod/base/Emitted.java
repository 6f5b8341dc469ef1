package synod.base;

/**
 * A message or a keyspace notification that a command has produced. The protocol only carries it to
 * the command's client, whose reply may have to wait for the subscribers.
 */
public interface Emitted {}
