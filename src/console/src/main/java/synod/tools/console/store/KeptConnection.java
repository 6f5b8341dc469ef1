package synod.tools.console.store;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.client.ErrorCode;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Sends commands over one connection, which follows {@code select} and {@code use}, and is replaced
 * when it dies.
 *
 * <p>The connection is separate from those of {@link ClusterClient}, because a typed {@code AUTH},
 * {@code HELLO} or {@code MULTI} must not affect the console's own commands.
 */
final class KeptConnection {
  private final ClusterClient client;
  private final Connector connector;
  private final Transaction transaction;
  private @Nullable RespConnection connection;
  private int database;

  KeptConnection(ClusterClient client, Connector connector, Transaction transaction) {
    this.client = client;
    this.connector = connector;
    this.transaction = transaction;
  }

  /** Sends a command at most once. An error of the store is a reply. */
  RespReply call(Words command) throws ConsoleCommand.Failed {
    if (command.is("reset") && command.arguments().isEmpty()) {
      return reset();
    }
    closeIfStale(command);
    if (transaction.abortReason().isPresent() && (transaction.isOpen() || command.is("multi"))) {
      return answerAborted(command);
    }
    RespConnection ready = prepare(command);
    try {
      RespReply reply = ready.callBlocking(command.all());
      follow(command, reply);
      return reply;
    } catch (IOException e) {
      close();
      if (transaction.isOpen() && !command.is("exec")) {
        return answerAborted(command);
      }
      if (transaction.isOpen()) {
        transaction.end();
      }
      throw unanswered(ready.address(), e);
    }
  }

  /** The store's own {@code RESET} would also drop the login with which the console started. */
  private RespReply reset() {
    close();
    transaction.end();
    connector.reset();
    client.inDatabase(0);
    return RespReply.status("RESET");
  }

  /** Finds a dead connection before the command is sent, while its outcome is still known. */
  private void closeIfStale(Words command) throws ConsoleCommand.Failed {
    RespConnection old = connection;
    if (old == null) {
      return;
    }
    try {
      if (client.selected().orElse(old.address()).id() != old.address().id()) {
        close();
      } else if (!transaction.isOpen()) {
        old.callWithin(RespConnection.PING, Connector.PING_TIMEOUT_MS);
      } else if (command.is("exec")) {
        old.requireOpen(); // A ping would be queued.
      }
    } catch (IOException e) {
      close();
      if (e instanceof RespConnection.Interrupted) {
        throw Advice.notSent(e);
      }
    }
  }

  private RespConnection prepare(Words command) throws ConsoleCommand.Failed {
    RespConnection ready = connection == null ? connector.open() : connection;
    connection = ready;
    if (database != client.database() && !command.is("auth", "hello", "select")) {
      try {
        connector.select(ready);
      } catch (IOException e) {
        close();
        throw Advice.notSent(e);
      }
      database = client.database();
    }
    return ready;
  }

  private RespReply answerAborted(Words command) throws ConsoleCommand.Failed {
    String aborted =
        "the transaction is aborted, because " + transaction.abortReason().orElseThrow();
    if (!command.is("exec", "discard")) {
      throw new ConsoleCommand.Failed(aborted + "; 'discard' ends it");
    }
    close();
    transaction.end();
    if (command.is("exec")) {
      throw new ConsoleCommand.Failed(aborted + ". None of its commands was done");
    }
    return RespReply.status("OK");
  }

  private static ConsoleCommand.Failed unanswered(Address replica, IOException e) {
    return new ConsoleCommand.Failed(
        replica
            + " gave no answer: "
            + Advice.on(e)
            + ". The outcome is unknown: it may have been done");
  }

  // ---------------------------------------------------------------- the state at the replica

  private void follow(Words command, RespReply reply) {
    if (transaction.isOpen()) {
      followInTransaction(command, reply);
    } else if (reply.isError()) {
      transaction.lineFailed(command);
    } else {
      followSuccess(command);
    }
    // The replica may be cut off or removed, so the next command chooses one again.
    if ((reply.is(ErrorCode.BUSY) || reply.is(ErrorCode.UNKNOWN))
        && !transaction.needsItsConnection()) {
      close();
    }
  }

  private void followInTransaction(Words command, RespReply reply) {
    if (command.is("exec") || (command.is("discard") && !reply.isError())) {
      List<Words> queued = transaction.queued();
      transaction.end();
      for (int i = 0; i < Math.min(queued.size(), reply.items().size()); i++) {
        if (!reply.items().get(i).isError()) {
          followSuccess(queued.get(i));
        }
      }
    } else if (!reply.isError()) {
      transaction.queue(command);
    } else if (command.is("watch")) {
      transaction.lineFailed(command);
    }
  }

  private void followSuccess(Words command) {
    switch (command.name()) {
      case "multi" -> transaction.open();
      case "watch" -> transaction.watch();
      case "unwatch" -> transaction.end();
      case "select" -> {
        database = Integer.parseInt(command.keyword(1));
        client.inDatabase(database);
      }
      default -> connector.remember(command);
    }
  }

  void close() {
    if (connection != null) {
      connection.close();
      connection = null;
      database = 0;
      transaction.connectionLost();
    }
  }
}
