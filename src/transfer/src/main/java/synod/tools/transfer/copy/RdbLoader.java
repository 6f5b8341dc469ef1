package synod.tools.transfer.copy;

import static synod.tools.console.shell.RawText.raw;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import synod.base.Bytes;
import synod.commands.dump.RdbError;
import synod.commands.dump.RdbItem;
import synod.commands.dump.RdbReader;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.ForeignKeys;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;

/**
 * Writes the keys and libraries of one RDB file into the store, while it reads them from a disk or
 * from a master. Each key is written whole or not at all, and no key is deleted. It selects
 * databases of the store.
 */
public final class RdbLoader {
  private static final int BATCH_KEYS = 500;

  /** Old servers have an auxiliary field for each script, and Valkey has one for each slot. */
  private static final int MAX_AUX = 100;

  /**
   * Where keys go, and when they expire.
   *
   * @param databases the number in the store for one in the file; -1 if it is not read
   * @param clockShift how many ms to add to all times
   * @param keepsOverdue whether keys and fields are written although their time has passed
   */
  public record Options(IntUnaryOperator databases, long clockShift, boolean keepsOverdue) {
    /** Each database goes into the one with its number, and times stay as they are. */
    public static final Options ALL = new Options(number -> number, 0, false);
  }

  /** Hears of each batch, and of each part of a large value. It may throw to stop the load. */
  public interface Progress {
    void at(long keys, long bytes) throws ConsoleCommand.Failed;
  }

  /**
   * A file that was read to its end.
   *
   * @param aux its auxiliary fields, such as {@code repl-stream-db}
   * @param names of its keys that have not expired, also of those that were refused
   * @param notes lines for the user
   */
  public record Loaded(
      Map<String, String> aux, KeyNames names, long keys, long bytes, List<String> notes) {}

  private final Destination to;
  private final CommandSender store;
  private final Options options;
  private final ImportTally tally;

  private final KeyNames names = new KeyNames();
  private final Map<String, String> aux = new TreeMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<Integer, Long> notRead = new TreeMap<>();
  private final Set<Integer> refusedDatabases = new TreeSet<>();
  private final List<KeyDump> batch = new ArrayList<>();
  private final IdentityHashMap<KeyDump, RdbValue> values = new IdentityHashMap<>();
  private long batchBytes;
  private int selected = -1;
  private long keys;

  /** For a store whose databases the import holds. */
  public RdbLoader(CommandSender store, Options options, ImportTally tally) {
    this(Destination.held(store, tally), options);
  }

  RdbLoader(Destination to, Options options) {
    this.to = to;
    this.store = to.store();
    this.options = options;
    this.tally = to.tally();
  }

  /**
   * Reads to the end of the checksum, and no further.
   *
   * @param in must have a buffer
   * @throws EOFException if the input ends early
   * @throws ConsoleCommand.Failed if the input is damaged, or the store fails
   */
  public Loaded load(InputStream in, Progress progress) throws ConsoleCommand.Failed, IOException {
    try {
      return read(in, progress);
    } catch (RdbError e) {
      if (e.kind() == RdbError.Kind.TRUNCATED) {
        throw new EOFException("the RDB data ends early, at byte " + e.offset());
      }
      throw new ConsoleCommand.Failed("the RDB data " + e.getMessage());
    }
  }

  /** The same with an {@link RdbError} for all faults of the input. */
  Loaded read(InputStream in, Progress progress) throws ConsoleCommand.Failed, IOException {
    try {
      return new Reading(new RdbReader(source(in), maxValueBytes(store)), progress).toEnd();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** It throws {@link UncheckedIOException}. */
  static RdbReader.Source source(InputStream in) {
    return (into, from, count) -> {
      try {
        return in.read(into, from, count);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  /** Longer values need not be read. A user without the right to ask leaves that to the store. */
  static int maxValueBytes(CommandSender store) throws ConsoleCommand.Failed {
    return store.callOne("CONFIG", "GET", "proto-max-bulk-len") instanceof RespReply.Items pair
            && pair.items().size() == 2
        ? (int) Math.min(KeyDump.MAX_VALUE_BYTES, Long.parseLong(pair.items().get(1).text()))
        : KeyDump.MAX_VALUE_BYTES;
  }

  /** Returns false if the store does not have the database. */
  private boolean select(int database) throws ConsoleCommand.Failed {
    if (database != selected && !refusedDatabases.contains(database)) {
      try {
        store.select(database);
        selected = database;
      } catch (ConsoleCommand.Failed e) {
        store.callSure("PING"); // a store that does not answer has refused nothing
        refusedDatabases.add(database);
        notes.add("database " + database + " could not be copied: " + e.getMessage());
      }
    }
    return database == selected;
  }

  private void loadLibrary(Bytes code) throws ConsoleCommand.Failed {
    String head = RawText.display(raw(code).lines().findFirst().orElse(""));
    to.load(raw(code))
        .ifPresent(no -> notes.add("library " + head + " could not be copied: " + no));
  }

  private final class Reading implements RdbValue.Context {
    private final RdbReader reader;
    private final Progress progress;

    /** The time of the store, less that of this process, in ms. */
    private final long clock;

    private Reading(RdbReader reader, Progress progress) throws ConsoleCommand.Failed {
      this.reader = reader;
      this.progress = progress;
      this.clock = (long) ExpiryTimes.timeOfDay(store) - elapsedMs();
    }

    private Loaded toEnd() throws ConsoleCommand.Failed {
      try {
        for (RdbItem item = reader.next(); !(item instanceof RdbItem.End); item = reader.next()) {
          take(item);
        }
      } catch (RdbError e) {
        if (e.kind() == RdbError.Kind.TRUNCATED) {
          flush();
        }
        throw e;
      }
      flush();
      notRead.forEach((number, count) ->
          notes.add("not read: " + KeyText.counted(count) + " in database " + number));
      return new Loaded(aux, names, keys, reader.offset(), List.copyOf(notes));
    }

    private void take(RdbItem item) throws ConsoleCommand.Failed {
      switch (item) {
        case RdbItem.Key key -> {
          take(key);
          if (batch.size() >= BATCH_KEYS || batchBytes > SmallValues.BATCH_BYTES) {
            flush();
          } else if (keys % BATCH_KEYS == 0) {
            advance();
          }
        }
        case RdbItem.Library library -> loadLibrary(library.code());
        case RdbItem.Skipped skipped -> notes.add("skipped: " + skipped.what());
        case RdbItem.Aux field when aux.size() < MAX_AUX ->
            aux.put(field.name().utf8(), field.value().utf8());
        default -> {}
      }
    }

    private void take(RdbItem.Key key) throws ConsoleCommand.Failed {
      keys++;
      int database = options.databases().applyAsInt(key.database());
      if (database < 0) {
        notRead.merge(key.database(), 1L, Long::sum);
        return;
      }
      if (database != selected && !batch.isEmpty()) {
        flush();
      }
      OptionalLong expiry =
          key.expiresAt().isPresent() ? expiry(key.expiresAt().getAsLong()) : OptionalLong.of(0);
      String name = raw(key.name());
      if (expiry.isEmpty()) {
        tally.addExpired();
      } else if (!select(database)) {
        tally.refuse("in database " + database, name);
      } else if (!ForeignKeys.TYPES.contains(key.type())) {
        names.add(database, name);
        tally.refuse("type " + key.type(), name);
      } else if (copy(new KeyReader.Entry(name, key.type(), 0), expiry.getAsLong())) {
        names.add(database, name);
      } else {
        tally.addExpired();
      }
    }

    /** Returns false if nothing is left of the value. */
    private boolean copy(KeyReader.Entry key, long expiry) throws ConsoleCommand.Failed {
      try (RdbValue value = new RdbValue(key, expiry, this)) {
        Optional<Bytes> payload = reader.readValue(value::add);
        if (value.refusal().isPresent()) {
          tally.refuse(value.refusal().get(), key.name());
          return true;
        }
        if (value.isEmpty()) {
          return false;
        }
        Optional<KeyDump> whole = value.whole(payload);
        if (whole.isEmpty()) {
          return value.finish();
        }
        batch.add(whole.get());
        values.put(whole.get(), value);
        batchBytes += value.bytes();
        return true;
      }
    }

    private void flush() throws ConsoleCommand.Failed {
      for (KeyDump refused : new SmallValues(to).write(batch)) {
        try (RdbValue value = Objects.requireNonNull(values.get(refused))) {
          if (!value.finish()) {
            tally.addExpired();
          }
        }
      }
      batch.clear();
      values.clear();
      batchBytes = 0;
      advance();
    }

    @Override
    public OptionalLong expiry(long time) {
      long shift = options.clockShift();
      long inStore = Math.max(1, Math.min(time, Long.MAX_VALUE - Math.max(0, shift)) + shift);
      boolean hasPassed = !options.keepsOverdue() && inStore <= clock + elapsedMs();
      return hasPassed ? OptionalLong.empty() : OptionalLong.of(inStore);
    }

    @Override
    public long clockShift() {
      return options.clockShift();
    }

    @Override
    public ValueInParts gather(KeyReader.Entry key) throws ConsoleCommand.Failed {
      return ValueInParts.open(to, key);
    }

    @Override
    public void advance() throws ConsoleCommand.Failed {
      progress.at(keys, reader.offset());
    }
  }

  private static long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
