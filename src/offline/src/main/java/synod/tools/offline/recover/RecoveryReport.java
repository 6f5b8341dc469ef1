package synod.tools.offline.recover;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import synod.backup.Verification;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.paxos.time.TimeOfDay;
import synod.store.tables.StateSummary;
import synod.tools.offline.directories.Recovery;

/** What {@code recover} tells the operator. */
record RecoveryReport(PrintStream out) {

  void findings(Recovery.Findings findings) {
    findings.sources().forEach(this::source);
    findings.unreadable().forEach(path -> line("%s: left out, its identity cannot be read", path));
    findings.diverged().forEach(path -> line("%s: left out, its state has diverged", path));
    state(findings.state());
    long accepted = findings.state().applied() - findings.applied();
    if (accepted > 0) {
      line("%d of its slots were accepted and not yet applied", accepted);
    }
    loss(findings);
  }

  private void source(Recovery.Source source) {
    line(
        "%s: replica %s, applied up to slot %d, log up to slot %d%s",
        source.path(),
        source.replica(),
        source.applied(),
        source.lastSlot(),
        source.flaw().map(flaw -> "; " + text(flaw)).orElse(""));
  }

  private static String text(Recovery.Flaw flaw) {
    return switch (flaw) {
      case DAMAGED -> "it is damaged, and only the whole part is used";
      case NOT_VOTING -> "it did not vote";
      case OLD_COPY -> "it is an old copy";
      case DIVERGED -> "ITS STATE HAS DIVERGED from those of a majority, but there is no other";
    };
  }

  void backups(Path history, long lastSlot) {
    line("%s: backups up to slot %d", history, lastSlot);
  }

  void damaged(StoreException why) {
    line("warning: %s", String.valueOf(why.getMessage()));
  }

  void lost(Verification.Damage loss) {
    line("warning: %s", loss.describe());
  }

  void withoutBackups(Path directory) {
    line("warning: %s has no backups of this cluster: is its disk mounted?", directory);
  }

  void otherHistory(Path history, Instant end) {
    line("%s: left out, backups of another cluster id up to %s", history, end);
  }

  void state(StateSummary state) {
    line(
        "the recovered state: slot %d%s, %d keys, digest %016x",
        state.applied(), time(state), state.keys(), state.wholeDigest());
  }

  private static String time(StateSummary state) {
    return state.timeOfDay() == TimeOfDay.UNKNOWN
        ? ""
        : " of " + Instant.ofEpochMilli(state.timeOfDay()).truncatedTo(ChronoUnit.SECONDS);
  }

  private void loss(Recovery.Findings findings) {
    if (findings.unheard().isEmpty()) {
      line("no acknowledged write is lost: each quorum has a replica among these directories");
      return;
    }
    long slot = findings.state().applied();
    line(
        "WRITES MAY BE LOST: all after slot %d%s, which %s may have acknowledged",
        slot, time(findings.state()), names(findings.unheard()));
    long last = findings.sources().stream().mapToLong(Recovery.Source::lastSlot).max().orElse(0);
    if (last > slot) {
      line("  the log went on to slot %d or further, but no directory has slot %d", last, slot + 1);
    }
    line("  a lock that was granted after that slot is free again; new fencing tokens are greater");
  }

  void kept(List<Path> directories) {
    directories.forEach(path -> line("the old files are kept in %s", path));
  }

  void recovered(long clusterId, List<ReplicaId> members, List<ReplicaId> here) {
    line("the new cluster has the id %016x, and consists of %s", clusterId, names(members));
    line("it refuses the old members; keep them stopped, or they may serve the old data");
    line("ready to start: %s", names(here));
  }

  void others(Path state, List<ReplicaId> others) {
    line(
        "for %s, copy %s to the machine, and type there: recover N --from %s",
        names(others), state, state);
  }

  void resumed() {
    line("finished the recovery that was interrupted, with the state that it had found");
  }

  void dryRun() {
    line("dry run: nothing was changed");
  }

  private static String names(List<ReplicaId> replicas) {
    return (replicas.size() == 1 ? "replica " : "replicas ")
        + replicas.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private void line(String format, Object... values) {
    out.println(String.format(Locale.ROOT, format, values));
  }
}
