package synod.tools.console.store;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import synod.base.UserText;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;

/** Runs the commands of the store, and prints their replies. */
public final class StoreCommands {
  /** The commands that delete a whole database. */
  public static final Set<String> FLUSHES = Set.of("flushall", "flushdb");

  private static final Set<String> FEEDS =
      Set.of(
          "subscribe",
          "psubscribe",
          "ssubscribe",
          "monitor",
          "synod watch",
          "synod events",
          "synod trace");

  /** These answer with one message for each channel. */
  private static final Set<String> UNSUBSCRIBES =
      Set.of("unsubscribe", "punsubscribe", "sunsubscribe");

  private static final String REPLY = "reply";

  private final ClusterClient client;
  private final Screen screen;
  private final Question question;
  private final Transaction transaction = new Transaction();
  private final Connector connector;
  private final KeptConnection kept;
  private final StoreTable table;

  /** How a command has ended. Only an unknown command has printed nothing. */
  public enum Result {
    DONE,
    ERROR,
    NO_SUCH_COMMAND
  }

  /** {@code question} is asked before a flush. */
  public StoreCommands(ClusterClient client, Screen screen, Question question) {
    this.client = client;
    this.screen = screen;
    this.question = question;
    this.connector =
        new Connector(
            client,
            push ->
                screen.printAtOnce("push", ReplyText.json(push), ReplyText.of(Words.of(), push)));
    this.kept = new KeptConnection(client, connector, transaction);
    this.table = new StoreTable(connector);
  }

  public StoreTable table() {
    return table;
  }

  public boolean isInTransaction() {
    return transaction.isOpen();
  }

  /** Aborts the transaction to which a line belongs that has failed without a reply. */
  public void lineFailed(Words line) {
    transaction.lineFailed(line);
  }

  /** Closes the connection. The next command opens a new one. */
  public void disconnect() {
    kept.close();
  }

  /** Fails if the command was not sent, or if its outcome is unknown. */
  public Result run(Words command) throws ConsoleCommand.Failed {
    if (command.isIn(FLUSHES)) {
      return flush(command);
    }
    if (command.is("client reply") && !command.keyword(2).equals("on")) {
      throw new ConsoleCommand.Failed(
          "the console needs every reply: only 'client reply on' works here");
    }
    if (transaction.isOpen()) {
      checkQueued(command);
    } else if (command.isIn(FEEDS)) {
      return printMessages(command, Long.MAX_VALUE);
    } else if (command.isIn(UNSUBSCRIBES)) {
      return printMessages(command, Math.max(1, command.arguments().size()));
    } else if (command.is("synod unwatch")) {
      return printMessages(command, 1);
    } else if (command.is("client unpause")) {
      return unpause(command);
    }
    return print(command, kept.call(command));
  }

  private Result unpause(Words command) throws ConsoleCommand.Failed {
    try (RespConnection connection = connector.openInPause()) {
      return print(
          command, connection.callWithin(command.all(), RespConnection.COMMAND_TIMEOUT_MS));
    } catch (IOException e) {
      throw new ConsoleCommand.Failed("the pause may go on: " + Advice.on(e));
    }
  }

  /** If {@code SELECT} failed within {@code EXEC}, the rest would run in the wrong database. */
  private void checkQueued(Words command) throws ConsoleCommand.Failed {
    if (!command.is("select")) {
      return;
    }
    try (RespConnection trial = connector.open()) {
      RespReply reply = trial.callWithin(command.all(), RespConnection.COMMAND_TIMEOUT_MS);
      if (reply instanceof RespReply.Failure error) {
        throw new ConsoleCommand.Failed(Advice.on(error));
      }
    } catch (IOException e) {
      throw Advice.notSent(e);
    }
  }

  private Result flush(Words typed) throws ConsoleCommand.Failed {
    Words command =
        new Words(typed.all().stream().filter(word -> !word.equals(Question.YES)).toList());
    if (!String.join(" ", command.arguments()).matches("(?i)(a?sync)?")) {
      throw new ConsoleCommand.Failed("usage: " + command.name() + " [sync|async] [--yes]");
    }
    String database =
        transaction.queued().stream()
            .filter(queued -> queued.is("select"))
            .map(select -> select.keyword(1))
            .reduce(String.valueOf(client.database()), (earlier, later) -> later);
    String scope = command.is("flushall") ? "all databases" : "database " + database;
    if (typed.all().contains(Question.YES) || question.ask("delete all keys of " + scope)) {
      return print(command, kept.call(command));
    }
    screen.print("nothing was deleted");
    return Result.DONE;
  }

  /** Uses a connection of its own, so that the kept one stays as it is after Ctrl-C. */
  private Result printMessages(Words command, long count) throws ConsoleCommand.Failed {
    try (RespConnection connection = connector.open()) {
      if (client.database() != 0) {
        connector.select(connection);
      }
      connection.send(command.all());
      for (long i = 0; i < count && !screen.isClosed(); i++) {
        RespReply message = connection.next();
        if (message.isError()) {
          return print(command, message);
        }
        if (i == 0 && command.isIn(FEEDS) && screen.isTerminal()) {
          screen.print(screen.style().faint("Reading messages... (press Ctrl-C to quit)"));
        }
        screen.printAtOnce(REPLY, ReplyText.json(message), ReplyText.of(command, message));
      }
      return Result.DONE;
    } catch (RespConnection.Interrupted e) {
      Thread.currentThread().interrupt();
      return Result.DONE;
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(
          "no further messages come: " + Advice.on(e) + ". Repeat the command to connect again");
    }
  }

  private Result print(Words command, RespReply reply) {
    if (reply instanceof RespReply.Failure error) {
      return printError(error);
    }
    screen.print(REPLY, ReplyText.json(reply), ReplyText.of(command, reply));
    if (command.is("auth")
        || (command.is("hello")
            && command.arguments().stream().anyMatch("auth"::equalsIgnoreCase))) {
      screen.print("This login is for the store's commands, such as 'set' and 'redis get'.");
      screen.print("The console's own, such as 'get', use SYNOD_USER and SYNOD_PASSWORD.");
    }
    // One command of a transaction can fail while the others take effect.
    Optional<RespReply.Failure> failed =
        reply.items().stream()
            .filter(RespReply::isError)
            .map(RespReply.Failure.class::cast)
            .findFirst();
    if (failed.isPresent() && screen.isJson()) {
      screen.printError(Advice.on(failed.get()));
    }
    return failed.isPresent() ? Result.ERROR : Result.DONE;
  }

  private Result printError(RespReply.Failure error) {
    if (ErrorSentences.isUnknownCommand(error.message())) {
      return Result.NO_SUCH_COMMAND;
    }
    screen.print(
        "error",
        Advice.on(error),
        screen.style().bad("(error) ") + UserText.inLine(Advice.on(error)));
    return Result.ERROR;
  }
}
