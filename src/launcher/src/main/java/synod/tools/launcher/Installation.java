package synod.tools.launcher;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.UserText;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.storage.DataDirectory;
import synod.system.PrivateFiles;
import synod.tools.console.shell.Await;

/**
 * Where Synod is installed, and which files this call uses.
 *
 * @param script {@code run-cluster.sh} or {@code bin/synod}, or the jar if that was started
 * @param home the checkout, whose jar is in {@code target}, or a directory with the jar itself
 * @param jar {@code synod.jar}, with the libraries in {@code lib} beside it
 * @param configuration without symbolic links
 * @param configurationName as the user has named it: a reload follows its links anew
 * @param environment the variables for the processes that the launcher starts
 */
record Installation(
    Path script,
    Path home,
    Path jar,
    Path configuration,
    Path configurationName,
    Path run,
    Map<String, String> environment) {
  private static final String TARGET = "target";
  private static final long LOCK_SECONDS = 90;
  private static final long POLL_MS = 50;

  /** The property {@code synod.script} names the script that has started this JVM. */
  static Installation find() {
    Path jar = startedJar();
    Path started =
        Optional.ofNullable(System.getProperty("synod.script")).map(Path::of).orElse(jar);
    Path directory = jar.toAbsolutePath().normalize().resolveSibling("");
    Path home = directory.endsWith(TARGET) ? directory.resolveSibling("") : directory;
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.replaceAll(
        (name, value) -> name.startsWith("SYNOD_") ? UserText.withoutLineEnd(value) : value);
    Path name = file(environment, Settings.CONF, usualConfiguration(home, Files::isReadable));
    Path configuration = real(name);
    Path run = real(file(environment, "SYNOD_RUN", home.resolve("run")));
    environment.put(Settings.CONF, configuration.toString());
    environment.put("SYNOD_RUN", run.toString());
    return new Installation(started, home, jar, configuration, name, run, environment);
  }

  /**
   * In Debian's package only the group {@code synod} may read the configuration. Other users still
   * get their trial, with the shipped one. That must not stand in for an edited file, whose
   * replicas are others. So the package, which can compare the two, gives an equal file the
   * modification time of the shipped one. Each edit removes that mark.
   */
  static Path usualConfiguration(Path home, Predicate<Path> isReadable) {
    Path usual = home.resolve("conf/synod.conf");
    Path shipped = home.resolve("defaults/synod.conf");
    try {
      boolean isCopy = Files.getLastModifiedTime(usual).equals(Files.getLastModifiedTime(shipped));
      return isCopy && !isReadable.test(usual) ? shipped : usual;
    } catch (IOException noPackage) {
      return usual;
    }
  }

  /**
   * The script names the jar first in the class path. The class loader follows links, and would
   * lead out of a checkout whose {@code target} is one.
   */
  private static Path startedJar() {
    if (isCalledByScript()) {
      return Path.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1)[0]);
    }
    try {
      return Path.of(
          Installation.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Path file(Map<String, String> environment, String variable, Path otherwise) {
    String given = environment.getOrDefault(variable, "");
    return (given.isEmpty() ? otherwise : Path.of(given)).toAbsolutePath().normalize();
  }

  /** Without symbolic links, as far as the path exists: replicas are found by this name. */
  private static Path real(Path path) {
    Path absolute = path.toAbsolutePath().normalize();
    try {
      return absolute.toRealPath();
    } catch (IOException e) {
      Optional<Path> parent = Optional.ofNullable(absolute.getParent());
      return parent.map(above -> real(above).resolve(above.relativize(absolute))).orElse(absolute);
    }
  }

  Settings settings() throws Refused {
    return settings(false);
  }

  /** Only a start needs the first password, which may be in the environment. */
  Settings settingsToStart() throws Refused {
    return settings(true);
  }

  private Settings settings(boolean startsReplicas) throws Refused {
    if (!Files.isReadable(configuration)) {
      throw new Refused(
          Refused.WRONG_USE,
          "there is no configuration file "
              + configuration
              + " that "
              + System.getProperty("user.name")
              + " may read: SYNOD_CONF names another");
    }
    try {
      return startsReplicas
          ? Settings.load(configuration, environment)
          : Settings.loadForTool(configuration, environment);
    } catch (BadSettings e) {
      System.err.println(e.getMessage());
      throw new Refused(Refused.WRONG_USE, configuration + " cannot be used: see above");
    }
  }

  /** As messages call the launcher. */
  String name() {
    return isCalledByScript() ? String.valueOf(script.getFileName()) : "java -jar " + jarName();
  }

  String jarName() {
    return home.relativize(jar).toString().replace('\\', '/');
  }

  /** {@code run-cluster.sh} in a checkout, {@code synod} elsewhere. */
  String scriptName() {
    return jar.startsWith(home.resolve(TARGET)) ? "run-cluster.sh" : "synod";
  }

  /** As the user has called it: for lines to copy. */
  String command() {
    return Optional.ofNullable(System.getProperty("synod.called"))
        .map(called -> isCalledByScript() ? UserText.quoteForShell(called) : called)
        .orElseGet(this::name);
  }

  /** Whether {@code run-cluster.sh} has started this JVM. */
  static boolean isCalledByScript() {
    return System.getProperty("synod.script") != null;
  }

  /** The JVM replaces the star by the jars of the directory. */
  String classPath() {
    return jar + File.pathSeparator + jar.resolveSibling("lib") + File.separator + "*";
  }

  Path simulator() {
    return jar.resolveSibling("lib").resolve("sim").resolve("synod-sim.jar");
  }

  Path log(String id) {
    return run.resolve("logs").resolve("replica-" + id + ".log");
  }

  /** The standard output of a replica that runs in the background. */
  Path output(String id) {
    return run.resolve("logs").resolve("replica-" + id + ".out");
  }

  String variable(String name) {
    return environment.getOrDefault(name, "");
  }

  /** Whether these directories exist, or could be made, and this user may write to them. */
  static boolean canWrite(Path... directories) {
    for (Path directory : directories) {
      try {
        PrivateFiles.createDirectories(directory);
      } catch (IOException e) {
        return false;
      }
      if (!Files.isWritable(directory)) {
        return false;
      }
    }
    return true;
  }

  /** For commands that start or end something. */
  FileChannel lock() throws Refused, IOException {
    if (!canWrite(run, run.resolve("logs"), run.resolve("pids"))) {
      throw new Refused(
          Refused.WRONG_USE,
          System.getProperty("user.name")
              + " may not write to "
              + run
              + ": be its owner, or set SYNOD_RUN to a directory of your own");
    }
    return lock(run.resolve("lock"), "another " + name() + " works on " + run);
  }

  /**
   * For commands that write data directories. {@code start} never uses that of {@code SYNOD_DATA},
   * so the run directory then stays untouched: it may be read-only, or the very directory that must
   * be empty.
   */
  Closeable lockData() throws Refused, IOException {
    if (variable(Settings.DATA).isEmpty()) {
      return lock();
    }
    if (isOfUnits()
        && real(Path.of(variable(Settings.DATA))).equals(run)
        && !DataDirectory.exists(run)) {
      throw new Refused(
          Refused.WRONG_USE,
          "leave out SYNOD_DATA: the unit synod@N has its data in "
              + run.resolve("data").resolve("N")
              + ", and would not find them in "
              + run);
    }
    return () -> {};
  }

  /** Whether this is Debian's package, whose link {@code run} leads to the data of the units. */
  private boolean isOfUnits() {
    Path link = home.resolve("run");
    return Files.isDirectory(home.resolve("defaults")) && real(link).equals(run);
  }

  /** What to type when the data directories have been made. */
  String howToStart() {
    if (!variable(Settings.DATA).isEmpty()) {
      return "'" + name() + " replica N' starts on it, with the same SYNOD_DATA";
    }
    if (isOfUnits()) {
      return "'systemctl start synod@N' starts on it";
    }
    return "'" + name() + " start' starts on it, or on several machines '" + name() + " replica N'";
  }

  /** The lock ends with the channel. */
  static FileChannel lock(Path file, String holder) throws Refused, IOException {
    FileChannel channel = PrivateFiles.open(file);
    if (new Await(Duration.ofSeconds(LOCK_SECONDS), POLL_MS)
        .until(() -> channel.tryLock() != null)) {
      return channel;
    }
    channel.close();
    throw new Refused(Refused.FAILED, holder + " and has not ended after " + LOCK_SECONDS + " s");
  }

  static List<String> arguments(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1));
  }
}
