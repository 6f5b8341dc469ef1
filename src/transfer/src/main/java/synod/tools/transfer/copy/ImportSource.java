package synod.tools.transfer.copy;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.UserText;
import synod.client.Access;
import synod.client.Endpoint;
import synod.client.ErrorCode;
import synod.client.resp.RespReader;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.DatabaseSizes;
import synod.tools.console.keys.KeyText;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * A Redis or Valkey that is copied. One connection has one request at a time, or some small ones,
 * and waits while the store writes: so the server has time for its clients.
 */
public final class ImportSource implements CommandSender, AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;

  private final Endpoint at;
  private final Map<String, String> environment;
  private RespConnection connection;
  private int selected;

  private ImportSource(Endpoint at, Map<String, String> environment, RespConnection connection) {
    this.at = at;
    this.environment = environment;
    this.connection = connection;
  }

  /**
   * Connects to {@code HOST:PORT[/DATABASE]} or a URL. For what the address does not say, the
   * environment may have {@code SYNOD_IMPORT_USER}, {@code SYNOD_IMPORT_PASSWORD} and {@code
   * SYNOD_IMPORT_TLS}, the directory with {@code ca.pem}.
   */
  public static ImportSource open(String address, Map<String, String> environment)
      throws ConsoleCommand.Failed {
    return open(Address.endpoint(address), environment, !address.contains("://"));
  }

  /** A new connection to a master of the same source, with the same login. */
  public ImportSource at(Masters.Master master) throws ConsoleCommand.Failed {
    Endpoint other =
        new Endpoint(
            master.host(),
            master.port(),
            at.database(),
            at.isEncrypted(),
            at.user(),
            at.password());
    return open(other, environment, false);
  }

  private static ImportSource open(Endpoint at, Map<String, String> environment, boolean mayBeFile)
      throws ConsoleCommand.Failed {
    Optional<Path> certificates =
        Optional.of(variable(environment, "SYNOD_IMPORT_TLS"))
            .filter(directory -> !directory.isEmpty())
            .map(Path::of);
    Access access = new Access(certificates, "default", "", at.isEncrypted());
    RespConnection connection;
    try {
      connection = new RespConnection(new Address(0, at.host(), at.port(), access), TIMEOUT_MS);
    } catch (UnknownHostException e) {
      String file = mayBeFile ? ", and there is no file of that name" : "";
      throw new ConsoleCommand.Failed(
          at + " cannot be reached: its host is unknown" + file + ". Nothing was written");
    } catch (IOException e) {
      String advice =
          e instanceof Access.RefusedException && access.isEncrypted()
              ? "; SYNOD_IMPORT_TLS names the directory with its ca.pem"
              : "";
      throw new ConsoleCommand.Failed(at + " cannot be reached: " + e.getMessage() + advice);
    }
    ImportSource source = new ImportSource(at, environment, connection);
    source.begin();
    return source;
  }

  private static String variable(Map<String, String> environment, String name) {
    return UserText.withoutLineEnd(environment.getOrDefault(name, ""));
  }

  private void begin() throws ConsoleCommand.Failed {
    String user = at.user().orElse(variable(environment, "SYNOD_IMPORT_USER"));
    String password = at.password().orElse(variable(environment, "SYNOD_IMPORT_PASSWORD"));
    try {
      if (!password.isEmpty()) {
        List<String> login = new ArrayList<>(List.of("AUTH", RawText.encode(password)));
        if (!user.isEmpty()) {
          login.add(1, RawText.encode(user));
        }
        callSure(login.toArray(String[]::new));
      }
      select(at.database().orElse(0));
    } catch (ConsoleCommand.Failed e) {
      close();
      throw new ConsoleCommand.Failed(
          e.code().equals(Optional.of(ErrorCode.NOAUTH))
              ? name() + " asks for a password: set SYNOD_IMPORT_PASSWORD, and SYNOD_IMPORT_USER"
              : (e.code().isPresent() ? name() + " refuses " : "") + e.getMessage());
    }
  }

  /** The address without a password. */
  public String name() {
    return at.toString();
  }

  Endpoint endpoint() {
    return at;
  }

  /** The fields of a section of {@code INFO}; none if it is refused. */
  public Map<String, String> info(String section) throws ConsoleCommand.Failed {
    return fieldsOfInfo(callOne("INFO", section));
  }

  /** Without the right to {@code INFO}, Synod shows itself by a command that Redis lacks. */
  public boolean isSynod() throws ConsoleCommand.Failed {
    RespReply info = callOne("INFO", "server");
    if (!ErrorSentences.deniesCommand(info)) {
      return fieldsOfInfo(info).containsKey("synod_version");
    }
    return !(callOne("SYNOD", "VERSION", KeyCopier.UNFINISHED) instanceof RespReply.Failure failure
        && failure.code() == ErrorCode.ERR);
  }

  public static Map<String, String> fieldsOfInfo(RespReply info) {
    Map<String, String> fields = new TreeMap<>();
    info.raw()
        .lines()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> fields.put(parts[0], parts[1]));
    return fields;
  }

  @Override
  public void select(int database) throws ConsoleCommand.Failed {
    // A user that reads only database 0 needs no right to SELECT.
    if (database != selected) {
      CommandSender.super.select(database);
    }
    selected = database;
  }

  /** Returns false if the server refuses the database. */
  boolean trySelect(int database) throws ConsoleCommand.Failed {
    boolean exists =
        database == selected
            || !(callOne("SELECT", String.valueOf(database)) instanceof RespReply.Failure);
    selected = exists ? database : selected;
    return exists;
  }

  /** For a caller that goes on in another protocol. */
  public RespConnection connection() {
    return connection;
  }

  /** Empty if all databases are copied. */
  public Optional<Integer> onlyDatabase() {
    return at.database();
  }

  /** A line for each database with keys that is not copied; none if INFO is refused. */
  List<String> otherDatabases() throws ConsoleCommand.Failed {
    Optional<Integer> database = at.database();
    if (database.isEmpty()) {
      return List.of();
    }
    return DatabaseSizes.fromInfo(this).stream()
        .flatMap(sizes -> sizes.entrySet().stream())
        .filter(size -> !size.getKey().equals(database.get()))
        .map(size ->
            "not read: " + KeyText.counted(size.getValue()) + " in database " + size.getKey())
        .toList();
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    try {
      return connection.callAll(commands);
    } catch (RespReader.LongString e) {
      connection.close();
      connection = open(at, environment, false).connection;
      int wanted = selected;
      selected = at.database().orElse(0);
      select(wanted);
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()), ErrorCode.ERR);
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(
          name() + " gave no answer: " + e.getMessage() + "; import it again");
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
