package synod.tools.sim.script;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The parameters of a world, each with its value in a calm run. Times are in ms unless the
 * description says otherwise. A script names them in lower case: {@code batch-bytes=1000}.
 */
public enum Knob {
  REPLICAS(5),
  /** Replicas that are no members at first. */
  SPARES(0),
  /** 1: machines are erased as soon as an operator is told that they are no members any more. */
  ERASED(0),
  /** 1: a change makes all other replicas non-voting members, and heartbeats are rare. */
  LEARNERS(0),
  PHASE1(3),
  PHASE2(3),
  /** Slots that a leader may have open at once. */
  WINDOW(4),
  BATCH_BYTES(100),
  /** The commands and reads that may wait in a gateway. */
  PENDING_BYTES(4_000),
  /** The commands that may wait at a leader; 0: four batches. */
  WAITING_BYTES(0),
  /** After this time, the outcome of a command is unknown. */
  TIMEOUT(1_500),
  /** The heap of each replica, in MiB. Below 256 the bounds for clients shrink with it. */
  HEAP(256),
  /** 1: clients have to log in. */
  PASSWORD(0),
  /** Slots that the log keeps; 0: all. */
  RETAIN(0),
  /** Bytes of the log that are kept with {@link #SHIPPED_SETTINGS}; 0: as shipped. */
  RETAIN_BYTES(0),
  /** The time between two ticks of the roles. */
  TICK(20),
  /** 1: all disks have voted before; 0: all are new. */
  VOTED(1),
  /** The round that all disks have promised at first. */
  ROUND(0),
  /** The slot that all replicas have applied and truncated at first. */
  SLOT(0),
  /** The time of all monotonic clocks at first. */
  UPTIME(1_000_000_000),

  CLIENTS(3),
  /** Further clients, which send reads and writes without waiting: see {@code PipeliningClient}. */
  PIPELINES(0),
  /** Connections in a hundred that have small buffers, small segments or a long way. */
  SLOW_SOCKETS(0),
  /** Segments in a thousand at which such a connection breaks. */
  BREAKS(0),
  /** Clients that subscribe, track keys or follow the leader: see {@code Listeners}. */
  LISTENERS(0),
  /** So many {@link synod.tools.sim.habits.Habit}s must work when the faults have ended. */
  HABITS(0),
  /** These habits must work as well: see {@link synod.tools.sim.habits.Habit#bit}. */
  CHOSEN_HABITS(0),
  /** 1: the run begins with an {@link synod.tools.sim.habits.OrdinaryDay}. */
  ORDINARY_DAY(0),
  /** Bytes that are added to each value. */
  PADDING(0),
  /** How many keys the clients share. */
  KEYS(3),
  /** Requests in a hundred that are transactions, scripts, or for hashes and sets. */
  COMPOSED(0),
  /** Requests in a hundred that add to a list, or remove from it. */
  QUEUES(0),
  /** Of the other requests, those in a hundred that are for a consumer group, or of a wait. */
  WORKERS(0),
  /**
   * Clients that wait for jobs with blocking commands: see {@link synod.tools.sim.clients.Workers}.
   */
  WAITERS(0),
  /**
   * So many databases after 0 have a {@link synod.tools.sim.clients.DatabaseClient}: none, or at
   * least two. The workers then use the next one.
   */
  DATABASES(0),
  /**
   * Whether a client reads keys around their expiry: see {@link
   * synod.tools.sim.clients.ExpiryClient}.
   */
  EXPIRIES(0),
  /** Clients that wait for one lock: see {@link synod.tools.sim.clients.LockClients}. */
  LOCKS(0),
  /** In ms: the times to live of these clients exceed 60 ms by less than this. */
  LOCK_TIME(600),
  /** Processes that run the Java client: see {@link synod.tools.sim.applications.Applications}. */
  APPLICATIONS(0),
  /**
   * The parts of the client that they use: see {@link synod.tools.sim.applications.Feature#bit}.
   */
  FEATURES(0),
  /** The time to live of their locks, and the timeout of their requests. */
  TERM(1_000),
  /** 1: the script has only faults that the Java client must hide from its application (L4). */
  HARMLESS(0),
  /** The mean pause of a client between two requests. */
  THINK(60),
  /** Clients in a hundred that have a session. */
  SESSIONS(50),
  /** How long sessions last, by the time of the log. */
  SESSION_TIME(60_000),
  /** How many sessions may be open. */
  SESSION_COUNT(100),
  /** Sessions that are opened together again and again, and never used. They expire together. */
  CROWD(0),
  /** Looks at the disk in a hundred at which a replica finds it almost full. */
  REFUSED(0),
  /**
   * The bytes that the state may take at the smallest replica; 0: there are no limits. Otherwise
   * links have a limit too, and a client tries both: see {@link synod.tools.sim.checks.LimitCheck}.
   */
  MEMORY(0),

  /** 1: with {@link #MEMORY}, that client is a {@link synod.tools.sim.clients.CacheClient}. */
  CACHES(0),

  /**
   * A fault at the leader between the two phases. The others must take over if 1: its disk hangs,
   * or 2: it receives nothing. Clients must hardly notice if 3: a candidate prepares at one
   * acceptor and dies, 4: one replica cannot reach the leader for a while, or 5: an operator asks
   * another replica to lead. 6: a replica must come back that needs a snapshot, which takes long to
   * write. 7: a replica that is cut off must send its clients away. Replicas pause 8: across
   * changes of users, or 9: beside clients that give up. The writes of a client must keep their
   * order 10: across cuts, and 11: behind slow scripts.
   */
  ORDEAL(0),

  /**
   * 1: the first process of each replica keeps the log at a level that this version does not serve.
   */
  UPGRADE(0),

  /**
   * 1: processes of the version before run among those of this one, until an operator raises the
   * level of the log.
   */
  MIXED(0),
  /**
   * The level at which the log stays, as before {@code upgrade finish}: 9 or higher; 0: the newest.
   */
  LEVEL(0),
  /** The number of a replica that breaks the rule of adoption, see {@code RunWithoutAdoption}. */
  WITHOUT_ADOPTION(0),

  /** 1: an operator turns leases on at the start: see {@link synod.tools.sim.swarm.LeaseFaults}. */
  LEASES(0),

  /**
   * An operator errs, in place of the actions of the script: see {@code MistakesRun}. 1: in any
   * way. 2: a disk of a trial stays. 3: an old backup is restored for one replica.
   */
  MISTAKES(0),

  /** 1: at the end the store is lost, and a backup from the middle of the run is restored. */
  RESTORE(0),

  /** Messages lost, in a thousand. */
  LOSS(0),
  /** Messages in a thousand that come twice, some of them much later. */
  DOUBLE(0),
  /** The least delay of a message, in microseconds. */
  DELAY(200),
  /** The most that chance adds to the delay, in microseconds. */
  JITTER(1_000),
  /** Messages in a thousand that take up to fifty times as long. */
  LATE(0),

  /** Messages in a thousand that another version sends without one of their fields. */
  OLD(0),

  /** The longest sync of a healthy disk, in microseconds. */
  SYNC(500),
  /**
   * The rate of each replica's line in each direction, in kB/s. Links are then TCP connections: a
   * loss resets one, and nothing is doubled or reordered within it. 0: each message travels alone,
   * and its size does not matter.
   */
  BANDWIDTH(0),
  /** The rate at which each disk writes the log, in kB/s; 0: no limit. */
  DISK_RATE(0),
  /** 1: the replicas have the timeouts and sizes of {@code conf/synod.conf}, and no knob's. */
  SHIPPED_SETTINGS(0),
  /**
   * Clients fill a link or a disk, in place of the actions of the script. The number is that of a
   * {@code Situation}, from 1.
   */
  SATURATION(0),
  /**
   * Clients fill the processors, in place of the actions of the script. The number is that of a
   * {@code Rush}, from 1.
   */
  OVERLOAD(0),
  /** How much clocks may run too fast or too slowly, in a thousand. */
  SKEW(0),

  /** Tasks of an event loop in ten thousand that take long. The acceptor's thread is late, too. */
  HICCUPS(0),
  /**
   * How long a leader waits for the quorum that it asks first, before it asks the others too; 0: it
   * asks all at once.
   */
  PATIENCE(0);

  private final long calm;

  Knob(long calm) {
    this.calm = calm;
  }

  static Knob of(String word) {
    for (Knob knob : values()) {
      if (knob.word().equals(word)) {
        return knob;
      }
    }
    throw new IllegalArgumentException("there is no knob " + word + "; there are " + words());
  }

  private static String words() {
    return Arrays.stream(values()).map(Knob::word).collect(Collectors.joining(", "));
  }

  public long calm() {
    return calm;
  }

  /** The name in a script. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
