package synod.store.scripts;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CompiledLibraries;
import synod.commands.Libraries;
import synod.commands.ScriptFlag;
import synod.lua.LuaScript;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The libraries of functions, in {@link Table#LIBRARIES}. A call reads one small record.
 *
 * <pre>
 *   'f', name of a function in lower case   its library, the checksum of the text, the function
 *   'l', name of a library                  its memory, its functions
 *   'm'                                     the memory of all libraries, if there are any
 *   't', name of a library                  its text
 * </pre>
 */
final class StoredLibraries implements Libraries {
  private static final char FUNCTION = 'f';
  private static final char LIBRARY = 'l';
  private static final char TEXT = 't';
  private static final Bytes MEMORY = key('m', Bytes.EMPTY);
  private static final List<ScriptFlag> FLAGS = List.of(ScriptFlag.values());

  private final ScriptHost host;
  private final LoggedTable table;
  private final CompiledLibraries compiled;

  StoredLibraries(ScriptHost host, Tables tables, CompiledLibraries compiled) {
    this.host = host;
    this.table = new LoggedTable(tables, Table.LIBRARIES, host.undo());
    this.compiled = compiled;
  }

  private static Bytes key(char kind, Bytes name) {
    return new ByteWriter(1 + name.size()).putByte(kind).raw(name).done();
  }

  private static Bytes keyOfFunction(Bytes name) {
    return key(FUNCTION, Arguments.lowerCase(name));
  }

  /** Counts the work of an access to the table. */
  private <T> T charged(Supplier<T> access) {
    long before = table.work();
    T result = access.get();
    host.addWork(table.work() - before);
    return result;
  }

  private Optional<Bytes> get(Bytes key) {
    return charged(() -> table.get(key));
  }

  // ---------------------------------------------------------------- reads

  @Override
  public List<Library> all() {
    return charged(() -> {
      List<Library> all = new ArrayList<>();
      Bytes prefix = key(LIBRARY, Bytes.EMPTY);
      table.scan(prefix, (key, record) -> key.startsWith(prefix) && all.add(library(record)));
      return all;
    });
  }

  @Override
  public Optional<Library> find(Bytes name) {
    return get(key(LIBRARY, name)).map(this::library);
  }

  @Override
  public Bytes text(Library library) {
    return get(key(TEXT, library.name())).orElseThrow();
  }

  @Override
  public boolean hasFunction(Bytes name) {
    return get(keyOfFunction(name)).isPresent();
  }

  @Override
  public Optional<Callable> function(Bytes name) {
    return get(keyOfFunction(name)).map(this::callable);
  }

  /**
   * Decodes a function and finds its code. Only a replica that lacks the compiled form reads the
   * text, so that read must not be charged.
   */
  private Callable callable(Bytes record) {
    ByteReader from = ByteReader.of(record);
    Bytes library = from.readBytes();
    Bytes checksum = from.readBytes();
    LuaScript code =
        compiled.get(library, checksum, () -> textToCompile(library), this::maxCompiledBytes);
    return new Callable(readFunction(from), code);
  }

  /**
   * Returns a view of the table with counters of its own. On {@link #table}, even an uncharged read
   * would shift the rounding of later charges.
   */
  private LoggedTable uncounted() {
    return new LoggedTable(host.tables(), Table.LIBRARIES, new Undo());
  }

  private Bytes textToCompile(Bytes library) {
    LoggedTable source = host.rules().hidesCaches() ? uncounted() : table;
    Bytes text = source.get(key(TEXT, library)).orElseThrow();
    host.budget().worked((long) host.prices().scripts().token() * text.size());
    return text;
  }

  /**
   * Returns the size limit for the compiled libraries. It covers all stored libraries, even if the
   * setting was lowered after they were loaded.
   */
  private long maxCompiledBytes() {
    return Math.max(host.limits().maxCode(), memoryIn(uncounted().get(MEMORY)));
  }

  private static long memoryIn(Optional<Bytes> record) {
    return record.map(bytes -> ByteReader.of(bytes).readLong()).orElse(0L);
  }

  @Override
  public long memory() {
    return memoryIn(get(MEMORY));
  }

  // ---------------------------------------------------------------- changes

  @Override
  public void add(Library library, Bytes text) {
    Bytes checksum = CompiledLibraries.checksum(text);
    put(key(TEXT, library.name()), text);
    put(key(LIBRARY, library.name()), encode(to -> write(library, to)));
    for (Function function : library.functions()) {
      put(
          keyOfFunction(function.name()),
          encode(to -> write(function, to.bytes(library.name()).bytes(checksum))));
    }
    addMemory(library.memory());
  }

  @Override
  public void remove(Library library) {
    delete(key(TEXT, library.name()));
    delete(key(LIBRARY, library.name()));
    library.functions().forEach(function -> delete(keyOfFunction(function.name())));
    addMemory(-library.memory());
    compiled.forget(library.name());
  }

  private void addMemory(long bytes) {
    long sum = memory() + bytes;
    if (sum == 0) {
      delete(MEMORY);
    } else {
      put(MEMORY, new ByteWriter(Long.BYTES).putLong(sum).done());
    }
  }

  private void put(Bytes key, Bytes record) {
    host.addWork(
        host.prices().steps().function()
            + (key.size() + record.size()) / host.prices().steps().copiedBytesPerStep());
    table.put(key, record);
  }

  private void delete(Bytes key) {
    host.addWork(host.prices().steps().function());
    table.delete(key);
  }

  /** Returns the amount that the changes so far add to the digest of the state. */
  long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- records

  private static Bytes encode(Consumer<ByteSink> content) {
    ByteSink.Counter size = new ByteSink.Counter();
    content.accept(size);
    ByteWriter record = new ByteWriter(Math.toIntExact(size.size()));
    content.accept(record);
    return record.done();
  }

  private static void write(Library library, ByteSink to) {
    to.bytes(library.name()).varint(library.memory()).varint(library.functions().size());
    library.functions().forEach(function -> write(function, to));
  }

  private Library library(Bytes record) {
    ByteReader from = ByteReader.of(record);
    return new Library(from.readBytes(), from.readVarint(), from.readList(1, this::readFunction));
  }

  private static void write(Function function, ByteSink to) {
    to.bytes(function.name()).varint(function.place());
    to.putByte(function.description().isPresent() ? 1 : 0);
    function.description().ifPresent(to::bytes);
    to.varint(function.flags().size());
    function.flags().forEach(flag -> to.putByte(FLAGS.indexOf(flag)));
  }

  private Function readFunction(ByteReader from) {
    host.addWork(host.prices().steps().function());
    Bytes name = from.readBytes();
    int place = (int) from.readVarint();
    Optional<Bytes> description =
        from.readByte() == 1 ? Optional.of(from.readBytes()) : Optional.empty();
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    flags.addAll(from.readList(1, flag -> flag.readOneOf(FLAGS)));
    return new Function(name, place, description, flags);
  }
}
