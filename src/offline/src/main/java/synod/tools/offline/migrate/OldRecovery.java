package synod.tools.offline.migrate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.store.encoding.MalformedException;

/**
 * Recovers the state from the directories of stopped replicas, which may be at different slots. It
 * takes the newest state, and applies all later slots that may have been chosen ({@link
 * ChosenSlots}). So the result has every acknowledged write, even if each replica lost the end of
 * its state in a power cut.
 */
final class OldRecovery {
  private final int quorum;
  private final Consumer<String> notes;
  private final Map<OldDirectory, OldDirectory.Log> logs = new LinkedHashMap<>();
  private final Map<OldDirectory, Long> states = new LinkedHashMap<>();

  /**
   * Reads the logs.
   *
   * @param quorum the number of replicas in a phase-1 quorum
   * @param notes receives a line for each directory
   */
  OldRecovery(List<OldDirectory> directories, int quorum, Consumer<String> notes) {
    this.quorum = quorum;
    this.notes = notes;
    for (OldDirectory directory : directories) {
      attempt(directory, () -> logs.put(directory, directory.log()));
      attempt(directory, () -> states.put(directory, applied(directory)));
    }
  }

  /** A directory that cannot be read is as good as a missing one: the others may suffice. */
  private void attempt(OldDirectory directory, Runnable read) {
    try {
      read.run();
    } catch (StoreException | MalformedException e) {
      notes.accept(directory + ": " + e.getMessage());
    }
  }

  private static long applied(OldDirectory directory) {
    try (OldDatabase state = directory.openState()) {
      return StateImport.applied(state);
    }
  }

  /**
   * Returns the recovered state.
   *
   * @throws StoreException if the directories do not suffice
   */
  StateImport recover() {
    List<OldDirectory> newestFirst = new ArrayList<>(states.keySet());
    newestFirst.sort(Comparator.comparing(states::get, Comparator.reverseOrder()));
    List<StateImport> whole = new ArrayList<>();
    for (OldDirectory directory : newestFirst) {
      if (whole.isEmpty()) {
        attempt(directory, () -> whole.add(read(directory)));
      }
    }
    if (whole.isEmpty()) {
      throw new StoreException("no directory has a whole state");
    }
    applyRest(whole.get(0));
    return whole.get(0);
  }

  private static StateImport read(OldDirectory directory) {
    try (OldDatabase state = directory.openState()) {
      return StateImport.read(state);
    }
  }

  private void applyRest(StateImport state) {
    long applied = state.applied();
    requireQuorum(applied);
    ChosenSlots chosen = new ChosenSlots(applied);
    logs.keySet().forEach(directory -> directory.accepted(applied, chosen::add));
    chosen.batches().forEach(state::apply);
  }

  private void requireQuorum(long applied) {
    long voters = 0;
    for (var log : logs.entrySet()) {
      Optional<String> doubt = doubt(log.getKey(), log.getValue(), applied);
      notes.accept(
          String.format(
              Locale.ROOT,
              "%s: state of slot %s%s",
              log.getKey(),
              states.getOrDefault(log.getKey(), 0L),
              doubt.map(why -> "; not counted, since " + why).orElse("")));
      voters += doubt.isEmpty() ? 1 : 0;
    }
    if (voters < quorum) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%d directories count, and %d are needed to know every acknowledged write. If the"
                  + " others are on other machines, copy them here and name them all: see 'From"
                  + " commit d908e0a' in docs/reference/old-versions.md",
              voters,
              quorum));
    }
  }

  /** Returns why a directory does not count for the quorum. */
  private Optional<String> doubt(OldDirectory directory, OldDirectory.Log log, long applied) {
    if (logs.values().stream().anyMatch(directory::isOlderThan)) {
      return Optional.of("it is an old copy");
    }
    return log.truncated() > applied
        ? Optional.of("its log begins after slot " + log.truncated())
        : directory.doubt(log);
  }
}
