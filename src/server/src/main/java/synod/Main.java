package synod;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.HostAddress;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.config.SettingsFile;
import synod.diagnostics.ProcessHeap;
import synod.logging.DefaultLog;
import synod.logging.ProcessLog;
import synod.logging.StandardStreams;
import synod.paxos.ReplicaId;
import synod.server.Server;
import synod.storage.DataDirectory;
import synod.system.HangupSignal;
import synod.system.Signals;
import synod.tls.CertificateFileException;
import synod.transport.TcpNetwork;
import synod.transport.WorkerThread;

/**
 * Runs one replica and its server until a signal ends the process: {@code Main CONFIGURATION-FILE
 * ID}. SIGHUP makes it read the file again, unless its terminal has closed: that ends it.
 *
 * <p>Exit codes: 143 after a TERM signal (128 plus the number of the signal), 129 if its terminal
 * closes, 1 if the replica cannot go on, 2 for a wrong command line or configuration, 3 for a data
 * directory or a port that cannot be used, 4 if the data directory has gone while the replica ran.
 */
public final class Main {
  private static final StandardStreams STREAMS = StandardStreams.install();
  private static final Logger LOG = firstLogger();
  private static final int SHUTDOWN_TIMEOUT_SECONDS = 25;

  private static final int HUNG_UP = 129;

  /** So long a start waits for other replicas before the service manager hears that it is done. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  private Main() {}

  /** The reasons for which the process ends without a signal. */
  private enum Exit {
    CANNOT_GO_ON(1),
    BAD_SETTINGS(2),
    CANNOT_START(3),
    /** A supervisor must not restart it: replicas on empty directories begin an empty store. */
    DIRECTORY_GONE(4);

    private final int code;

    Exit(int code) {
      this.code = code;
    }
  }

  public static void main(String[] arguments) {
    Optional.ofNullable(Long.getLong("synod.old-generation"))
        .ifPresent(ProcessHeap::growOldGenerationTo);
    HostAddress.lookUpOften();
    Signals.acceptTermination();
    if (arguments.length != 2) {
      end(Exit.BAD_SETTINGS, "usage: synod.Main CONFIGURATION-FILE REPLICA-ID");
    }
    try {
      SettingsFile file = SettingsFile.open(Path.of(arguments[0]), System.getenv());
      Optional<Consumer<LiveSettings>> log = log(arguments[1]);
      log.ifPresent(own -> own.accept(file.atStart().live()));
      serve(file, member(file.atStart(), arguments[1]), log);
    } catch (BadSettings | CertificateFileException e) {
      end(Exit.BAD_SETTINGS, String.valueOf(e.getMessage()));
    } catch (StoreException | TcpNetwork.ListenException | Server.StartException e) {
      end(Exit.CANNOT_START, String.valueOf(e.getMessage()));
    } catch (LinkageError e) {
      LOG.error("cannot load a class", e);
      end(Exit.CANNOT_GO_ON, "cannot start, perhaps a jar is missing or of another version: " + e);
    } catch (Exception e) {
      // Akka throws undeclared checked exceptions, and its threads would keep the process alive.
      LOG.debug("cannot start", e);
      end(Exit.CANNOT_START, "cannot start: " + rootCause(e));
    }
  }

  private static Logger firstLogger() {
    try {
      DefaultLog.install();
    } catch (NoClassDefFoundError withoutLogback) {
      // Another logger configures itself.
    }
    return LoggerFactory.getLogger(Main.class);
  }

  /** What takes the settings of the log. Logback is optional, so its classes may be missing. */
  private static Optional<Consumer<LiveSettings>> log(String replica) {
    return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.")
        ? Optional.of(ProcessLog.of(replica)::apply)
        : Optional.empty();
  }

  private static String rootCause(Throwable e) {
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return Optional.ofNullable(cause.getMessage()).orElse(cause.toString());
  }

  private static Settings.Member member(Settings settings, String id) {
    Optional<Settings.Member> member =
        id.matches("[0-9]{1,9}")
            ? settings.member(new ReplicaId(Integer.parseInt(id)))
            : Optional.empty();
    if (member.isEmpty()) {
      String ids = settings.replicas().stream().map(m -> m.id().toString()).toList().toString();
      end(Exit.BAD_SETTINGS, "no replica " + id + " is configured: choose one of " + ids);
    }
    return member.orElseThrow();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // it never fails
  private static void serve(
      SettingsFile file, Settings.Member self, Optional<Consumer<LiveSettings>> log) {
    LOG.info("settings in effect:\n{}", file.atStart().describe());
    // A start may take long, and a signal meanwhile must not end it.
    CompletableFuture<Synod> started = new CompletableFuture<>();
    HangupSignal.handle(() -> started.thenAccept(Synod::reloadAfterSignal), Main::endWithTerminal);
    Synod synod = Synod.start(file, self, log);
    started.complete(synod);
    Path data = file.atStart().dataOf(self.id());
    synod.failure().thenAccept(reason -> endSoon(describe(self, reason), data));
    Optional<ServiceReport> report =
        Optional.ofNullable(System.getenv("NOTIFY_SOCKET"))
            .map(socket -> synod.reportTo(socket, START_TIMEOUT));
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  report.ifPresent(r -> r.end(synod.failure().getNow("stops")));
                  close(synod, self);
                },
                "synod-shutdown"));
  }

  private static void endWithTerminal() {
    LOG.info("stops, since its terminal has closed");
    System.exit(HUNG_UP);
  }

  private static String describe(Settings.Member self, String failure) {
    return "replica " + self.id() + ": " + failure;
  }

  /** Prints the reason for the end last, so that no other output hides it. */
  private static void close(Synod synod, Settings.Member self) {
    haltLater(Signals.TERMINATED, "");
    try {
      synod.close();

    } catch (RuntimeException e) {
      LOG.warn("while closing: {}", rootCause(e));
    }
    STREAMS.finish(synod.failure().isDone() ? describe(self, synod.failure().join()) : "");
  }

  /**
   * Halts the process if the shutdown takes too long, for example because a thread waits for a
   * failing disk. The data is then in the same state as after a kill, which is safe.
   */
  private static void haltLater(int code, String why) {
    Runnable halt =
        () -> {
          STREAMS.finish(why);
          Runtime.getRuntime().halt(code);
        };
    var _ =
        Executors.newSingleThreadScheduledExecutor(WorkerThread.daemons("synod-halt"))
            .schedule(halt, SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Exits on a new thread, since the shutdown waits for the replica's threads, which call this. */
  private static void endSoon(String why, Path data) {
    LOG.error("{}", why);
    haltLater(Exit.CANNOT_GO_ON.code, why);
    new Thread(() -> System.exit(exitAfterFailure(data).code), "synod-end").start();
  }

  /** May wait for the disk. */
  private static Exit exitAfterFailure(Path data) {
    return DataDirectory.isGone(data) ? Exit.DIRECTORY_GONE : Exit.CANNOT_GO_ON;
  }

  private static void end(Exit exit, String why) {
    LOG.error("{}", why);
    STREAMS.finish(why);
    haltLater(exit.code, "");
    System.exit(exit.code);
  }
}
