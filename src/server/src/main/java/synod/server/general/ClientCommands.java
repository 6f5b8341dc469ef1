package synod.server.general;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.server.auth.Users;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Client.Replies;
import synod.server.call.CommandSpec;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Subcommands;
import synod.server.data.BlockedClients;

/** The subcommands of {@code CLIENT}: about this connection, and about those of others. */
public final class ClientCommands {
  private static final int MAX_NAME_BYTES = 256;

  private final Connections connections;
  private final Users users;
  private final Pause pause;
  private final Kills kills;
  private final BlockedClients blocked;
  private final ClientLists lists;

  public ClientCommands(
      Connections connections,
      Users users,
      Pause pause,
      Kills kills,
      BlockedClients blocked,
      ClientLists lists) {
    this.lists = lists;
    this.connections = connections;
    this.users = users;
    this.pause = pause;
    this.kills = kills;
    this.blocked = blocked;
  }

  public CommandSpec spec(List<CommandSpec> ofTracking) {
    List<CommandSpec> all =
        new ArrayList<>(
            List.of(
                own("reply", 3, "ON, OFF or SKIP: which requests get a reply", this::reply)
                    .with(Trait.NOT_IN_TRANSACTION),
                ofAll("no-evict", 3, "ON or OFF: is closed last if memory runs out", this::noEvict)
                    .with(Trait.OF_CONNECTION),
                own("no-touch", 3, "ON or OFF: its reads keep no key in a cache", this::noTouch),
                own(
                    "capa",
                    -3,
                    "redirect: no client is ever redirected",
                    call -> call.answer(Reply.OK)),
                ofAll("list", -2, "[filters]: connections", this::list).with(Trait.IGNORES_DATA),
                ofAll("kill", -3, "address, or filters: closes connections", this::kill)
                    .with(Trait.AUDITED),
                CommandSpec.exclusive("pause", -3, "ms [WRITE|ALL]: all clients wait", this::pause)
                    .in(Category.ADMIN, Category.CONNECTION)
                    .with(Trait.AUDITED, Trait.PASSES_CATCH_UP),
                ofAll("unpause", 2, "Ends a pause", this::unpause)
                    .with(Trait.AUDITED, Trait.PASSES_PAUSE),
                ofAll("unblock", -3, "id [TIMEOUT|ERROR]: ends the wait of a client", this::unblock)
                    .with(Trait.AUDITED)));
    all.addAll(ownSpecs());
    all.addAll(ofTracking);
    return new Subcommands("client", Category.CONNECTION, all).spec("About connections");
  }

  /** Those that describe the connection itself. */
  static List<CommandSpec> ownSpecs() {
    return List.of(
        own("id", 2, "The id of this connection", ClientCommands::id),
        own("info", 2, "Describes this connection", ClientCommands::info),
        own("getname", 2, "The name of this connection", ClientCommands::getName),
        own("setname", 3, "Names this connection", ClientCommands::setName),
        // A client that reconnects in a pause must get as far as the renewal of its locks.
        own("setinfo", 4, "lib-name or lib-ver", ClientCommands::setInfo).with(Trait.PASSES_PAUSE));
  }

  private static CommandSpec own(String name, int arity, String summary, Consumer<Call> handler) {
    return CommandSpec.basic(name, arity, summary, handler).with(Trait.OF_CONNECTION);
  }

  private static CommandSpec ofAll(String name, int arity, String summary, Consumer<Call> handler) {
    return CommandSpec.admin(name, arity, summary, handler).in(Category.CONNECTION);
  }

  // ---------------------------------------------------------------- this connection

  private static void id(Call call) {
    call.answer(new Reply.Int(call.client().id()));
  }

  private static void info(Call call) {
    call.answer(new Reply.Verbatim(call.connection().describe() + "\n"));
  }

  private static void getName(Call call) {
    String name = call.client().name();
    call.answer(name.isEmpty() ? Reply.NIL : Reply.text(name));
  }

  private static void setName(Call call) {
    checkName(call.argument(2));
    call.client().setName(call.text(2));
    call.answer(Reply.OK);
  }

  private static void setInfo(Call call) {
    boolean isName = call.is(2, "lib-name");
    if (!isName && !call.is(2, "lib-ver")) {
      throw CommandError.of("Unrecognized option '" + call.quoted(2) + "'");
    }
    check(call.argument(3), call.text(2));
    if (isName) {
      call.client().setLibraryName(call.text(3));
    } else {
      call.client().setLibraryVersion(call.text(3));
    }
    call.answer(Reply.OK);
  }

  static void checkName(Bytes name) {
    check(name, "Client names");
  }

  /** A space would break the lines of CLIENT LIST. */
  private static void check(Bytes text, String subject) {
    if (text.size() > MAX_NAME_BYTES) {
      throw CommandError.of(subject + " cannot be longer than " + MAX_NAME_BYTES + " bytes");
    }
    for (byte each : text.array()) {
      if (each < '!' || each > '~') {
        throw CommandError.of(subject + " cannot contain spaces, newlines or special characters.");
      }
    }
  }

  /** The replies of earlier requests are still sent. */
  private void reply(Call call) {
    Client client = call.client();
    if (call.is(2, "ON")) {
      client.setReplies(Replies.ALL);
      call.setSilent(false);
    } else if (call.is(2, "OFF")) {
      client.setReplies(Replies.NONE);
      call.setSilent(true);
    } else if (call.is(2, "SKIP")) {
      client.setReplies(client.replies() == Replies.NONE ? Replies.NONE : Replies.NOT_NEXT);
      call.setSilent(true);
    } else {
      throw CommandError.syntax();
    }
    call.answer(Reply.OK);
  }

  private void onOrOff(Call call) {
    if (!call.is(2, "ON") && !call.is(2, "OFF")) {
      throw CommandError.syntax();
    }
    call.answer(Reply.OK);
  }

  private void noTouch(Call call) {
    onOrOff(call);
    call.client().setTouchesKeys(call.is(2, "OFF"));
  }

  private void noEvict(Call call) {
    onOrOff(call);
    call.client().memory().evictLast(call.is(2, "ON"));
  }

  // ---------------------------------------------------------------- all connections

  private void list(Call call) {
    List<Connection> found = connections.present().filter(ClientFilters.of(call, users)).toList();
    call.answer(lists.replyTo(call, found));
  }

  /**
   * The old form takes an address and answers OK. The new form answers the number of connections
   * that this replica has closed.
   */
  private void kill(Call call) {
    if (call.size() == 3) {
      List<Connection> found = find(each -> each.client().address().equals(call.text(2)), call);
      closeAll(found, call);
      call.answer(found.isEmpty() ? Reply.error("No such client") : Reply.OK);
      return;
    }
    ClientFilters filters = ClientFilters.of(call, users);
    List<Connection> found = find(filters, call);
    Reply closed = new Reply.Int(found.size());
    if (filters.concernsAllReplicas()) {
      kills.passOn(call, () -> closeAll(found, call), () -> call.answer(closed));
    } else {
      closeAll(found, call);
      call.answer(closed);
    }
  }

  /** A request may wait before it starts, and concerns no connection that has come meanwhile. */
  private List<Connection> find(Predicate<Connection> isMeant, Call call) {
    return connections
        .present()
        .filter(isMeant.and(each -> each.client().connectedAt() - call.arrivedAt() <= 0))
        .toList();
  }

  private static void closeAll(List<Connection> found, Call call) {
    found.forEach(each -> close(each, call));
  }

  /** A client that closes its own connection still receives the reply. */
  private static void close(Connection connection, Call call) {
    if (connection.equals(call.connection())) {
      call.afterAnswer(connection.endInput());
    } else {
      connection.close();
    }
  }

  private void pause(Call call) {
    boolean onlyWrites = call.size() == 4 && call.is(3, "WRITE");
    if (call.size() > 4 || (call.size() == 4 && !onlyWrites && !call.is(3, "ALL"))) {
      throw CommandError.of("CLIENT PAUSE mode must be WRITE or ALL");
    }
    long ms = Decimal.parse(call.argument(2)).orElse(Long.MAX_VALUE);
    if (ms > Pause.MAX_MS) {
      throw CommandError.of("timeout is not an integer or out of range");
    }
    if (ms < 0) {
      throw CommandError.of("timeout is negative");
    }
    pause.begin(call, ms, onlyWrites);
  }

  private void unpause(Call call) {
    pause.end(call);
  }

  private void unblock(Call call) {
    long id = call.integer(2);
    if (call.size() > 3 && !call.is(3, "TIMEOUT") && !call.is(3, "ERROR")) {
      throw CommandError.of("CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }
    blocked.unblock(call, id, call.size() > 3 && call.is(3, "ERROR"));
  }
}
