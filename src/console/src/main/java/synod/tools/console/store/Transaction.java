package synod.tools.console.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.tools.console.shell.RawText;

/**
 * The transaction as the user has typed it, from {@code WATCH} or {@code MULTI} to its end. It
 * outlives the connection: otherwise its remaining lines would run one by one on the next.
 */
final class Transaction {
  private final List<Words> queued = new ArrayList<>();
  private boolean isOpen;
  private boolean isWatching;
  private Optional<String> abortReason = Optional.empty();

  /** Whether {@code MULTI} was typed. */
  boolean isOpen() {
    return isOpen;
  }

  boolean needsItsConnection() {
    return isOpen || isWatching;
  }

  /** Why it must not run; empty if it may. */
  Optional<String> abortReason() {
    return abortReason;
  }

  void open() {
    isOpen = true;
  }

  void watch() {
    isWatching = true;
  }

  void queue(Words command) {
    queued.add(command);
  }

  List<Words> queued() {
    return List.copyOf(queued);
  }

  void connectionLost() {
    if (needsItsConnection()) {
      abort(isOpen ? "its connection was lost" : "the connection of its 'watch' was lost");
    }
  }

  /** A line has failed, and the replica will not refuse {@code EXEC} because of that. */
  void lineFailed(Words line) {
    if (isOpen || line.is("multi", "watch")) {
      isOpen |= line.is("multi");
      abort("'" + RawText.decode(line.name()) + "' has failed");
    }
  }

  private void abort(String reason) {
    abortReason = abortReason.or(() -> Optional.of(reason));
  }

  void end() {
    queued.clear();
    isOpen = false;
    isWatching = false;
    abortReason = Optional.empty();
  }
}
