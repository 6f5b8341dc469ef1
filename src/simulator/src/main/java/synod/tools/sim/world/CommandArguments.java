package synod.tools.sim.world;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.store.encoding.MalformedException;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;

/**
 * Writes the commands in a message as text: {@code x=1} beside an arrow, and the whole record in a
 * transcript.
 */
public final class CommandArguments {
  private static final int SHORT = 20;
  private static final int LONG = 60;
  private static final String SET = "set ";
  private static final Outcome OK = new Outcome.Done(new Answer.Replied(Reply.OK));

  private CommandArguments() {}

  /** The values that the message carries; empty if it is none that carries values. */
  public static String of(Message message) {
    if (message instanceof Message.Accept accept) {
      return value(accept.batch().commands());
    }
    if (message instanceof Message.Submit submit) {
      return value(submit.commands());
    }
    if (message instanceof Message.Promise promise) {
      return promise.accepted().isEmpty()
          ? "nothing"
          : promise.accepted().stream()
              .map(CommandArguments::reported)
              .collect(Collectors.joining(", "));
    }
    return "";
  }

  private static String reported(Acceptance accepted) {
    return value(accepted.batch().commands());
  }

  public static String value(Bytes commands) {
    String arguments = arguments(commands, SHORT);
    return arguments.startsWith(SET)
        ? arguments.substring(SET.length()).replaceFirst(" ", "=")
        : arguments;
  }

  private static String arguments(Bytes commands, int width) {
    try {
      return CommandCodec.describe(commands, width);
    } catch (MalformedException e) {
      return commands.toString();
    }
  }

  // ---------------------------------------------------------------- for a transcript

  /** {@code OK}, or what else the client is told. */
  public static String text(Outcome outcome) {
    return outcome.equals(OK) ? "OK" : text((Object) outcome);
  }

  /** The record without the names of its components, and with commands and answers as text. */
  public static String text(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(CommandArguments::text).collect(Collectors.joining(", ", "[", "]"));
    }
    boolean mayCarryCommands =
        value instanceof Message
            || value instanceof Batch
            || value instanceof Acceptance
            || value instanceof CommandResult;
    return mayCarryCommands
        ? Stream.of(value.getClass().getRecordComponents())
            .filter(part -> !part.getName().equals("work"))
            .map(part -> text(part, value))
            .collect(Collectors.joining(", ", value.getClass().getSimpleName() + "[", "]"))
        : value.toString().replaceAll(", work=\\w+|\\w+=|ReplicaId", "");
  }

  /** The sender, the receiver and the message. */
  public static String withRoute(Envelope<?> envelope) {
    return envelope.from() + ">" + envelope.to() + " " + text(envelope.message());
  }

  private static String text(RecordComponent part, Object record) {
    Object value;
    try {
      value = part.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a public record hides " + part, e);
    }
    if (value instanceof Bytes bytes) {
      return switch (part.getName()) {
        case "commands" -> arguments(bytes, LONG);
        case "answer" -> text(AnswerCodec.decode(bytes));
        default -> bytes.toString();
      };
    }
    return text(value);
  }
}
