package synod.tools.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.backup.WrittenHistory;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.storage.disk.MortalDisk;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.recover.RecoverCommand;
import synod.tools.offline.restore.RestoreCommand;

/** A directory in which an operator works on {@link HandReplicas}. It opens no port. */
public final class OperatorDirectory implements AutoCloseable {
  /** The exit code of a killed command. */
  public static final int KILLED = 137;

  public static final BooleanSupplier NEVER = () -> false;

  private static final Pattern CLUSTER_ID =
      Pattern.compile("(?:cluster-id|the id) ([0-9a-f]{16,})");

  private final Path root;
  private final HandReplicas replicas;
  private Settings settings;
  private Instant now = WrittenHistory.START;
  private long heap = 1L << 30;
  private int names;

  /** A command of the launcher. */
  public interface Program {
    void run(Settings settings, Surroundings around) throws IOException, BadSettings, WrongUse;
  }

  /** {@code said}: all output, and the refusal. */
  public record Result(int exitCode, String said) {
    public Result is(int expected, String... parts) {
      assertEquals(expected, exitCode, said);
      List.of(parts).forEach(part -> assertTrue(said.contains(part), part + " in " + said));
      return this;
    }

    public Optional<String> clusterId() {
      return CLUSTER_ID.matcher(said).results().map(found -> found.group(1)).findFirst();
    }
  }

  /** The replicas always write to {@code backups}, but the tools may not be told. */
  public OperatorDirectory(Path root, boolean configuresBackups) throws IOException, BadSettings {
    this.root = root;
    this.replicas = new HandReplicas(root);
    Files.createDirectories(root.resolve("backups"));
    configure(HandReplicas.ALL, configuresBackups ? "backup.directory = backups" : "");
  }

  public void configure(List<Integer> ids, String more) throws IOException, BadSettings {
    settings = settings(root, ids, more);
  }

  /** Writes a configuration file into {@code root}, and reads it. */
  public static Settings settings(Path root, List<Integer> ids, String more)
      throws IOException, BadSettings {
    String line =
        "{ id = #, host = 127.0.0.1, artery-port = 255#, link-port = 256#, client-port = 700# }";
    String text =
        ids.stream()
            .map(id -> line.replace("#", id.toString()))
            .collect(Collectors.joining("\n", "replicas = [\n", "\n]\nstore.data = data\n"));
    return Settings.load(Files.writeString(root.resolve("synod.conf"), text + more), Map.of());
  }

  public Path root() {
    return root;
  }

  public HandReplicas replicas() {
    return replicas;
  }

  /** The next commands run on a machine whose replicas have this heap. */
  public void useHeap(long bytes) {
    heap = bytes;
  }

  public void pass(Duration time) {
    now = now.plus(time);
  }

  /** A name that no file here has had. */
  public String fresh(String prefix) {
    return prefix + "-" + ++names;
  }

  public void start(int id) throws IOException {
    replicas.start(id, now);
  }

  public void startAll() throws IOException {
    for (int id : HandReplicas.ALL) {
      start(id);
    }
  }

  /** Moves a data directory to a new name, and returns that. */
  public String moveAside(int id) throws IOException {
    String name = fresh("aside");
    if (Files.exists(replicas.data(id))) {
      Files.move(replicas.data(id), root.resolve(name));
    }
    return name;
  }

  /** Stops replicas, and takes their directories away. */
  public void lose(int... ids) throws IOException {
    for (int id : ids) {
      replicas.stop(id);
      moveAside(id);
    }
  }

  /** Writes a backup file of the cluster that serves, and returns its name. */
  public String backUp() throws IOException {
    String name = fresh("file");
    Files.copy(replicas.serving().orElseThrow().backups().snapshot(), root.resolve(name));
    return name;
  }

  public Result type(String line) {
    return type(line, NEVER);
  }

  /** Runs {@code restore} or {@code recover} on a {@link MortalDisk}. */
  public Result type(String line, BooleanSupplier kills) {
    List<String> words = List.of(line.split(" +", -1));
    List<String> arguments = words.subList(1, words.size());
    return run(
        kills,
        switch (words.get(0)) {
          case "restore" -> (file, around) -> new RestoreCommand(file, arguments, around).run();
          case "recover" -> (file, around) -> new RecoverCommand(file, arguments, around).run();
          default -> throw new IllegalArgumentException(line);
        });
  }

  /** A command takes ten minutes, so the clock stays ahead of the slots. */
  public Result run(BooleanSupplier kills, Program program) {
    pass(Duration.ofMinutes(10));
    MortalDisk disk = new MortalDisk(kills);
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    Clock clock = Clock.fixed(now, ZoneOffset.UTC);
    int exitCode = 0;
    try {
      program.run(
          on(disk), new Surroundings(disk.path(root), clock, replicas, out, out, any -> heap));
    } catch (BadSettings | WrongUse e) {
      exitCode = 2;
      out.println(e.getMessage());
    } catch (StoreException | IOException e) {
      exitCode = e instanceof RunningReplicas.Found ? RunningReplicas.EXIT_CODE : 3;
      out.println(e.getMessage());
    }
    return new Result(disk.hasKilled() ? KILLED : exitCode, said.toString(UTF_8));
  }

  /** The settings, with the data directories on this disk. */
  private Settings on(MortalDisk disk) {
    var store =
        new Settings.Store(
            true, disk.path(root.resolve("data")), Optional.empty(), false, true, Optional.empty());
    List<Class<?>> types = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    try {
      for (RecordComponent part : Settings.class.getRecordComponents()) {
        types.add(part.getType());
        values.add(
            part.getType() == Settings.Store.class ? store : part.getAccessor().invoke(settings));
      }
      return Settings.class
          .getConstructor(types.toArray(Class<?>[]::new))
          .newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    replicas.close();
  }
}
