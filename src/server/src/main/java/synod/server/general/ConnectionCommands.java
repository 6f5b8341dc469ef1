package synod.server.general;

import java.util.List;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.tracking.Tracking;

/** The commands about the connection itself, such as {@code PING}. */
public final class ConnectionCommands {
  private static final Reply PONG = new Reply.Simple("PONG");

  private final AccessControl access;
  private final Tracking tracking;

  public ConnectionCommands(AccessControl access, Tracking tracking) {
    this.access = access;
    this.tracking = tracking;
  }

  /** Those that the port of the sentinel has as well. */
  static List<CommandSpec> basicSpecs() {
    return List.of(
        CommandSpec.local("ping", -1, "Answers PONG, or its argument", ConnectionCommands::ping)
            .with(Trait.FOR_SUBSCRIBERS)
            .in(Category.FAST, Category.CONNECTION),
        CommandSpec.local("echo", 2, "Answers its argument", ConnectionCommands::echo)
            .in(Category.FAST, Category.CONNECTION),
        CommandSpec.local("quit", -1, "Closes the connection", ConnectionCommands::quit)
            .with(Trait.NEEDS_NO_LOGIN, Trait.NOT_QUEUED, Trait.FOR_SUBSCRIBERS)
            .in(Category.FAST, Category.CONNECTION));
  }

  public List<CommandSpec> specs() {
    CommandSpec reset =
        CommandSpec.basic("reset", 1, "Resets the connection", this::reset)
            .with(Trait.NEEDS_NO_LOGIN, Trait.NOT_QUEUED, Trait.FOR_SUBSCRIBERS, Trait.SUBSCRIBES)
            .in(Category.FAST);
    return Stream.concat(basicSpecs().stream(), Stream.of(reset)).toList();
  }

  private static void ping(Call call) {
    if (call.client().protocol() == 2 && call.connection().isSubscriber()) {
      Bytes argument = call.size() > 1 ? call.argument(1) : Bytes.EMPTY;
      call.answer(new Reply.Message(List.of(Reply.text("pong"), new Reply.Bulk(argument))));
      return;
    }
    switch (call.size()) {
      case 1 -> call.answer(call.connection().isSubscriber() ? pongAfterChanges(call) : PONG);
      case 2 -> echo(call);
      default -> call.answer(Reply.error("wrong number of arguments for 'ping' command"));
    }
  }

  /**
   * A client that watches keys takes the reply as proof that it has all earlier changes. They wait
   * while the memory for messages is full, and a reply that waited too would hold up all others.
   */
  private static Reply pongAfterChanges(Call call) {
    return new Reply.Deferred(() ->
        call.connection().subscriptions().hasUnsentChanges()
            ? new Reply.Failure("BUSY some changes of the watched keys are not sent yet")
            : PONG);
  }

  private static void echo(Call call) {
    call.answer(new Reply.Bulk(call.argument(1)));
  }

  private void reset(Call call) {
    call.client().reset();
    tracking.stop(call.client());
    access.begin(call.client());
    call.connection().endFeed();
    call.connection().subscriptions().endAll(call, new Reply.Simple("RESET"));
  }

  private static void quit(Call call) {
    call.afterAnswer(call.connection().endInput());
    call.answer(Reply.OK);
  }
}
