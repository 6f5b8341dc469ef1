package synod.server.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.UserText;
import synod.config.BadSettings;
import synod.config.LiveSettings;
import synod.config.LiveSettings.Memory;
import synod.config.SettingsFile;
import synod.server.call.ServerSettings;
import synod.transport.EventLoop;

/** The present values of the settings that can change, and the only way to change them. */
public final class RunningSettings {
  private static final Logger LOG = LoggerFactory.getLogger(RunningSettings.class);
  private static final long HEAP = Runtime.getRuntime().maxMemory();

  private final Host host;
  private final int maxClients;
  private final LongSupplier memoryOfCluster;
  private final List<Consumer<LiveSettings>> followers = new ArrayList<>();

  /** One thread reads the file, so the last reading wins. */
  private final Executor reader;

  private LiveSettings now;
  private LiveSettings ofFile;

  /** A value is refused. The message names what is allowed. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    final String key;

    Refused(String key, String why) {
      super(why);
      this.key = key;
    }
  }

  /**
   * Begins with the settings of a start.
   *
   * @param maxClients as many as the limit of open files permits
   * @param memoryOfCluster the smallest limit of all members, in bytes
   */
  public RunningSettings(
      ServerSettings server,
      Host host,
      int maxClients,
      LongSupplier memoryOfCluster,
      Executor reader) {
    this.reader = reader;
    this.host = host;
    this.maxClients = maxClients;
    this.memoryOfCluster = memoryOfCluster;
    LiveSettings others = host.atStart();
    List<String> warnings = new ArrayList<>();
    this.now =
        new LiveSettings(
            fitted(others.maxMemory(), warnings),
            others.commands(),
            server.limits().maxConnections(),
            server.limits().idleLimit(),
            server.monitoring().slow(),
            others.ownLatencyThreshold(),
            others.slowlogLength(),
            server.monitoring().allowMonitor(),
            others.logLevel(),
            others.logFormat());
    this.ofFile = now;
    warnings.forEach(LOG::warn);
  }

  public LiveSettings now() {
    return now;
  }

  /** Gives the follower the present settings, and each later change. */
  public void follow(Consumer<LiveSettings> follower) {
    followers.add(follower);
    follower.accept(now);
  }

  long memoryOfCluster() {
    return memoryOfCluster.getAsLong();
  }

  boolean canChange(String key) {
    return now.values().containsKey(key) && !host.fixed().contains(key);
  }

  /** The keys whose values a restart would lose. */
  List<String> notInFile() {
    Map<String, String> stored = ofFile.values();
    return now.values().entrySet().stream()
        .filter(setting -> !setting.getValue().equals(stored.get(setting.getKey())))
        .map(Map.Entry::getKey)
        .filter(key -> !key.equals(LiveSettings.MAX_MEMORY) || hasOtherMemory())
        .filter(key ->
            !key.equals(LiveSettings.LATENCY)
                || !now.latencyThreshold().equals(ofFile.latencyThreshold()))
        .toList();
  }

  private boolean hasOtherMemory() {
    return now.maxMemory().bytes(HEAP) != ofFile.maxMemory().bytes(HEAP);
  }

  /** Sets all of these keys, or none. The result completes when the change is in force. */
  CompletableFuture<Change> set(Map<String, String> values) throws Refused {
    LiveSettings next = now;
    for (Map.Entry<String, String> setting : values.entrySet()) {
      try {
        next = next.with(setting.getKey(), setting.getValue());
      } catch (BadSettings e) {
        throw new Refused(setting.getKey(), e.getMessage());
      }
    }
    if (isTooMuch(next.maxMemory())) {
      throw new Refused(LiveSettings.MAX_MEMORY, limitOfHeap());
    }
    if (next.maxConnections() > Math.max(maxClients, now.maxConnections())) {
      throw new Refused(LiveSettings.MAX_CONNECTIONS, limitOfFiles());
    }
    return apply(new Change(now, next, false, List.of(), List.of()));
  }

  /**
   * Takes the values of the file, also in place of those that {@link #set} has given. Any thread
   * may call it. The event loop calls back.
   *
   * @param done runs when the change is in force
   * @param refused runs if the file is invalid; nothing has changed then
   */
  public void reload(EventLoop loop, Consumer<Change> done, Consumer<BadSettings> refused) {
    reader.execute(() -> {
      try {
        SettingsFile.Reading file = readFile();
        loop.post(() -> {
          var _ = take(file).thenAccept(done);
        });
      } catch (BadSettings problems) {
        loop.post(() -> refused.accept(problems));
      }
    });
  }

  private SettingsFile.Reading readFile() throws BadSettings {
    try {
      return host.file()
          .orElseThrow(() -> new BadSettings(List.of("this replica has read no file")))
          .readAgain();
    } catch (RuntimeException fault) {
      throw new BadSettings(List.of("the file cannot be read: " + fault));
    }
  }

  /** As at a start, a value that is too large for this process is lowered to the maximum. */
  private CompletableFuture<Change> take(SettingsFile.Reading file) {
    List<String> warnings = new ArrayList<>(file.warnings());
    LiveSettings wanted = file.live();
    if (wanted.maxConnections() > maxClients) {
      warnings.add(LiveSettings.MAX_CONNECTIONS + " is lowered: " + limitOfFiles());
    }
    LiveSettings logging = canChange(LiveSettings.LOG_LEVEL) ? wanted : now;
    ofFile =
        new LiveSettings(
            fitted(wanted.maxMemory(), warnings),
            wanted.commands(),
            Math.min(wanted.maxConnections(), maxClients),
            wanted.idleTimeout(),
            wanted.slowerThan(),
            wanted.ownLatencyThreshold(),
            wanted.slowlogLength(),
            wanted.monitor(),
            logging.logLevel(),
            logging.logFormat());
    return apply(new Change(now, ofFile, true, file.needRestart(), warnings));
  }

  private CompletableFuture<Change> apply(Change change) {
    now = change.after();
    followers.forEach(follower -> follower.accept(change.after()));
    return host.apply().apply(change.after()).thenApply(inForce -> change);
  }

  /** Says where a change holds, and for how long. */
  public String describe(Change change) {
    List<String> lines = new ArrayList<>(change.lines());
    if (change.changesMemory()) {
      lines.add(Memory.ofCluster(memoryOfCluster()));
    }
    if (change.changesCommands()) {
      lines.add("the smallest limit of all members applies to a command");
    }
    return "at this replica, " + UserText.inLine(String.join("; ", lines));
  }

  // ---------------------------------------------------------------- limits of the process

  private static boolean isTooMuch(Memory memory) {
    return memory.bytes(HEAP) > Memory.MAX.bytes(HEAP);
  }

  private static Memory fitted(Memory wanted, List<String> warnings) {
    if (!isTooMuch(wanted)) {
      return wanted;
    }
    warnings.add(LiveSettings.MAX_MEMORY + " is lowered: " + limitOfHeap());
    return Memory.MAX;
  }

  private static String limitOfHeap() {
    return String.format(
        Locale.ROOT,
        "at most %s of the heap are allowed, which is %d MiB; -Xmx in SYNOD_JAVA_OPTS sets the heap",
        Memory.MAX,
        Memory.MAX.bytes(HEAP) >> 20);
  }

  private String limitOfFiles() {
    return "the limit of open files allows only "
        + maxClients
        + " clients; raise it with ulimit -n, or LimitNOFILE in systemd";
  }
}
