package synod.store.keys;

import org.jspecify.annotations.Nullable;
import synod.commands.Database.Cursors;
import synod.store.held.StoredPops;
import synod.store.imports.StoredImports;
import synod.store.locks.StoredLockQueues;
import synod.store.members.StoredSubscribers;
import synod.store.scripts.ScriptBarriers;
import synod.store.scripts.StoredScripts;
import synod.store.tables.LoggedTable;
import synod.store.tables.StoredCursors;
import synod.store.tables.Table;
import synod.store.tables.VersionOffset;

/**
 * The tables other than those of the keys, as the commands of one slot see and change them. Most
 * slots and reads need none, so each view is created on first use.
 */
final class SideTables {
  private final Keyspace keys;
  private final Keyspace.Helpers helpers;
  private @Nullable StoredScripts scripts;
  private @Nullable LoggedTable users;
  private @Nullable LoggedTable settings;
  private @Nullable VersionOffset versionOffset;
  private @Nullable StoredSubscribers subscribers;
  private @Nullable MissingKeys missingKeys;
  private @Nullable StoredImports imports;
  private @Nullable StoredCursors cursors;
  private @Nullable StoredPops pops;
  private @Nullable StoredLockQueues lockQueues;
  private @Nullable StoredGrants grants;
  private @Nullable ScriptBarriers barriers;

  /**
   * True once the tables were found to have no import. The result is cached because each write
   * checks for one.
   */
  private boolean isWithoutImports;

  /**
   * True once the tables were found to have no watched missing key. The result is cached because
   * each change of a key checks for one.
   */
  private boolean isUnwatched;

  /**
   * True once the tables were found to have no lock waiter. The result is cached because the slot
   * checks for one after each command.
   */
  private boolean isWithoutWaiters;

  /** The same for the grants of shared locks. */
  private boolean isWithoutGrants;

  SideTables(Keyspace keys, Keyspace.Helpers helpers) {
    this.keys = keys;
    this.helpers = helpers;
  }

  StoredScripts scripts() {
    if (scripts == null) {
      scripts = new StoredScripts(keys, helpers.compiled(), helpers.temporaryScripts());
    }
    return scripts;
  }

  ScriptBarriers barriers() {
    if (barriers == null) {
      barriers = new ScriptBarriers(keys.tables(), keys.undo());
    }
    return barriers;
  }

  LoggedTable users() {
    if (users == null) {
      users = new LoggedTable(keys.tables(), Table.USERS, keys.undo());
    }
    return users;
  }

  LoggedTable settings() {
    if (settings == null) {
      settings = new LoggedTable(keys.tables(), Table.SETTINGS, keys.undo());
    }
    return settings;
  }

  VersionOffset versionOffset() {
    if (versionOffset == null) {
      versionOffset = new VersionOffset(keys.tables(), keys.undo());
    }
    return versionOffset;
  }

  StoredSubscribers subscribers() {
    if (subscribers == null) {
      subscribers = new StoredSubscribers(keys.tables(), keys.undo(), keys.rules(), keys::addWork);
    }
    return subscribers;
  }

  MissingKeys missingKeys() {
    if (missingKeys == null) {
      missingKeys = new MissingKeys(keys.tables(), keys.undo());
    }
    return missingKeys;
  }

  Cursors cursors(Cursors ofReplica) {
    if (keys.isReadOnly()) {
      return StoredCursors.beside(ofReplica, keys.tables());
    }
    if (cursors == null) {
      cursors = new StoredCursors(keys.tables(), keys.undo(), keys::nextVersion, keys::addWork);
    }
    return cursors;
  }

  boolean watchesMissingKeys() {
    isUnwatched = isUnwatched || keys.tables().size(Table.WATCHED) == 0;
    return missingKeys != null || !isUnwatched;
  }

  StoredImports imports() {
    if (imports == null) {
      imports = new StoredImports(keys.tables(), keys.undo(), keys::addWork);
    }
    return imports;
  }

  StoredPops pops() {
    if (pops == null) {
      pops = new StoredPops(keys.tables(), keys.undo(), keys::addWork);
    }
    return pops;
  }

  StoredLockQueues lockQueues() {
    if (lockQueues == null) {
      lockQueues = new StoredLockQueues(keys.tables(), keys.undo(), keys.now(), keys::addWork);
    }
    return lockQueues;
  }

  /** Whether any owner waits for a lock. */
  boolean hasLockWaiters() {
    isWithoutWaiters = isWithoutWaiters || StoredLockQueues.count(keys.tables()) == 0;
    return lockQueues == null ? !isWithoutWaiters : StoredLockQueues.count(keys.tables()) > 0;
  }

  StoredGrants grants() {
    if (grants == null) {
      grants = new StoredGrants(keys);
    }
    return grants;
  }

  /** Whether the state has a record of a grant. */
  boolean hasGrants() {
    isWithoutGrants = isWithoutGrants || keys.tables().size(Table.LOCK_GRANTS) == 0;
    return grants == null ? !isWithoutGrants : keys.tables().size(Table.LOCK_GRANTS) > 0;
  }

  /** Whether an import may be in progress. A result of false is certain. */
  boolean hasImports() {
    isWithoutImports = isWithoutImports || keys.tables().size(Table.IMPORTS) == 0;
    return imports != null || !isWithoutImports;
  }

  boolean isImporting(int database) {
    return hasImports() && imports().holderOf(database).isPresent();
  }

  void beginCommand() {
    if (imports != null) {
      imports.beginCommand();
    }
  }

  /** Returns the amount that the changes so far add to the digest of the state. */
  long digestChange() {
    long digest = scripts == null ? 0 : scripts.digestChange();
    digest += barriers == null ? 0 : barriers.digestChange();
    digest += missingKeys == null ? 0 : missingKeys.digestChange();
    digest += imports == null ? 0 : imports.digestChange();
    digest += cursors == null ? 0 : cursors.digestChange();
    digest += pops == null ? 0 : pops.digestChange();
    digest += lockQueues == null ? 0 : lockQueues.digestChange();
    digest += grants == null ? 0 : grants.digestChange();
    digest += settings == null ? 0 : settings.digestChange();
    digest += versionOffset == null ? 0 : versionOffset.digestChange();
    digest += users == null ? 0 : users.digestChange();
    return digest + (subscribers == null ? 0 : subscribers.digestChange());
  }
}
