package synod.tools.offline.backups;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.store.StoreReader;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.SpaceDirectory;
import synod.tools.console.keys.KeySelection;
import synod.tools.offline.backups.Match.Effect;

/**
 * Tells what a command has done to the selected keys. The events of a flush or a swap name no key,
 * so this class keeps the selected names that exist, in all databases.
 */
final class KeyChangeFilter {
  private final KeySelection selection;
  private final Map<Integer, Set<Bytes>> names = new TreeMap<>();

  /** Hears of the deleted keys during {@link #apply}. */
  private Consumer<DatabaseKey> onDeletion = key -> {};

  KeyChangeFilter(KeySelection selection, StoreReader state) {
    this.selection = selection;
    for (SpaceDirectory.Size size : state.databases()) {
      names.put(size.database(), namesIn(size.database(), state));
    }
  }

  private Set<Bytes> namesIn(int database, StoreReader state) {
    return state.inspect(
        database,
        keys -> {
          Set<Bytes> found = new HashSet<>();
          keys.scan(
              selection.start(), key -> selection.hasName(key.name()) && found.add(key.name()));
          return found;
        });
  }

  /** Takes all changes of one command, in order. Of several changes of a key, the last counts. */
  Effect apply(List<KeyChange> changes) {
    return apply(changes, key -> {});
  }

  /** The same, and names each deleted key. */
  Effect apply(List<KeyChange> changes, Consumer<DatabaseKey> deleted) {
    onDeletion = deleted;
    Effect ofDatabases = Effect.NONE;
    Map<DatabaseKey, Boolean> isDeleted = new TreeMap<>();
    for (int i = 0; i < changes.size(); i++) {
      KeyChange change = changes.get(i);
      if (change.event().equals(KeyChange.SWAPPED)) {
        ofDatabases = ofDatabases.plus(swap(change.database(), changes.get(++i).database()));
      } else if (change.isOfAllKeys()) {
        isDeleted
            .entrySet()
            .removeIf(key -> !key.getValue() && change.concerns(key.getKey().database()));
        ofDatabases = ofDatabases.plus(flush(change));
      } else if (selection.hasName(change.key())) {
        boolean isGone = change.isDeletion();
        setExists(change.databaseKey(), !isGone);
        if (selection.hasDatabase(change.database())) {
          isDeleted.put(change.databaseKey(), isGone);
        }
      }
    }
    return isDeleted.entrySet().stream()
        .map(key -> effect(key.getKey(), key.getValue()))
        .reduce(ofDatabases, Effect::plus);
  }

  private Effect effect(DatabaseKey key, boolean isDeleted) {
    if (isDeleted) {
      onDeletion.accept(key);
    }
    return Effect.of(key, isDeleted);
  }

  private void setExists(DatabaseKey key, boolean exists) {
    if (exists) {
      in(key.database()).add(key.name());
    } else {
      in(key.database()).remove(key.name());
    }
  }

  private Effect flush(KeyChange change) {
    Effect effect = Effect.NONE;
    for (int database : List.copyOf(names.keySet())) {
      if (change.concerns(database)) {
        effect = effect.plus(replace(database, new HashSet<>()));
      }
    }
    return effect;
  }

  private Effect swap(int one, int other) {
    Set<Bytes> ofOne = in(one);
    return one == other ? Effect.NONE : replace(one, in(other)).plus(replace(other, ofOne));
  }

  private Effect replace(int database, Set<Bytes> next) {
    Set<Bytes> before = in(database);
    names.put(database, next);
    if (!selection.hasDatabase(database)) {
      return Effect.NONE;
    }
    return Stream.concat(before.stream().filter(name -> !next.contains(name)), next.stream())
        .map(name -> effect(new DatabaseKey(database, name), !next.contains(name)))
        .reduce(Effect.NONE, Effect::plus);
  }

  private Set<Bytes> in(int database) {
    return names.computeIfAbsent(database, none -> new HashSet<>());
  }
}
