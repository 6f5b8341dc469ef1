package synod.tools.console.remote;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.client.ErrorCode;

/** Keeps a connection to each replica between commands, and replaces one that has died. */
final class Connections {
  private static final int PING_TIMEOUT_MS = 1000;

  private final Map<Integer, RespConnection> byReplica = new TreeMap<>();
  private int selectedDatabase;

  static RespConnection open(Address replica, int database) throws IOException {
    return new RespConnection(replica, RespConnection.COMMAND_TIMEOUT_MS).in(database);
  }

  /**
   * Pings an old connection first, because it may be dead. If it is, the new one is pinged too: the
   * system accepts connections for a process that is paused, or is ending. A full replica closes a
   * connection after a ping, but takes the commands of an operator on a new one.
   */
  RespConnection to(Address replica, int database, Runnable ifDead) throws IOException {
    if (database != selectedDatabase) {
      closeAll();
      selectedDatabase = database;
    }
    RespConnection old = byReplica.get(replica.id());
    if (old != null && answers(old)) {
      return old;
    }
    if (old != null) {
      close(replica);
      ifDead.run();
    }
    RespConnection connection = open(replica, database);
    try {
      if (old != null) {
        connection.setTimeout(PING_TIMEOUT_MS);
        if (connection.call(RespConnection.PING).is(ErrorCode.MAX_CLIENTS)) {
          connection.close();
          connection = open(replica, database);
        }
        connection.setTimeout(RespConnection.COMMAND_TIMEOUT_MS);
      }
    } catch (IOException e) {
      connection.close();
      throw e;
    }
    byReplica.put(replica.id(), connection);
    return connection;
  }

  private static boolean answers(RespConnection connection) {
    try {
      return connection.call(RespConnection.PING) instanceof RespReply.Text;
    } catch (IOException dead) {
      return false;
    }
  }

  void close(Address replica) {
    Optional.ofNullable(byReplica.remove(replica.id())).ifPresent(RespConnection::close);
  }

  void closeAll() {
    byReplica.values().forEach(RespConnection::close);
    byReplica.clear();
  }
}
