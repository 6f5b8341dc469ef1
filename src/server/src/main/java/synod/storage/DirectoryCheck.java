package synod.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.storage.files.DurableFiles;
import synod.storage.log.BoundsRecord;
import synod.storage.log.LogBounds;

/**
 * Checks a data directory before a process writes anything to it.
 *
 * <pre>
 *   identity  bounds  stores   result
 *   missing   missing missing  new: write the identity, then the bounds, then the stores
 *   missing   any other        refused
 *   whole     whole   any      opened; without a log it has lost what it had
 *   whole     missing missing  new; a newcomer if the identity has a cluster id
 *   whole     missing some     refused
 * </pre>
 *
 * <p>The bounds are missing if neither {@code fence.1} nor {@code fence.2} is whole. A directory
 * that was used keeps its members: a configuration with other members is refused, unless the log
 * says who the members are.
 *
 * @param isNew whether identity and bounds must be on disk before there is any store
 * @param otherMembers why the configured members may not use the directory, unless its log has
 *     changed them
 * @param notes messages for the operator
 */
record DirectoryCheck(
    Identity identity,
    BoundsRecord bounds,
    boolean isNew,
    Optional<String> otherMembers,
    List<String> notes) {

  static DirectoryCheck run(Path data, DataDirectory.Owner owner) {
    SwapCommand.requireNotInterrupted(data);
    Optional<Identity> last = Identity.read(data);
    LogBounds.Copies copies = LogBounds.read(data);
    if (last.isEmpty()) {
      requireNoStoreWithoutIdentity(data);
      requireNoMigration(data);
      requireNoRestore(data);
      Identity created = Identity.create(owner);
      return new DirectoryCheck(created, freshBounds(created), true, Optional.empty(), List.of());
    }
    requireSameOwner(data, last.get().owner(), owner);
    return reopen(data, last.get(), copies, owner);
  }

  private static DirectoryCheck reopen(
      Path data, Identity last, LogBounds.Copies copies, DataDirectory.Owner owner) {
    if (copies.newest().isPresent()) {
      BoundsRecord bounds = copies.newest().get();
      requireSameDirectory(data, last.incarnation(), bounds);
      boolean used = isUsed(last, bounds) && !learnsInstead(last, owner);
      Optional<String> refusal =
          last.owner().joins() ? Optional.empty() : last.members().refusal(owner.members(), used);
      List<String> notes =
          hasStore(data)
              ? copies.unusable().stream().map(DirectoryCheck::restoredCopy).toList()
              : List.of();
      return new DirectoryCheck(
          last.next(used ? last.owner() : owner), bounds.reopened(), false, refusal, notes);
    }
    if (hasStore(data)) {
      throw new StoreException(
          data
              + " holds a store but no whole copy of its bounds: check the disk, and put back"
              + " fence.1 or fence.2 as it was when this replica ran last"
              + DurableFiles.START_EMPTY);
    }
    // Without its store, a replica of a cluster must not begin that cluster's history again.
    boolean joins = last.clusterId() != 0 || last.owner().joins();
    Identity next = last.next(joins ? owner.joining() : owner);
    return new DirectoryCheck(next, freshBounds(next), true, Optional.empty(), List.of());
  }

  /** The log has not changed the members, so those of the configuration must be right. */
  void requireSameMembers(Path data) {
    otherMembers.ifPresent(why -> {
      throw new OtherMembersException(data + " " + why, identity.members());
    });
  }

  /**
   * Whether the replica, which has no slot yet, was started as one that belongs to its cluster, and
   * now joins it. It then answers less than before, which never does harm.
   */
  private static boolean learnsInstead(Identity last, DataDirectory.Owner owner) {
    return owner.joins() && last.clusterId() == 0;
  }

  /** See {@link Members#refusal}. */
  private static boolean isUsed(Identity last, BoundsRecord bounds) {
    return last.clusterId() != 0
        || !bounds.status().is(DiskStatus.Kind.FRESH)
        || !bounds.floor().promised().equals(Ballot.NONE)
        || bounds.floor().highest() > 0;
  }

  /** The bounds of a directory that was never used. */
  static BoundsRecord freshBounds(Identity identity) {
    return BoundsRecord.first(
        identity.incarnation().directory(), DiskStatus.of(DiskStatus.Kind.FRESH));
  }

  private static String restoredCopy(Path copy) {
    return copy + " was damaged or missing, and is written anew from the other copy";
  }

  private static boolean hasStore(Path data) {
    return Stream.of("log", "snapshots").anyMatch(name -> Files.exists(data.resolve(name)));
  }

  /** A new identity over old state could use old session ids a second time. */
  private static void requireNoStoreWithoutIdentity(Path data) {
    if (hasStore(data) || LogBounds.paths(data).stream().anyMatch(Files::exists)) {
      throw new StoreException(
          data
              + " holds a store but no file named identity: put that file back"
              + DurableFiles.START_EMPTY);
    }
  }

  /** In between, the old directory has another name already, and the new one has none yet. */
  private static void requireNoMigration(Path data) {
    Path next = DataDirectory.migrated(data.toAbsolutePath().normalize());
    if (Files.exists(next)) {
      throw new StoreException(
          next + " is there, so a migration was interrupted: repeat './run-cluster.sh migrate'");
    }
  }

  /** An empty store would serve in the place of the restored one. */
  private static void requireNoRestore(Path data) {
    if (Files.exists(SwapCommand.RESTORE.draft(data))) {
      throw SwapCommand.RESTORE.interrupted(data);
    }
  }

  static void requireSameOwner(Path data, DataDirectory.Owner last, DataDirectory.Owner now) {
    if (!last.replica().equals(now.replica())) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%s is the data directory of replica %s, this is replica %s:"
                  + " give each replica a directory of its own",
              data,
              last.replica(),
              now.replica()));
    }
    if (!last.cluster().equals(now.cluster())) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%s belongs to the cluster %s, and the configuration says cluster = %s:"
                  + " correct the one or the other",
              data,
              last.cluster(),
              now.cluster()));
    }
  }

  private static void requireSameDirectory(Path data, Incarnation last, BoundsRecord bounds) {
    if (last.directory() != bounds.directory()) {
      throw new StoreException(
          data
              + " holds the identity of one directory and the bounds of another: put back all of it"
              + " from one place"
              + DurableFiles.START_EMPTY);
    }
  }
}
