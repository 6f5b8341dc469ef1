package synod.server.scripts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Lets the retries of a numbered command wait for its trial, so that it is tried once. They then go
 * to the log, which checks that they are the same command, and has the answer. Once the retries
 * outnumber the free connections, a new one replaces those whose clients have left.
 */
final class Retries {
  private final Map<List<Long>, List<ScriptWrite>> waiting = new HashMap<>();
  private final IntSupplier freeConnections;

  Retries(IntSupplier freeConnections) {
    this.freeConnections = freeConnections;
  }

  /** Returns whether the write now waits for an earlier copy. */
  boolean join(ScriptWrite write) {
    List<ScriptWrite> copies =
        waiting.isEmpty() ? null : keyOf(write).map(waiting::get).orElse(null);
    if (copies == null) {
      return false;
    }
    if (copies.size() > freeConnections.getAsInt()) {
      for (ScriptWrite left : copies.stream().filter(ScriptWrite::hasClientLeft).toList()) {
        copies.remove(left);
        left.supersede();
      }
    }
    write.call.profile().beginTrial(write.call.connection().loop().now());
    return copies.add(write);
  }

  /** The write goes to its trial, and {@link #join} has found no earlier copy. */
  void lead(ScriptWrite write) {
    keyOf(write).ifPresent(key -> waiting.put(key, new ArrayList<>()));
  }

  void ended(ScriptWrite leader) {
    keyOf(leader).map(waiting::remove).ifPresent(copies -> copies.forEach(ScriptWrite::retry));
  }

  private static Optional<List<Long>> keyOf(ScriptWrite write) {
    return write.call.commandId().map(id -> List.of(id.session(), id.number()));
  }
}
