package synod.tools.console.store;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.function.Consumer;
import synod.client.Access;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.RespConnection;

/** A connection whose waits end when the thread is interrupted. Close it after any exception. */
final class StoreConnection implements Closeable {
  /** Longer than a gateway keeps a command. */
  static final int TIMEOUT_MS = 15_000;

  private static final int POLL_MS = 50;
  private static final int PROBE_INTERVAL_MS = 5000;
  private static final int LAST_REPLY_MS = 1000;

  private final Address replica;
  private final RespConnection connection;
  private final Consumer<WireReply> pushes;

  /** The user has pressed Ctrl-C. */
  static final class Interrupted extends IOException {
    private static final long serialVersionUID = 1;

    private Interrupted() {
      super("interrupted");
    }
  }

  /** {@code pushes} receives the messages of RESP3 that arrive before a reply. */
  StoreConnection(Address replica, Consumer<WireReply> pushes) throws IOException {
    this.replica = replica;
    this.pushes = pushes;
    this.connection = new RespConnection(replica, TIMEOUT_MS);
  }

  Address replica() {
    return replica;
  }

  void send(Words command) throws IOException {
    connection.send(command.all());
  }

  /** Sends a command that a healthy replica answers at once. */
  WireReply call(Words command, int timeoutMs) throws IOException {
    send(command);
    return skipPushes(() -> nextWithin(timeoutMs));
  }

  /**
   * Sends a command that may block. After an interrupt it closes the output, which ends the wait at
   * the replica, and reads on: an element that the replica has already written would be lost.
   */
  WireReply call(Words command) throws IOException {
    send(command);
    try {
      return skipPushes(this::next);
    } catch (Interrupted interrupted) {
      try {
        connection.closeOutput();
        return skipPushes(() -> nextWithin(LAST_REPLY_MS));
      } catch (IOException noReply) {
        throw interrupted;
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  private interface Source {
    WireReply read() throws IOException;
  }

  private WireReply skipPushes(Source source) throws IOException {
    WireReply reply = source.read();
    while (reply.type() == WireReply.Type.PUSH) {
      pushes.accept(reply);
      reply = source.read();
    }
    return reply;
  }

  /** Waits for a reply or a message as long as the replica answers on another connection. */
  WireReply next() throws IOException {
    while (!awaitInput(PROBE_INTERVAL_MS)) {
      try (StoreConnection probe = new StoreConnection(replica, pushes)) {
        probe.call(Words.of("PING"), TIMEOUT_MS);
      } catch (Access.RefusedException e) {
        // A replica that refuses a new login is alive.
      } catch (IOException e) {
        if (e instanceof Interrupted || !awaitInput(POLL_MS)) {
          throw e;
        }
      }
    }
    return WireReply.read(connection.input());
  }

  private WireReply nextWithin(int timeoutMs) throws IOException {
    if (!awaitInput(timeoutMs)) {
      throw new SocketTimeoutException();
    }
    return WireReply.read(connection.input());
  }

  private boolean awaitInput(int timeoutMs) throws IOException {
    for (int waited = 0; waited < timeoutMs; waited += POLL_MS) {
      if (Thread.interrupted()) {
        throw new Interrupted();
      }
      if (connection.awaitInput(POLL_MS)) {
        return true;
      }
    }
    return false;
  }

  /** Fails if the replica has closed the connection. It sends nothing. */
  void requireOpen() throws IOException {
    connection.awaitInput(1);
  }

  @Override
  public void close() {
    connection.close();
  }
}
