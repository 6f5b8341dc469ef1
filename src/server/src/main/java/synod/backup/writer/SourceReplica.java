package synod.backup.writer;

import java.nio.file.Path;
import java.time.Instant;
import synod.paxos.JournalView;
import synod.paxos.time.LogClock;
import synod.paxos.time.TimeOfDay;
import synod.storage.Backups;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;

/** The replica whose state is backed up. The thread of the backups calls all methods. */
public interface SourceReplica {
  /** Its number among the members. */
  int replica();

  /** How many members come before it. They get the first chance to write. */
  int rank();

  /** The name of its cluster. */
  String cluster();

  /** 0 as long as it has none. */
  long clusterId();

  /** Whether its state differs from that of the others. */
  boolean isDiverged();

  JournalView journal();

  KvStateMachine machine();

  Backups backups();

  LogClock clock();

  /** Its data directory. */
  Path data();

  /** The bytes that others may take on the disk of the data directory without harm to the store. */
  long spareBytes();

  /** Estimates the time of day at a time of the log, for a slot that has none. */
  default Instant timeOfDay(long logTime) {
    StateSummary state = machine().summary();
    long offset =
        state.timeOfDay() == TimeOfDay.UNKNOWN
            ? clock().source().timeOfDay() - Math.max(clock().time(), state.time())
            : state.timeOfDay() - state.time();
    return Instant.ofEpochMilli(logTime + offset);
  }

  /** The time of day of a state. */
  default Instant timeOf(StateSummary state) {
    return state.timeOfDay() == TimeOfDay.UNKNOWN
        ? timeOfDay(state.time())
        : Instant.ofEpochMilli(state.timeOfDay());
  }
}
