package synod.tools.console.keys;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import synod.client.ErrorCode;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Sends many commands at once to a replica, and goes to another one when it fails. All commands are
 * sent again if one of them may be missing, so they must have the same effect when they are
 * repeated. It starts in the database of the console.
 */
public final class StoreWriter implements CommandSender, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long DELAY_MS = 300;

  /** Errors that pass: the store is overloaded, elects a leader, or does not know the outcome. */
  private static final List<ErrorCode> PASSING =
      List.of(ErrorCode.BUSY, ErrorCode.TRYAGAIN, ErrorCode.UNKNOWN, ErrorCode.LOADING);

  private final ClusterClient client;
  private final Duration timeout;
  private RespConnection connection;
  private int database;

  public StoreWriter(ClusterClient client) throws ConsoleCommand.Failed {
    this(client, TIMEOUT);
  }

  /** {@code timeout}: how long it repeats commands that make no progress. */
  public StoreWriter(ClusterClient client, Duration timeout) throws ConsoleCommand.Failed {
    this.timeout = timeout;
    this.client = client;
    this.database = client.database();
    this.connection = client.open(database);
  }

  @Override
  public void select(int next) throws ConsoleCommand.Failed {
    if (next != database) {
      try {
        CommandSender.super.select(next);
      } catch (ConsoleCommand.Failed e) {
        throw Advice.onSelect(e);
      }
      database = next;
    }
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    return repeat(open -> {
      List<RespReply> replies = open.callAll(commands);
      for (RespReply reply : replies) {
        if (mayPass(reply)) {
          throw new Postponed(reply);
        }
      }
      return replies;
    });
  }

  /** All replies were read. So the connection stays in use if the store takes no new one. */
  private static final class Postponed extends IOException {
    private static final long serialVersionUID = 1;

    Postponed(RespReply reply) {
      super(reply.display());
    }
  }

  /** Requests that depend on the state of one connection, such as those after {@code WATCH}. */
  public interface Exchange<T> {
    T run(RespConnection connection) throws IOException, ConsoleCommand.Failed;
  }

  /** Runs an exchange, and again on a new connection after each {@link IOException}. */
  public <T> T repeat(Exchange<T> exchange) throws ConsoleCommand.Failed {
    Await await = new Await(timeout, DELAY_MS);
    while (true) {
      try {
        return exchange.run(connection);
      } catch (IOException e) {
        if (!(e instanceof Postponed)) {
          connection.close();
        }
        if (!await.pause()) {
          throw new ConsoleCommand.Failed(
              Thread.interrupted()
                  ? "interrupted"
                  : "the store does not take the data: " + e.getMessage());
        }
        reconnect();
      }
    }
  }

  /** Whether a reply is an error after which the same request may succeed. */
  public static boolean mayPass(RespReply reply) {
    return reply instanceof RespReply.Failure failure && PASSING.contains(failure.code());
  }

  private void reconnect() {
    try {
      RespConnection next = client.open(database);
      connection.close();
      connection = next;
    } catch (ConsoleCommand.Failed notYet) {
      // The next attempt uses the old connection, or fails on it and waits again.
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
