package synod.store.scripts;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.CommandLimits;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Libraries;
import synod.commands.RefusalCode;
import synod.commands.legacy.ByLevel;
import synod.commands.script.ServerInScripts;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LimitExceeded;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;

/**
 * The scripts that clients can call by their hash, in {@link Table#SCRIPTS}.
 *
 * <pre>
 *   key     hash, 40 hexadecimal digits
 *   value   0 if the script is permanent, else the version of the EVAL that stored it,
 *           negated if the script was used since (8 bytes), then its text
 * </pre>
 *
 * <p>Some applications write their arguments into the text of their scripts, so that no script
 * comes twice. Therefore only the newest scripts of {@code EVAL} stay, as in Redis since version
 * 7.4. An old script that was used gets a second chance, and counts as new again. So a call writes
 * the record only once for each such chance.
 */
public final class StoredScripts implements Database.Scripts {
  private static final long PERMANENT = 0;
  private static final int MAX_FOUND_BYTES = 256 << 10;

  private final ScriptHost host;
  private final LoggedTable table;
  private final CompiledScripts compiled;
  private final TemporaryScripts index;
  private @Nullable StoredLibraries libraries;

  /** Whether this slot has added or deleted a script, even if that was undone. */
  private boolean hasChanged;

  /**
   * The record sizes of the temporary scripts, oldest first. Null if they must be read from the
   * table.
   */
  private @Nullable NavigableMap<Age, Integer> temporary;

  private long temporaryBytes;

  /** The scripts whose compilation has been charged in this slot, by their text. */
  private final Map<Bytes, CompiledScripts.Script> charged = new TreeMap<>();

  private long chargedBytes;

  /**
   * The texts that this slot has read, by their hash. A job library calls the same long scripts for
   * each job, and to copy and compare them would slow each job down.
   */
  private final Map<Bytes, Bytes> cachedTexts = new TreeMap<>();

  /** The bytes that {@link #cachedTexts} may still take. */
  private long freeTextBytes;

  /**
   * The eviction order. The hash breaks ties, since all scripts of a transaction have one version.
   */
  private record Age(long since, Bytes hash) implements Comparable<Age> {
    private static final Comparator<Age> ORDER =
        Comparator.comparingLong(Age::since).thenComparing(Age::hash);

    @Override
    public int compareTo(Age other) {
      return ORDER.compare(this, other);
    }
  }

  public StoredScripts(ScriptHost host, CompiledScripts compiled, TemporaryScripts index) {
    this.host = host;
    this.table = new LoggedTable(host.tables(), Table.SCRIPTS, host.undo());
    this.compiled = compiled;
    // Reads may run on other threads and on older states, so they must not share an index.
    this.index = host.isReadOnly() ? new TemporaryScripts() : index;
    this.freeTextBytes = host.isReadOnly() ? 0 : MAX_FOUND_BYTES;
  }

  @Override
  public Optional<Bytes> find(Bytes hash) {
    Bytes known = cachedTexts.get(hash);
    Optional<Bytes> text = known == null ? load(hash) : Optional.of(known);
    if (text.isPresent() && host.rules().chargesForCopies()) {
      host.addWork((Long.BYTES + text.get().size()) / host.prices().steps().copiedBytesPerStep());
    }
    return text;
  }

  private Optional<Bytes> load(Bytes hash) {
    Bytes record = table.get(hash).orElse(null);
    if (record == null) {
      return Optional.empty();
    }
    Bytes text = text(record);
    long since = since(record);
    if (since > 0 && !host.isReadOnly() && host.rules().keepsUsedScripts()) {
      table.put(hash, record(-since, text));
    }
    long bytes = (long) host.prices().heap().record() + hash.size() + text.size();
    if (bytes <= freeTextBytes) {
      cachedTexts.put(hash, text);
      freeTextBytes -= bytes;
    }
    return Optional.of(text);
  }

  /**
   * Prepares a change of the table. It may be undone later, so the rest of the slot caches no
   * texts.
   */
  private void beforeChange() {
    cachedTexts.clear();
    freeTextBytes = 0;
    if (!hasChanged) {
      index.beforeFirstChange(table);
      hasChanged = true;
    }
  }

  private static Bytes record(long since, Bytes text) {
    return new ByteWriter(Long.BYTES + text.size()).putLong(since).raw(text).done();
  }

  private static long since(Bytes record) {
    return ByteReader.longAt(record, 0);
  }

  static boolean isTemporary(Bytes record) {
    return since(record) != PERMANENT;
  }

  private static Bytes text(Bytes record) {
    ByteReader from = ByteReader.of(record);
    from.readLong();
    return from.readRest();
  }

  @Override
  public void add(Bytes hash, Bytes text, boolean isPermanent) {
    beforeChange();
    long since = isPermanent ? PERMANENT : host.nextVersion();
    Bytes record = record(since, text);
    if (isPermanent) {
      invalidateTemporary();
    } else {
      evictFor(new Age(since, hash), record.size());
      index.add(hash);
    }
    table.put(hash, record);
  }

  /** Evicts the oldest temporary scripts until the added one fits. */
  private void evictFor(Age added, int size) {
    NavigableMap<Age, Integer> all = temporary == null ? readTemporary() : temporary;
    if (host.undo().isActive()) {
      host.undo().add(0, this::invalidateTemporary);
    }
    long code = host.limits().maxCode();
    long maxCount = host.prices().quotas().scripts() * code / CommandLimits.DEFAULTS.maxCode();
    while (!all.isEmpty()
        && (all.size() >= maxCount || temporaryBytes + size > host.limits().maxScripts())) {
      Map.Entry<Age, Integer> oldest = all.pollFirstEntry();
      Bytes hash = oldest.getKey().hash();
      if (host.rules().keepsUsedScripts() && renewIfUsed(hash, added.since())) {
        all.put(new Age(added.since(), hash), oldest.getValue());
      } else {
        temporaryBytes -= oldest.getValue();
        table.delete(hash);
      }
    }
    all.put(added, size);
    temporaryBytes += size;
    temporary = all;
  }

  private boolean renewIfUsed(Bytes hash, long now) {
    Optional<Bytes> used = table.get(hash).filter(record -> since(record) < 0);
    used.ifPresent(record -> table.put(hash, record(now, text(record))));
    return used.isPresent();
  }

  private NavigableMap<Age, Integer> readTemporary() {
    NavigableMap<Age, Integer> all = new TreeMap<>();
    temporaryBytes = 0;
    index.forEach(
        table,
        (hash, record) -> {
          all.put(new Age(Math.abs(since(record)), hash), record.size());
          temporaryBytes += record.size();
        });
    return all;
  }

  private void invalidateTemporary() {
    temporary = null;
  }

  @Override
  public void clear() {
    beforeChange();
    table.deleteAll();
    invalidateTemporary();
  }

  @Override
  public Libraries libraries() {
    if (libraries == null) {
      libraries = new StoredLibraries(host, host.tables(), compiled.libraries());
    }
    return libraries;
  }

  @Override
  public Optional<String> nameOf(Arguments arguments) {
    Optional<RedisCommand> command = RedisCommands.find(arguments);
    return command.isPresent() && command.get().usage().accepts(arguments.size())
        ? Optional.of(command.get().usage().name())
        : Optional.empty();
  }

  @Override
  public CalledCommands called() {
    return host.accounting().called();
  }

  @Override
  public boolean mayGrow() {
    return host.mayGrow();
  }

  @Override
  public RuntimeException cannotBegin(boolean lacksMemory) {
    if (!host.rules().refusesScriptsAtStart() && !host.isReadOnly()) {
      // A slot of an older level answers with a fault.
      return new IllegalStateException("the limits are too small for a script to begin");
    }
    if (!lacksMemory) {
      return RefusalCode.COMMAND_STEPS.error(host.limits().maxSteps());
    }
    return host.workingMemory() < host.limits().maxMemory()
        ? LimitExceeded.ofHeap(host.budget().maxBytes())
        : host.undo().tooLarge();
  }

  @Override
  public long usedMemory() {
    return host.usedMemory();
  }

  @Override
  public Optional<Boolean> hasArity(Arguments arguments) {
    return ByLevel.command(arguments, host.rules())
        .map(command -> command.usage().accepts(arguments.size()));
  }

  @Override
  public void checkRights(Arguments arguments) {
    host.checkRights(ServerInScripts.find(arguments).orElseThrow().usage(), arguments);
  }

  /** Returns the amount that the changes so far add to the digest of the state. */
  public long digestChange() {
    return table.digestChange() + (libraries == null ? 0 : libraries.digestChange());
  }

  /**
   * Compiles a script. A transaction may call one script many times, so the slot is charged only
   * once while the script stays in {@link #charged}.
   */
  @Override
  public CompiledScripts.Script compile(Bytes text) {
    if (!host.rules().chargesForCopies()) {
      return compiled.get(text);
    }
    CompiledScripts.Script known = charged.get(text);
    if (known != null) {
      return known;
    }
    host.expectWork((long) host.prices().scripts().token() * text.size());
    compiled.limitTo(host.limits().maxScripts());
    CompiledScripts.Script script = compiled.get(text, host::addWork);
    script.shebang().check();
    chargedBytes += script.memory();
    if (chargedBytes > host.prices().quotas().compiledBytes()) {
      charged.clear();
      chargedBytes = script.memory();
    }
    charged.put(text, script);
    return script;
  }
}
