package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.copy.ImportTally;
import synod.tools.transfer.copy.KeyCopier;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;
import synod.tools.transfer.values.KeyComparer;
import synod.tools.transfer.values.KeyComparer.Difference;
import synod.tools.transfer.values.KeyReader;

/**
 * Compares some keys while the source changes them, and copies those again that differ.
 *
 * <p>The store is always a little behind. So a difference counts only if the changes that were on
 * their way do not concern the key. A copy may contain such a change, which is then applied twice.
 * So a key stays in doubt until it is found equal after its copy.
 */
final class Repair {
  private static final int MAX_COPIES = 2;

  private final Source source;
  private final Target target;
  private final ChangeApplier changes;
  private final UnverifiedKeys unverified;
  private long copied;

  /** Keys of one database at one master. */
  private record Group(Upstream server, int database, List<String> names) {
    SourceKey key(String name) {
      return new SourceKey(database, name);
    }
  }

  Repair(Source source, Target target, ChangeApplier changes, UnverifiedKeys unverified) {
    this.source = source;
    this.target = target;
    this.changes = changes;
    this.unverified = unverified;
  }

  /** How many keys were copied again, or deleted. */
  long copied() {
    return copied;
  }

  /** Each key is found equal or in doubt afterwards, unless this returns false. */
  boolean settle(List<SourceKey> keys) throws ConsoleCommand.Failed {
    List<SourceKey> open = keys;
    for (int copies = 0; !open.isEmpty(); copies++) {
      if (!changes.catchUp()) {
        return false;
      }
      unverified.watch(open);
      Map<SourceKey, Difference> found = new LinkedHashMap<>();
      for (Group group : groups(open)) {
        compare(group, found);
      }
      if (!found.isEmpty() && !changes.catchUp()) {
        return false;
      }
      found.keySet().removeIf(key -> !unverified.isSurelyWrong(key));
      open = copy(found, copies == MAX_COPIES);
    }
    return true;
  }

  private List<Group> groups(List<SourceKey> keys) {
    List<Group> groups = new ArrayList<>();
    for (Upstream server : source.links()) {
      Map<Integer, List<String>> names = new TreeMap<>();
      keys.stream()
          .filter(key -> source.owns(server, key.name()))
          .forEach(key ->
              names.computeIfAbsent(key.database(), any -> new ArrayList<>()).add(key.name()));
      names.forEach((database, some) -> groups.add(new Group(server, database, some)));
    }
    return groups;
  }

  private void compare(Group group, Map<SourceKey, Difference> found) throws ConsoleCommand.Failed {
    Map<String, Difference> differences;
    try {
      differences = differences(group);
    } catch (ConsoleCommand.Failed e) {
      String problem = KeyReader.problemOfKey(e);
      for (String name : group.names()) {
        if (group.names().size() == 1) {
          unverified.fail(group.key(name), problem);
        } else {
          compare(new Group(group.server(), group.database(), List.of(name)), found);
        }
      }
      return;
    }
    for (String name : group.names()) {
      Difference difference = differences.get(name);
      if (difference == null) {
        unverified.foundEqual(group.key(name));
      } else {
        unverified.doubt(group.key(name));
        found.put(group.key(name), difference);
      }
    }
  }

  private Map<String, Difference> differences(Group group) throws ConsoleCommand.Failed {
    group.server().select(group.database());
    int database = target.scope().target(group.database());
    if (!target.state().databases().contains(database)) {
      Map<String, Difference> missing = new LinkedHashMap<>();
      new KeyReader(group.server())
          .describe(group.names())
          .forEach(key -> missing.put(key.name(), Difference.MISSING));
      return missing;
    }
    return new KeyComparer(group.server(), target.in(database), group.server().times())
        .compare(group.names());
  }

  /** Returns the keys that were copied. */
  private List<SourceKey> copy(Map<SourceKey, Difference> found, boolean givesUp)
      throws ConsoleCommand.Failed {
    List<SourceKey> keys = new ArrayList<>();
    found.forEach((key, difference) -> {
      if (target.scope().target(key.database()) == DatabaseMapping.NONE) {
        unverified.fail(key, "databases beyond clients.databases");
      } else if (givesUp) {
        unverified.fail(key, difference.description());
      } else {
        keys.add(key);
      }
    });
    target.fence().saveNotes();
    List<SourceKey> done = new ArrayList<>();
    for (Group group : groups(keys)) {
      int database = target.scope().target(group.database());
      target.take(database);
      for (String name : group.names()) {
        if (copy(
            group.server(), group.key(name), Objects.requireNonNull(found.get(group.key(name))))) {
          done.add(group.key(name));
        }
      }
    }
    copied += done.size();
    return done;
  }

  private boolean copy(Upstream server, SourceKey key, Difference difference)
      throws ConsoleCommand.Failed {
    Interruption.check();
    CommandSender store = target.in(target.scope().target(key.database()));
    ImportTally tally = new ImportTally();
    // Else a key that is listed as not copied would stay, without the property that it now has.
    if (difference == Difference.EXTRA || difference == Difference.FOREIGN) {
      store.delete(List.of(key.name()));
    }
    if (difference != Difference.EXTRA) {
      server.select(key.database());
      new KeyCopier(server, store, server.times(), tally).copy(List.of(key.name()));
    }
    unverified.copied(key);
    tally.refused().keySet().forEach(reason -> unverified.fail(key, reason));
    return tally.refused().isEmpty();
  }
}
