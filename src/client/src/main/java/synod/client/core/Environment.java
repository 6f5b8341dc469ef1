package synod.client.core;

import java.util.random.RandomGenerator;

/** The effects that a step can have, other than on its connection and its listeners. */
public interface Environment {
  /** Begins to connect to {@code host:port}. Each call of the listener is a later step. */
  Connection connect(String address, Connection.Listener listener);

  RandomGenerator random();

  Origin origin();

  /** Writes to the log of the application. */
  void warn(String text);
}
