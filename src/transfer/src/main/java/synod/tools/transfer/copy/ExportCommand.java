package synod.tools.transfer.copy;

import static synod.tools.console.shell.RawText.raw;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.client.ErrorCode;
import synod.commands.CommandError;
import synod.commands.dump.Dumped;
import synod.commands.dump.DumpedStream;
import synod.commands.dump.Payload;
import synod.storage.files.WholeFile;
import synod.store.HeapTooSmall;
import synod.tools.console.backup.BackupCommand;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeySelection;
import synod.tools.console.keys.KeyText;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.FunctionLibraries;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;
import synod.tools.transfer.values.StreamWrites;

/** {@code export}: writes all keys as commands that {@code redis-cli --pipe} sends to a Redis. */
public final class ExportCommand {
  private static final int MAX_VALUE_BYTES = KeyDump.MAX_VALUE_BYTES;

  private static final String MORE_HEAP = "the heap of a replica (JDK_JAVA_OPTIONS=-XmxSIZE)";

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;

  public ExportCommand(ClusterClient client, Screen screen, Launcher launcher) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
  }

  public ConsoleCommand command() {
    return ConsoleCommand.ofLauncher(
        "export", "write all keys for 'redis-cli --pipe'; -: to stdout", this::run);
  }

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.size() > 1) {
      exportBackup(arguments.get(0), arguments.subList(1, arguments.size()));
      return;
    }
    boolean isData = arguments.get(0).equals(RawText.STANDARD_STREAM);
    if (isData && (screen.isTerminal() || screen.isJson())) {
      throw new ConsoleCommand.Failed(
          "'export -' is for a pipe, such as: export - | redis-cli --pipe");
    }
    try {
      exportStore(arguments.get(0));
    } catch (ConsoleCommand.Failed e) {
      throw isData ? e.besideData() : e;
    }
  }

  private void exportStore(String file) throws ConsoleCommand.Failed {
    requireNew(file);
    Optional<String> lack;
    try {
      lack = exportSnapshot(file);
    } catch (OutOfMemoryError e) {
      if (file.equals(RawText.STANDARD_STREAM)) {
        throw new ConsoleCommand.Failed("the export is incomplete: it needs " + MORE_HEAP);
      }
      lack = Optional.of(MORE_HEAP);
    }
    if (lack.isPresent()) {
      try (StoreWriter store = new StoreWriter(client)) {
        export(LiveExport.of(store, lack.get()), file, screen);
      }
    }
  }

  /** Returns what it lacks for that, if it has written nothing. */
  private Optional<String> exportSnapshot(String file) throws ConsoleCommand.Failed {
    BackupKeys snapshot;
    try {
      snapshot = BackupKeys.download(new BackupCommand(client, screen));
    } catch (HeapTooSmall | OutOfMemoryError e) {
      return Optional.of(MORE_HEAP);
    } catch (ConsoleCommand.Failed e) {
      if (e.code().equals(Optional.of(ErrorCode.NOPERM))) {
        return Optional.of("a user with all rights");
      }
      throw e;
    }
    export(Wanted.of(snapshot, KeySelection.ALL, Optional.empty()), file, screen);
    return Optional.empty();
  }

  /** A backup may need more memory than the console has. */
  private void exportBackup(String file, List<String> backup) throws ConsoleCommand.Failed {
    if (file.equals(RawText.STANDARD_STREAM)) {
      throw new ConsoleCommand.Failed(
          "here a backup needs a file: './run-cluster.sh export - BACKUP'");
    }
    if (backup.get(0).equals(RawText.STANDARD_STREAM)) {
      throw new ConsoleCommand.Failed(
          "here a backup needs a file: './run-cluster.sh export FILE -'");
    }
    List<String> command =
        new ArrayList<>(List.of("export", RawText.absolutePath(file).toString()));
    backup.forEach(argument -> command.add(RawText.decode(argument)));
    launcher.run(command);
  }

  /** Writes all keys as they are. Nothing may change them meanwhile. */
  static void export(CommandSender store, String name, Screen screen) throws ConsoleCommand.Failed {
    export(new Wanted(store, KeySelection.ALL, Optional.empty(), () -> {}), name, screen);
  }

  /**
   * The keys of an export. Libraries of functions come only with all keys.
   *
   * @param missing if present, loading the keys changes none that exists
   * @param atEnd runs before the file gets its name
   */
  public record Wanted(
      CommandSender store, KeySelection selected, Optional<MissingOnly> missing, Check atEnd) {
    public static Wanted of(
        BackupKeys snapshot, KeySelection selected, Optional<MissingOnly> missing)
        throws ConsoleCommand.Failed {
      return new Wanted(CorrectedExpiries.ofSnapshot(snapshot), selected, missing, () -> {});
    }
  }

  /** Fails if the keys that were read are not those of one moment. */
  public interface Check {
    void run() throws ConsoleCommand.Failed;
  }

  /** The same for any choice of keys. */
  public static void export(Wanted wanted, String name, Screen screen)
      throws ConsoleCommand.Failed {
    if (name.equals(RawText.STANDARD_STREAM)) {
      try {
        write(wanted, System.out);
      } catch (IOException e) {
        throw new ConsoleCommand.Failed("cannot write: " + e.getMessage());
      }
      if (System.out.checkError()) {
        throw new ConsoleCommand.Failed("the standard output was closed before the end");
      }
      return;
    }
    Path file = RawText.absolutePath(name);
    requireNew(name);
    try {
      long keys = writeWhole(wanted, file);
      screen.print(
          "keys", keys, "ok: " + keys + (keys == 1 ? " key is in " : " keys are in ") + file);
    } catch (FileAlreadyExistsException e) {
      throw new ConsoleCommand.Failed(e.getFile() + " exists already");
    } catch (NoSuchFileException e) {
      throw new ConsoleCommand.Failed(
          Files.exists(file)
              ? file + " exists already"
              : "there is no directory " + file.getParent());
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(file + " cannot be written: " + e);
    }
  }

  /** Refuses a name under which no new file can be written. */
  public static void requireNew(String name) throws ConsoleCommand.Failed {
    if (name.equals(RawText.STANDARD_STREAM)) {
      return;
    }
    Path file = RawText.absolutePath(name);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new ConsoleCommand.Failed(file + " exists already");
    }
    if (Files.notExists(file.resolveSibling(""))) {
      throw new ConsoleCommand.Failed("there is no directory " + file.getParent());
    }
  }

  /** The file gets its name when it has all keys. */
  private static long writeWhole(Wanted wanted, Path file)
      throws ConsoleCommand.Failed, IOException {
    try (WholeFile whole = new WholeFile(file)) {
      long keys = write(wanted, whole.out());
      whole.complete();
      return keys;
    }
  }

  private static long write(Wanted wanted, OutputStream out)
      throws ConsoleCommand.Failed, IOException {
    CommandSender store = wanted.store();
    KeySelection selected = wanted.selected();
    try {
      Copy copy = new Copy(store, wanted.missing(), out);
      if (selected.isAll() && wanted.missing().isEmpty()) {
        copy.addLibraries();
      }
      HeldElements held = HeldElements.read(store, selected);
      for (int database : held.databasesWith(store.databases())) {
        if (selected.hasDatabase(database)) {
          copy.addKeys(database, selected, held.of(database));
        }
      }
      wanted.atEnd().run();
      copy.flush();
      if (copy.expired > 0 && wanted.missing().isEmpty()) {
        System.err.println(
            "warning: "
                + KeyText.counted(copy.expired)
                + " of the export expired meanwhile. Loading such a key deletes the key of its name");
      }
      return copy.keys;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** The commands so far. */
  private static final class Copy {
    private final CommandSender store;
    private final KeyReader reader;
    private final Optional<MissingOnly> missingOnly;
    private final OutputStream out;
    private final ExpiryTimes times = ExpiryTimes.ofStore();
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
    private final long now = System.currentTimeMillis();

    /** Of the present database, until their key is written. */
    private Map<String, HeldElements.OfKey> held = Map.of();

    private Predicate<String> isWanted = name -> true;
    private long keys;
    private long expired;

    private Copy(CommandSender store, Optional<MissingOnly> missingOnly, OutputStream out) {
      this.missingOnly = missingOnly;
      this.store = store;
      this.reader = new KeyReader(store);
      this.out = out;
    }

    private void addLibraries() throws ConsoleCommand.Failed {
      FunctionLibraries.read(store).values().forEach(text -> write(FunctionLibraries.load(text)));
    }

    private void addKeys(
        int database, KeySelection selected, Map<String, HeldElements.OfKey> ofDatabase)
        throws ConsoleCommand.Failed {
      held = ofDatabase;
      isWanted = name -> missingOnly.isEmpty() || missingOnly.get().wants(database, name);
      held.keySet().removeIf(isWanted.negate());
      store.select(database);
      if (database != 0) {
        write(List.of("SELECT", String.valueOf(database)));
      }
      if (selected.isOneName()) {
        add(List.of(raw(selected.start())));
      } else {
        store.scan(raw(selected.start()), this::add);
      }
      for (Map.Entry<String, HeldElements.OfKey> emptied : new LinkedHashMap<>(held).entrySet()) {
        write(List.of("DEL", emptied.getKey()));
        end(emptied.getKey(), emptied.getValue().expiry());
      }
    }

    /**
     * Lists are read at once if their length permits it. While an item leaves a list at its head,
     * the others move, and reading in pieces would miss one.
     */
    private void add(List<String> names) throws ConsoleCommand.Failed {
      List<KeyReader.Entry> small = new ArrayList<>();
      long bytes = 0;
      for (KeyReader.Entry key : reader.describe(names.stream().filter(isWanted).toList())) {
        if (key.name().equals(ImportJournal.KEY)) {
          continue; // its versions mean nothing in another store
        }
        held.computeIfPresent(key.name(), (name, some) -> some.fits(key.type()) ? some : null);
        if (key.isLarge() && !key.type().equals("list")) {
          addLarge(key);
        } else {
          small.add(key);
          bytes += key.bytes();
        }
        if (bytes > 4 * KeyReader.LARGE) {
          addSmall(small);
          small.clear();
          bytes = 0;
        }
      }
      addSmall(small);
    }

    private void addSmall(List<KeyReader.Entry> small) throws ConsoleCommand.Failed {
      List<KeyReader.Entry> refused = new ArrayList<>();
      Iterator<KeyReader.Entry> keys = small.iterator();
      store.callGroups(
          2,
          times.withDumps(small),
          replies -> {
            KeyReader.Entry key = keys.next();
            boolean isRefused =
                replies.get(1) instanceof RespReply.Text payload
                    ? !add(key.name(), times.read(replies.get(0)), payload)
                    : replies.get(1) instanceof RespReply.Failure;
            if (isRefused) {
              refused.add(key);
            }
          });
      for (KeyReader.Entry key : refused) {
        addLarge(key);
      }
    }

    /**
     * Adds a key, unless it was created between the two commands: then its time is unknown. Returns
     * false if it has too many elements to be read at once.
     */
    private boolean add(String name, OptionalLong expiry, RespReply.Text payload)
        throws ConsoleCommand.Failed {
      if (expiry.isEmpty()) {
        return true;
      }
      Dumped value;
      try {
        value = Payload.read(Bytes.of(RawText.toBytes(payload.raw())), MAX_VALUE_BYTES);
      } catch (CommandError tooMany) {
        return false;
      }
      write(name, value);
      end(name, expiry.getAsLong());
      return true;
    }

    private void addLarge(KeyReader.Entry key) throws ConsoleCommand.Failed {
      write(List.of("DEL", key.name()));
      reader.readInPieces(key, key.name(), this::write);
      OptionalLong expiry = times.read(store.callOne(times.command(), key.name()));
      if (expiry.isPresent()) {
        end(key.name(), expiry.getAsLong());
      } else {
        write(List.of("DEL", key.name())); // it has gone meanwhile
      }
    }

    /** {@code expiry}: as in {@link ExpiryTimes#read}. */
    private void end(String name, long expiry) {
      HeldElements.OfKey missing = held.remove(name);
      if (missing != null) {
        missing.commands().forEach(this::write);
      }
      if (expiry > 0) {
        write(List.of("PEXPIREAT", name, String.valueOf(expiry)));
      }
      missingOnly.ifPresent(
          only -> only.end(name, expiry > 0 && expiry < now).forEach(this::append));
      keys++;
      expired += expiry > 0 && expiry < now ? 1 : 0;
    }

    private void write(String name, Dumped value) throws ConsoleCommand.Failed {
      if (value instanceof Dumped.Text text) {
        write(List.of("SET", name, raw(text.value())));
        return;
      }
      write(List.of("DEL", name));
      if (value instanceof DumpedStream stream) {
        new StreamWrites(name, this::write).writeAll(stream);
        return;
      }
      if (value instanceof Dumped.Members set) {
        SetOrder.prepare(name, set.names()).forEach(this::write);
      }
      RdbValue.writeElements(value, name, this::write);
    }

    private void write(List<String> arguments) {
      append(missingOnly.map(only -> only.redirect(arguments)).orElse(arguments));
    }

    private void append(List<String> arguments) {
      RespConnection.write(StreamWrites.withoutRelease(arguments), waiting);
      if (waiting.size() > KeyReader.LARGE) {
        flush();
      }
    }

    private void flush() {
      try {
        waiting.writeTo(out);
        waiting.reset();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
