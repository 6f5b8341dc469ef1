package synod.tools.offline;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;

/** Tells which of the configured replicas run, however they were started. */
public interface RunningReplicas {
  /** The exit code of a command that a {@link Found} has ended. */
  int EXIT_CODE = 1;

  /** The way that needs no backup, for operators who reach for one. */
  String FOR_ONE_DISK =
      "If only some disks are lost and the other replicas have a quorum, start each lost replica N"
          + " on an empty directory with 'join N' (or SYNOD_JOIN=true), and type 'member replace N'"
          + " in the console. That loses nothing (docs/operate/members.md)";

  /** What a replica shows of itself. */
  enum Presence {
    ABSENT,
    /** It has no quorum, is paused, or tells this machine no more without a password. */
    RUNS,
    SERVES
  }

  /** A replica runs, and the command has changed nothing. */
  final class Found extends StoreException {
    private static final long serialVersionUID = 1;

    private Found(String message) {
      super(message);
    }
  }

  /**
   * The presence of each configured replica, in the order of the file.
   *
   * @param here those whose directories are on this machine
   */
  Map<ReplicaId, Presence> ask(Settings settings, List<ReplicaId> here);

  /**
   * For a command that needs all replicas stopped.
   *
   * @throws Found if one runs
   */
  default void requireNone(Settings settings, List<ReplicaId> here) {
    refuse(ask(settings, here), settings.members().replicas(), here);
  }

  /**
   * For a command beside which the replicas of other machines may wait for a quorum.
   *
   * @throws Found if a replica of this machine runs, or if the store serves
   */
  default void requireNoQuorum(Settings settings, List<ReplicaId> here) {
    refuse(ask(settings, here), here, here);
  }

  /**
   * For a command that makes a cluster in the place of another one. A replica with a password or
   * TLS does not tell whether it serves, so each answer counts. A member is asked at its configured
   * address, and at the one in the epoch.
   *
   * @throws Found if a member serves, or if enough voters run to acknowledge a write
   */
  default void requireNoQuorumOf(Epoch epoch, Settings settings, List<ReplicaId> here) {
    List<Epoch.Member> located =
        epoch.members().stream().filter(one -> !one.address().host().isEmpty()).toList();
    Settings recorded =
        settings.withMembers(epoch.next(epoch.level(), located, epoch.quorums()), new ReplicaId(0));
    Map<ReplicaId, String> running = new TreeMap<>();
    boolean serves = false;
    for (Settings file : new LinkedHashSet<>(List.of(recorded, settings))) {
      Map<ReplicaId, Presence> found = ask(file, file.equals(settings) ? here : List.of());
      for (Settings.Member one : file.replicas()) {
        if (found.get(one.id()) != Presence.ABSENT && epoch.member(one.id()).isPresent()) {
          running.put(one.id(), one.id() + " at " + one.host() + ":" + one.clientPort());
          serves |= found.get(one.id()) == Presence.SERVES;
        }
      }
    }
    long voters = epoch.voters().replicas().stream().filter(running::containsKey).count();
    if (serves || voters >= epoch.quorums().phase2()) {
      throw new Found(
          "members of the old cluster run: "
              + String.join(", ", running.values())
              + (serves ? ". The store serves" : ". They are a quorum, and may serve")
              + ", so two clusters could grant the same lock. "
              + FOR_ONE_DISK
              + ". To go on with this command, stop them first");
    }
  }

  /**
   * For a command that concerns the directories of this machine alone.
   *
   * @throws Found if a replica of this machine runs
   */
  default void requireNoneHere(Settings settings, List<ReplicaId> here) {
    Map<ReplicaId, Presence> found = ask(settings, here);
    refuse(here.stream().filter(id -> found.get(id) != Presence.ABSENT).toList(), "");
  }

  private static void refuse(
      Map<ReplicaId, Presence> found, List<ReplicaId> mustBeStopped, List<ReplicaId> here) {
    boolean serves = found.containsValue(Presence.SERVES);
    List<ReplicaId> running =
        found.keySet().stream()
            .filter(id -> found.get(id) != Presence.ABSENT)
            .filter(id -> serves || mustBeStopped.contains(id))
            .toList();
    boolean isElsewhere = !here.containsAll(running);
    refuse(
        running,
        (serves ? " The store serves." : "") + (isElsewhere ? " " + FOR_ONE_DISK + "." : ""));
  }

  private static void refuse(List<ReplicaId> running, String advice) {
    if (!running.isEmpty()) {
      throw new Found(
          "replicas run at the configured addresses: "
              + running.stream().map(String::valueOf).collect(Collectors.joining(" "))
              + "."
              + advice
              + " To go on with this command, stop them first (with systemd: 'systemctl stop"
              + " synod@N')");
    }
  }
}
