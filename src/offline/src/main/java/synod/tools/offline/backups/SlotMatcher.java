package synod.tools.offline.backups;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.backup.RestorePoint;
import synod.base.DatabaseKey;
import synod.commands.HashFields;
import synod.store.KvStateMachine;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.keys.CallTrace;
import synod.store.log.Command;
import synod.tools.offline.backups.Match.Effect;

/**
 * Finds the matches in the slots that a state machine applies. It looks at what has run and what
 * has changed, so a command that was refused, undone or repeated is no match.
 */
final class SlotMatcher implements KvStateMachine.ApplyListener {
  private final SearchQuery query;
  private final CallTrace trace = new CallTrace();
  private final KeyChangeFilter keys;
  private final List<RanCommand> commands = new ArrayList<>();
  private List<KeyChange> changes = List.of();
  private final Set<DatabaseKey> deleted = new HashSet<>();

  /** The write of a slot whose keys go into {@link #deleted}, from 1; 0 for none. */
  private int wantedWrite;

  private SlotMatcher(SearchQuery query, KvStateMachine machine) {
    this.query = query;
    this.keys = new KeyChangeFilter(query.keys(), machine);
  }

  static SlotMatcher follow(KvStateMachine machine, SearchQuery query) {
    SlotMatcher matcher = new SlotMatcher(query, machine);
    machine.traceWith(matcher.trace);
    machine.follow(matcher);
    return matcher;
  }

  /** Returns a set to which {@link #after} adds the keys that this write of a slot deletes. */
  Set<DatabaseKey> collectDeletions(int write) {
    wantedWrite = write;
    return deleted;
  }

  @Override
  public boolean wantsCommands() {
    return true;
  }

  @Override
  public void ran(Command command, long version) {
    commands.add(new RanCommand(command, version, trace.take()));
  }

  @Override
  public void applied(SlotEvents events) {
    changes = events.changes();
  }

  @Override
  public void skipped() {
    throw new IllegalStateException("a replay installs no snapshot");
  }

  /** Returns the matches of the slot that was just applied, in order. Call it after each slot. */
  List<Match> after(RestorePoint slot) {
    Set<Long> versions = commands.stream().map(RanCommand::version).collect(Collectors.toSet());
    Map<Boolean, NavigableMap<Long, List<KeyChange>>> byKind =
        changes.stream()
            .collect(
                Collectors.partitioningBy(
                    change -> isRemoval(change) || !versions.contains(change.version()),
                    Collectors.groupingBy(KeyChange::version, TreeMap::new, Collectors.toList())));
    Map<Long, List<KeyChange>> byVersion = Objects.requireNonNull(byKind.get(false));
    NavigableMap<Long, List<KeyChange>> ofStore = Objects.requireNonNull(byKind.get(true));
    List<Long> writes =
        commands.stream()
            .filter(command -> byVersion.containsKey(command.version()) || command.changesUser())
            .map(RanCommand::version)
            .toList();
    List<Match> matches = new ArrayList<>(0);
    int before = 0;
    for (RanCommand command : commands) {
      matches.addAll(take(ofStore.headMap(command.version()), slot, before, writes.size()));
      Effect effect =
          keys.apply(
              byVersion.getOrDefault(command.version(), List.of()),
              before + 1 == wantedWrite ? deleted::add : key -> {});
      int own = before < writes.size() && writes.get(before) == command.version() ? 1 : 0;
      Optional<Match.Cause> cause =
          counts(effect) || !query.needsChange() ? command.cause(query, effect) : Optional.empty();
      if (cause.isPresent()) {
        matches.add(new Match(slot, cause, false, effect, before, writes.size() - before - own));
      }
      before += own;
    }
    matches.addAll(take(ofStore, slot, before, writes.size()));
    commands.clear();
    changes = List.of();
    return matches;
  }

  /** The store has removed a key. The change may still have the version of a command. */
  private static boolean isRemoval(KeyChange change) {
    return change.event().equals(KeyChange.EVICTED) || change.event().equals(KeyChange.EXPIRED);
  }

  /**
   * For a change that no command has made. The clean-up after a slot's commands removes expired
   * fields too, and a hash with its last field. A command can emit the same events.
   */
  private static boolean isCleanup(KeyChange change) {
    return isRemoval(change) || change.event().equals(HashFields.EXPIRED) || change.isDeletion();
  }

  /**
   * Takes changes that no command has made out of the map. {@code before} of all {@code writes}
   * precede them. A lock that is handed over, or a job that goes back, is no match.
   */
  private List<Match> take(
      Map<Long, List<KeyChange>> due, RestorePoint slot, int before, int writes) {
    List<Match> matches = new ArrayList<>(0);
    for (List<KeyChange> some : due.values()) {
      keys.apply(some.stream().filter(change -> !isCleanup(change)).toList());
      for (boolean isEviction : List.of(false, true)) {
        Effect effect =
            keys.apply(
                some.stream()
                    .filter(SlotMatcher::isCleanup)
                    .filter(change -> change.event().equals(KeyChange.EVICTED) == isEviction)
                    .toList());
        if (query.command().isEmpty() && counts(effect)) {
          matches.add(
              new Match(slot, Optional.empty(), isEviction, effect, before, writes - before));
        }
      }
    }
    due.clear();
    return matches;
  }

  private boolean counts(Effect effect) {
    return (query.onlyDeletions() ? effect.deleted() : effect.keys()) > 0;
  }
}
