package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request of the application, until it has an outcome. {@link RequestSender} guards its state.
 */
final class PendingRequest {
  final List<byte[]> arguments;

  /** A command takes effect once. A query can be repeated without a number. */
  final boolean isCommand;

  final CompletableFuture<Object> reply = new CompletableFuture<>();
  final long deadline;

  /** The number of a command in the session, 0 before it is sent. */
  long number;

  int timesSent;

  /** The {@link ElapsedTime} at which it left first. It has no effect before. */
  long firstSent;

  /** The time at which it was sent on the present connection. */
  long sentAt;

  /** A replica that leaves it unanswered for so long is replaced, in nanoseconds. */
  long patience = Long.MAX_VALUE;

  /** The reply is still to come on the present connection. */
  boolean isOnWire;

  /** How long it has to wait, since the replica was busy. */
  Optional<Long> notBefore = Optional.empty();

  /** What a request to watch is for. */
  Optional<Watches.Entry> watch = Optional.empty();

  PendingRequest(List<byte[]> arguments, boolean isCommand, long deadline) {
    this.arguments = arguments;
    this.isCommand = isCommand;
    this.deadline = deadline;
  }

  /** A request of the client itself, whose failure ends the connection or nothing. */
  static PendingRequest internal(Object... arguments) {
    return new PendingRequest(arguments(arguments), false, Long.MAX_VALUE);
  }

  /** Converts texts and numbers. */
  static List<byte[]> arguments(Object... arguments) {
    List<byte[]> all = new ArrayList<>(arguments.length);
    for (Object argument : arguments) {
      all.add(argument instanceof byte[] bytes ? bytes : argument.toString().getBytes(UTF_8));
    }
    return all;
  }
}
