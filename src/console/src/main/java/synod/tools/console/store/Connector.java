package synod.tools.console.store;

import java.io.IOException;
import java.util.Collection;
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
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Opens connections to the store. Each new one repeats the commands with which the user has set up
 * the connection.
 */
final class Connector {
  /** For a replica that another one can replace. */
  static final int PING_TIMEOUT_MS = 3000;

  private static final Set<String> CLIENT_SETTINGS =
      Set.of("client setname", "client no-evict", "client no-touch", "client tracking");

  private final ClusterClient client;
  private final Consumer<RespReply> pushes;
  private final Map<String, Words> settings = new LinkedHashMap<>();
  private Optional<Words> login = Optional.empty();

  Connector(ClusterClient client, Consumer<RespReply> pushes) {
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
  RespConnection open() throws ConsoleCommand.Failed {
    return client.openFirst(replica -> openAt(replica, RespConnection.PING, settings.values()));
  }

  /** The same with only the login, since {@code CLIENT PAUSE} holds a ping and the settings. */
  RespConnection openInPause() throws ConsoleCommand.Failed {
    return client.openFirst(replica -> openAt(replica, List.of("SYNOD", "LEADER"), List.of()));
  }

  private RespConnection openAt(Address replica, List<String> ping, Collection<Words> setUp)
      throws IOException {
    List<Address> candidates = client.candidates();
    boolean isLast = replica.equals(candidates.getLast());
    int timeoutMs = isLast ? RespConnection.COMMAND_TIMEOUT_MS : PING_TIMEOUT_MS;
    RespConnection connection = new RespConnection(replica, pushes);
    try {
      RespReply pong = connection.callWithin(ping, timeoutMs);
      if (pong instanceof RespReply.Failure error && error.is(ErrorCode.ERR)) {
        throw new IOException(error.message());
      }
      for (Words setting : Stream.concat(login.stream(), setUp.stream()).toList()) {
        RespReply reply = connection.callWithin(setting.all(), RespConnection.COMMAND_TIMEOUT_MS);
        if (reply instanceof RespReply.Failure error) {
          throw new IOException(
              "it refuses your earlier '"
                  + setting.name()
                  + "', which 'reset' undoes: "
                  + Advice.on(error));
        }
      }
      return connection;
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  /** Moves a connection to the database of the console. */
  void select(RespConnection connection) throws IOException, ConsoleCommand.Failed {
    String number = String.valueOf(client.database());
    RespReply reply =
        connection.callWithin(List.of("SELECT", number), RespConnection.COMMAND_TIMEOUT_MS);
    if (reply instanceof RespReply.Failure error) {
      throw new ConsoleCommand.Failed(
          connection.address() + " refuses database " + number + ": " + Advice.on(error));
    }
  }
}
