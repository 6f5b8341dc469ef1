package synod.server.scripts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the retries of a numbered command wait for its trial, so that it is tried once. They then go
 * to the log, which checks that they are the same command, and has the answer.
 */
final class Retries {
  private final Map<List<Long>, List<ScriptWrite>> waiting = new HashMap<>();

  /** Returns whether the write now waits for an earlier copy. */
  boolean join(ScriptWrite write) {
    return !waiting.isEmpty()
        && keyOf(write).map(waiting::get).map(copies -> copies.add(write)).isPresent();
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
