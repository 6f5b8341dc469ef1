package synod.server.general;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.server.auth.AccessControl;
import synod.server.auth.Logins;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandSpec;
import synod.server.discovery.ReplicationRole;

/**
 * {@code AUTH} and {@code HELLO}. They are exclusive: the next request of the client starts with
 * the rights of the new user.
 */
public final class LoginCommands {
  private static final Trait[] OF_LOGIN = {
    Trait.LOGS_IN,
    Trait.NEEDS_NO_LOGIN,
    Trait.PASSES_PAUSE,
    Trait.PASSES_CATCH_UP,
    Trait.HAS_SECRETS
  };

  private static final Reply WRONG =
      new Reply.Failure("WRONGPASS invalid username-password pair or user is disabled.");
  private static final Reply LOG_IN_FIRST =
      new Reply.Failure(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " <proto> AUTH <user> <pass> option can be used to authenticate the client and"
              + " select the RESP protocol version at the same time");

  private final AccessControl access;
  private final Logins logins;
  private final ReplicationRole role;

  public LoginCommands(AccessControl access, Logins logins, ReplicationRole role) {
    this.role = role;
    this.access = access;
    this.logins = logins;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.exclusive("auth", -2, "[user] password: logs in", this::auth)
            .with(OF_LOGIN)
            .in(Category.FAST, Category.CONNECTION),
        CommandSpec.exclusive(
                "hello",
                -1,
                "[version [AUTH user password] [SETNAME name]]: chooses RESP2 or RESP3, and logs in",
                this::hello)
            .with(OF_LOGIN)
            .with(Trait.GREETS)
            .in(Category.FAST, Category.CONNECTION));
  }

  private void auth(Call call) {
    if (call.size() > 3) {
      throw CommandError.syntax();
    }
    if (call.size() == 2 && access.isOpenToAll()) {
      throw CommandError.of(
          "AUTH <password> called without any password configured for the default user."
              + " Are you sure your configuration is correct?");
    }
    String user = call.size() == 2 ? User.DEFAULT : call.text(1);
    logins.logIn(
        call,
        user,
        call.argument(call.size() - 1),
        isRight -> call.answer(isRight ? Reply.OK : WRONG));
  }

  // ---------------------------------------------------------------- HELLO

  /** The options of {@code HELLO}. */
  private record Options(int version, Optional<String> name, Optional<Bytes[]> login) {}

  /** An error changes nothing. */
  private void hello(Call call) {
    Options options = options(call);
    if (options.login().isPresent()) {
      Bytes[] login = options.login().get();
      logins.logIn(
          call,
          login[0].utf8(),
          login[1],
          isRight -> {
            if (isRight) {
              greet(call, options, Optional.of(role.name()));
            } else {
              call.answer(WRONG);
            }
          });
    } else if (call.client().user().isEmpty()) {
      call.answer(LOG_IN_FIRST);
    } else {
      greet(call, options, Optional.of(role.name()));
    }
  }

  /** The options come in any order. */
  private static Options options(Call call) {
    long version = call.size() > 1 ? version(call.argument(1)) : call.client().protocol();
    if (version != 2 && version != 3) {
      throw new CommandError("NOPROTO unsupported protocol version");
    }
    Optional<String> name = Optional.empty();
    Optional<Bytes[]> login = Optional.empty();
    for (int i = 2; i < call.size(); i++) {
      if (call.is(i, "AUTH") && i + 2 < call.size()) {
        login = Optional.of(new Bytes[] {call.argument(i + 1), call.argument(i + 2)});
        i += 2;
      } else if (call.is(i, "SETNAME") && i + 1 < call.size()) {
        ClientCommands.checkName(call.argument(++i));
        name = Optional.of(call.text(i));
      } else {
        throw CommandError.of("Syntax error in HELLO option '" + call.quoted(i) + "'");
      }
    }
    return new Options((int) version, name, login);
  }

  private static long version(Bytes argument) {
    return Decimal.parse(argument)
        .orElseThrow(() -> CommandError.of("Protocol version is not an integer or out of range"));
  }

  /** {@code HELLO} at the port that is only a sentinel. It ignores a password, and has no role. */
  static void ofSentinel(Call call) {
    greet(call, options(call), Optional.empty());
  }

  /** A sentinel has no role. */
  private static void greet(Call call, Options options, Optional<String> role) {
    Client client = call.client();
    options.name().ifPresent(client::setName);
    client.setProtocol(options.version());
    call.useProtocol(options.version());
    List<Reply> fields =
        new ArrayList<>(
            List.of(
                Reply.text("server"), Reply.text("synod"),
                Reply.text("version"), Reply.text(RedisCommand.REDIS_VERSION),
                Reply.text("proto"), new Reply.Int(client.protocol()),
                Reply.text("id"), new Reply.Int(client.id()),
                Reply.text("mode"), Reply.text(role.isPresent() ? "standalone" : "sentinel")));
    role.ifPresent(name -> fields.addAll(List.of(Reply.text("role"), Reply.text(name))));
    fields.addAll(List.of(Reply.text("modules"), Reply.array()));
    call.answer(new Reply.Pairs(fields));
  }
}
