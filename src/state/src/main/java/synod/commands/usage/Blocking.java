package synod.commands.usage;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Popped;
import synod.commands.Reals;
import synod.commands.Reply;

/**
 * What the line of a command in {@link Category#BLOCKING} says about its wait.
 *
 * @param removal empty if the store keeps a copy of each element that the client gets
 */
public record Blocking(Timeout timeout, Optional<Removal> removal) {
  /** Redis counts ms in 64 bits. */
  private static final double MAX_SECONDS = Long.MAX_VALUE / 1000.0;

  /** Where a request has its timeout. */
  public enum Timeout {
    /** In seconds, directly after the name. */
    FIRST_ARGUMENT,
    /** In seconds. */
    LAST_ARGUMENT,
    /** In ms, after {@code BLOCK}. Without this option the command does not wait. */
    BLOCK_OPTION;

    /** How long the client waits at most, in ms; 0 for ever. Throws a {@link CommandError}. */
    public long ms(Arguments arguments) {
      return switch (this) {
        case FIRST_ARGUMENT -> ofSeconds(arguments.get(1));
        case LAST_ARGUMENT -> ofSeconds(arguments.get(arguments.size() - 1));
        case BLOCK_OPTION -> StreamRead.parse(arguments).blockMs().orElse(0);
      };
    }
  }

  /** Reads the reply of a pop that has found something. */
  public interface Removal {
    Popped of(Arguments request, List<Reply> reply);
  }

  private static long ofSeconds(Bytes argument) {
    OptionalDouble seconds = Reals.parse(argument);
    if (seconds.isEmpty()) {
      throw CommandError.of("timeout is not a float or out of range");
    }
    double wait = seconds.getAsDouble();
    if (wait < 0 || wait >= MAX_SECONDS) {
      throw CommandError.of(wait < 0 ? "timeout is negative" : "timeout is out of range");
    }
    return (long) Math.ceil(wait * 1000);
  }
}
