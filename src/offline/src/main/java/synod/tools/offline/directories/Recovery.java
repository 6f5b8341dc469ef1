package synod.tools.offline.directories;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.storage.InitialAddresses;
import synod.storage.files.DurableFiles.CloseStack;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * Finds the newest state in the data directories of stopped replicas. It takes the state with the
 * highest slot, and applies the later slots as a new leader would choose them: the batch that is
 * known to be chosen, or else the one with the highest ballot (Paxos Made Simple, 2.2). An {@link
 * Archive} comes in between, with the chosen slots that it has beyond that state.
 *
 * <ol>
 *   <li>It writes to none of the directories.
 *   <li>It stops at the first slot that no directory has. That slot was either never chosen, so
 *       that no later one was acknowledged, or it is lost. A state with later slots and without
 *       this one is a state that the store never had.
 *   <li>An acceptance counts only in the {@link Epoch} of its ballot.
 *   <li>The result has every acknowledged write if, in each epoch from that of the newest state on,
 *       the voters without a directory here are no phase-2 quorum.
 * </ol>
 */
public final class Recovery {
  private final List<Survivor> survivors = new ArrayList<>();
  private final List<Path> unreadable = new ArrayList<>();
  private final List<Path> diverged = new ArrayList<>();
  private final List<ReplicaId> unheard = new ArrayList<>();
  private final List<Epoch> epochs = new ArrayList<>();
  private Tables tables = new Tables();
  private long applied;

  /** The last slot that the archive knows of; 0 if it has none of this cluster. */
  private long archived;

  /** Chosen slots outside the data directories. */
  public interface Archive {
    /** It has nothing. */
    Archive NONE =
        new Archive() {
          @Override
          public long lastSlot(long clusterId) {
            return 0;
          }

          @Override
          public Tables advance(long clusterId, Tables state) {
            return state;
          }
        };

    /** The highest slot of the cluster that it knows of, or 0. */
    long lastSlot(long clusterId);

    /**
     * Returns the newest state of the cluster that it can reach. It may change the given one.
     *
     * @throws StoreException if it contradicts the given state
     */
    Tables advance(long clusterId, Tables state);
  }

  /** {@code directories}: data directories, which the caller has locked. */
  public record Sources(List<Path> directories, Archive archive) {}

  /** Why a directory may lack something that its replica has acknowledged. */
  public enum Flaw {
    /** A part of it is damaged or missing. */
    DAMAGED,
    /** It was new, quarantined or being repaired. */
    NOT_VOTING,
    /** Another directory tells that the replica has run since this copy was made. */
    OLD_COPY,
    /** Its state differed from those of a majority. */
    DIVERGED
  }

  /**
   * A directory that was read.
   *
   * @param applied the last slot of its own state
   * @param lastSlot the last slot of which it knows anything
   */
  public record Source(
      Path path, ReplicaId replica, long applied, long lastSlot, Optional<Flaw> flaw) {}

  /**
   * What the directories have yielded.
   *
   * @param unreadable the directories without a whole identity, which were left out
   * @param diverged those that were left out since their states differed from a majority
   * @param applied the highest slot that was known to be chosen; the rest was only in the logs
   * @param unheard the voters that may have acknowledged writes which the state lacks; empty if it
   *     has all
   * @param epochs those in which the old cluster may go on. A member has an empty host if no
   *     directory has its address
   */
  public record Findings(
      List<Source> sources,
      List<Path> unreadable,
      List<Path> diverged,
      long applied,
      StateSummary state,
      List<ReplicaId> unheard,
      List<Epoch> epochs) {}

  private Recovery() {}

  /**
   * Reads the sources. Needs the memory of two states.
   *
   * @param first the replica of this machine, as the configuration has it
   * @param saveTo receives the state, see {@link RecoveredState}; empty to write nothing
   * @throws StoreException if the directories have no state, or are not of one history, or as in
   *     {@link BackupRestore#newClusterId}
   */
  public static Findings run(
      Sources sources,
      DataDirectory.Owner first,
      Optional<Path> saveTo,
      BackupRestore.Known known) {
    Recovery recovery = new Recovery();
    try (CloseStack closing = new CloseStack()) {
      recovery.readAll(sources.directories(), closing);
      recovery.requireOneHistory(first.cluster());
      recovery.advance(sources.archive());
      Findings findings = recovery.findings(recovery.applyRest());
      long reached = Math.max(recovery.lastSlot(), recovery.archived);
      BackupRestore restore = new BackupRestore(recovery.tables);
      long id = restore.sign(restore.newClusterId(known.withSlot(reached)), first);
      var origin = new RecoveredState.Origin(first, id, recovery.clusterId(), recovery.applied);
      saveTo.ifPresent(to -> RecoveredState.write(to, recovery.tables, recovery.survivors, origin));
      return findings;
    }
  }

  /**
   * How far the versions have got in the directories of one history. Needs the memory of two
   * states.
   *
   * @throws StoreException if they cannot be read
   */
  public static Reached reachedBy(List<Path> directories) {
    Recovery recovery = new Recovery();
    try (CloseStack closing = new CloseStack()) {
      recovery.readAll(directories, closing);
      if (recovery.lastSlot() > 0) {
        recovery.applyRest();
      }
      return Reached.by(recovery.tables);
    }
  }

  /** 0 if no directory knows it. */
  private long clusterId() {
    return survivors.stream()
        .mapToLong(survivor -> survivor.identity().clusterId())
        .filter(id -> id != 0)
        .findFirst()
        .orElse(0);
  }

  private long lastSlot() {
    return survivors.stream().mapToLong(Survivor::lastSlot).max().orElse(0);
  }

  private void advance(Archive archive) {
    archived = archive.lastSlot(clusterId());
    tables = archive.advance(clusterId(), tables);
    applied = StateSummary.read(tables).applied();
  }

  /** Reads the directories. Uses a diverged state only as a last resort. */
  private void readAll(List<Path> directories, CloseStack closing) {
    directories.stream().filter(DirectoryContent::isDiverged).forEach(diverged::add);
    directories.stream()
        .filter(path -> !diverged.contains(path))
        .forEach(path -> read(path, closing));
    if (applied == 0) {
      diverged.forEach(path -> read(path, closing));
      diverged.clear();
    }
  }

  private void read(Path directory, CloseStack closing) {
    Survivor.read(directory, closing, this::keepIfNewest)
        .ifPresentOrElse(survivors::add, () -> unreadable.add(directory));
  }

  private void keepIfNewest(Survivor survivor, Tables state) {
    if (survivor.state().applied() > applied) {
      applied = survivor.state().applied();
      tables = state;
    }
  }

  // ---------------------------------------------------------------- one history

  private void requireOneHistory(String cluster) {
    for (Survivor one : survivors) {
      String name = one.identity().owner().cluster();
      if (!name.equals(cluster)) {
        throw new StoreException(
            String.format(
                Locale.ROOT,
                "%s belongs to the cluster %s, and the configuration says cluster = %s",
                one.path(),
                name,
                cluster));
      }
      survivors.forEach(other -> requireOneHistory(one, other));
    }
  }

  private static void requireOneHistory(Survivor one, Survivor other) {
    long id = one.identity().clusterId();
    long otherId = other.identity().clusterId();
    if (id != 0 && otherId != 0 && id != otherId) {
      throw notOneHistory(one, other, "have the cluster ids " + hex(id) + " and " + hex(otherId));
    }
    StateSummary state = one.state();
    if (other
        .stateAt(state.applied())
        .filter(then -> then.chain() != state.chain() || then.digest() != state.digest())
        .isPresent()) {
      throw notOneHistory(one, other, "have different states at slot " + state.applied());
    }
  }

  private static StoreException notOneHistory(Survivor one, Survivor other, String difference) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "%s (slot %d, %d keys) and %s (slot %d, %d keys) %s. Two histories cannot be merged:"
                + " move the directories of one aside, or leave them out",
            one.path(),
            one.state().applied(),
            one.state().keys(),
            other.path(),
            other.state().applied(),
            other.state().keys(),
            difference));
  }

  private static String hex(long id) {
    return String.format(Locale.ROOT, "%016x", id);
  }

  // ---------------------------------------------------------------- the slots after the state

  private StateSummary applyRest() {
    KvStateMachine machine = KvStateMachine.open(new BackupReader.InMemory(tables));
    noteUnheard(machine);
    for (Optional<Batch> batch = next(machine); batch.isPresent(); batch = next(machine)) {
      machine.apply(machine.applied() + 1, batch.get());
      if (batch.get().endsEpoch()) {
        noteUnheard(machine);
      }
    }
    if (machine.applied() == 0) {
      throw new StoreException(
          "no directory has a state"
              + unreadable.stream()
                  .map(path -> "; " + path + " has no identity that this version can read")
                  .collect(Collectors.joining())
              + ": name the data directory of a surviving replica, or restore a backup");
    }
    return machine.summary();
  }

  private Optional<Batch> next(KvStateMachine machine) {
    long slot = machine.applied() + 1;
    int epoch = machine.epoch().map(Epoch::number).orElse(0);
    return survivors.stream()
        .flatMap(survivor -> survivor.chosen(slot).stream())
        .findFirst()
        .or(() ->
            survivors.stream()
                .flatMap(survivor -> survivor.accepted(slot).stream())
                .filter(acceptance -> acceptance.ballot().epoch() == epoch)
                .max(Comparator.comparing(Acceptance::ballot))
                .map(Acceptance::batch));
  }

  // ---------------------------------------------------------------- what may be lost

  /** Remembers the missing voters of the present epoch if they can have chosen a slot alone. */
  private void noteUnheard(KvStateMachine machine) {
    machine.epoch().or(this::firstEpoch).ifPresent(this::noteUnheard);
  }

  private void noteUnheard(Epoch epoch) {
    epochs.add(epoch);
    List<ReplicaId> missing = new ArrayList<>(epoch.voters().replicas());
    survivors.stream()
        .filter(survivor -> survivor.votedIn(epoch) && flaw(survivor).isEmpty())
        .forEach(survivor -> missing.remove(survivor.replica()));
    if (missing.size() >= epoch.quorums().phase2()) {
      unheard.addAll(missing);
    } else if (archived > lastSlot()) {
      // A quorum has accepted a slot that none of these directories has: they are old copies.
      unheard.addAll(epoch.voters().replicas());
    }
  }

  /** A replica that has joined knows only the members that it has asked for the log. */
  private Optional<Epoch> firstEpoch() {
    return survivors.stream()
        .max(
            Comparator.comparing((Survivor survivor) -> !survivor.identity().owner().joins())
                .thenComparingLong(Survivor::lastSlot))
        .map(survivor -> withAddresses(Epoch.of(survivor.identity().members())));
  }

  private Epoch withAddresses(Epoch first) {
    Map<ReplicaId, Epoch.Address> known = new TreeMap<>();
    survivors.stream()
        .sorted(Comparator.comparingLong(Survivor::lastSlot))
        .forEach(survivor -> known.putAll(InitialAddresses.read(survivor.path())));
    List<Epoch.Member> members =
        first.members().stream()
            .map(one ->
                new Epoch.Member(
                    one.id(), known.getOrDefault(one.id(), one.address()), 0, true, one.disk()))
            .toList();
    return new Epoch(0, first.first(), first.level(), 0, members, first.quorums());
  }

  private Optional<Flaw> flaw(Survivor survivor) {
    boolean isOld = survivors.stream().anyMatch(survivor::isOlderThan);
    return isOld ? Optional.of(Flaw.OLD_COPY) : survivor.flaw();
  }

  private Findings findings(StateSummary state) {
    List<Source> sources =
        survivors.stream()
            .map(one ->
                new Source(
                    one.path(), one.replica(), one.state().applied(), one.lastSlot(), flaw(one)))
            .toList();
    return new Findings(
        sources,
        List.copyOf(unreadable),
        List.copyOf(diverged),
        applied,
        state,
        unheard.stream().distinct().sorted().toList(),
        List.copyOf(epochs));
  }
}
