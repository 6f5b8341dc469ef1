package synod.tools.console.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.client.ErrorCode;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Opens connections to the store. State: the commands with which the user has set up the
 * connection, which each new one repeats.
 */
final class Connector {
  /** For a replica that another one can replace. */
  static final int PING_TIMEOUT_MS = 3000;

  private static final Set<String> CLIENT_SETTINGS =
      Set.of("client setname", "client no-evict", "client no-touch", "client tracking");

  private final ClusterClient client;
  private final Consumer<WireReply> pushes;
  private final Map<String, Words> settings = new LinkedHashMap<>();
  private Optional<Words> login = Optional.empty();

  Connector(ClusterClient client, Consumer<WireReply> pushes) {
    this.client = client;
    this.pushes = pushes;
  }

  /** Takes note of a command that has succeeded. */
  void remember(Words command) {
    if (command.is("auth")) {
      login = Optional.of(command);
    } else if (command.is("hello") && !command.arguments().isEmpty()) {
      rememberHello(command);
    } else if (command.isIn(CLIENT_SETTINGS)) {
      settings.put(command.subcommand(), command);
    }
  }

  /** {@code HELLO protocol [AUTH user password] [SETNAME name]}. */
  private void rememberHello(Words hello) {
    List<String> words = hello.all();
    settings.put("hello", Words.of("HELLO", words.get(1)));
    int at = 2;
    while (at < words.size()) {
      boolean isLogin = hello.keyword(at).equals("auth");
      remember(
          isLogin
              ? new Words(words.subList(at, at + 3))
              : Words.of("CLIENT", "SETNAME", words.get(at + 1)));
      at += isLogin ? 3 : 2;
    }
  }

  void reset() {
    settings.clear();
    login = Optional.empty();
  }

  /** A connection in database 0 to the first replica that answers. The caller owns it. */
  StoreConnection open() throws ConsoleCommand.Failed {
    client.replicas(); // Sorts the candidates, so that those that serve come first.
    List<Address> candidates = client.candidates();
    List<String> errors = new ArrayList<>();
    for (Address replica : candidates) {
      boolean isLast = errors.size() == candidates.size() - 1;
      try {
        return open(replica, isLast ? StoreConnection.TIMEOUT_MS : PING_TIMEOUT_MS);
      } catch (StoreConnection.Interrupted e) {
        throw notSent(e);
      } catch (IOException e) {
        errors.add(replica + " cannot be reached: " + Advice.on(e));
      }
    }
    client.firstReachable(); // Fails with a remedy if the console's own commands fail too.
    throw new ConsoleCommand.Failed(String.join("; ", errors));
  }

  private StoreConnection open(Address replica, int timeoutMs) throws IOException {
    StoreConnection connection = new StoreConnection(replica, pushes);
    try {
      WireReply pong = connection.call(Words.of("PING"), timeoutMs);
      if (pong.is(ErrorCode.ERR)) {
        throw new IOException(pong.message());
      }
      for (Words setting : Stream.concat(login.stream(), settings.values().stream()).toList()) {
        WireReply reply = connection.call(setting, StoreConnection.TIMEOUT_MS);
        if (reply.isError()) {
          throw new IOException(
              "it refuses your earlier '"
                  + setting.name()
                  + "', which 'reset' undoes: "
                  + reply.message());
        }
      }
      return connection;
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  /** Moves a connection to the database of the console. */
  void select(StoreConnection connection) throws IOException, ConsoleCommand.Failed {
    String number = String.valueOf(client.database());
    WireReply reply = connection.call(Words.of("SELECT", number), StoreConnection.TIMEOUT_MS);
    if (reply.isError()) {
      throw new ConsoleCommand.Failed(
          connection.replica() + " refuses database " + number + ": " + reply.message());
    }
  }

  static ConsoleCommand.Failed notSent(IOException cause) {
    return new ConsoleCommand.Failed("the command was not sent: " + Advice.on(cause));
  }
}
