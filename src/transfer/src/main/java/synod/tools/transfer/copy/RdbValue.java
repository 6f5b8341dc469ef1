package synod.tools.transfer.copy;

import static synod.tools.console.shell.RawText.raw;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Reals;
import synod.commands.dump.Dumped;
import synod.commands.dump.ForeignProperty;
import synod.commands.dump.Payload;
import synod.commands.dump.RdbItem;
import synod.commands.stream.StreamEntry;
import synod.tools.console.keys.Sink;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.HashPieces;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;
import synod.tools.transfer.values.StreamWrites;

/**
 * The value of one key of an RDB file, while its parts arrive. A small value stays in memory, to be
 * restored together with others. Once it is large, its parts go on to a {@link ValueInParts}.
 */
final class RdbValue implements AutoCloseable {
  private static final int MANY = 512;
  private static final int STRING_PIECE = 1 << 20;

  /** What the values of one file share. */
  interface Context {
    /** The time in the store for one in the file; empty if it has passed. */
    OptionalLong expiry(long time);

    long clockShift();

    ValueInParts gather(KeyReader.Entry key) throws ConsoleCommand.Failed;

    /** A part of a large value was read, or written. */
    void advance() throws ConsoleCommand.Failed;
  }

  private final KeyReader.Entry key;
  private final long expiry;
  private final Context context;
  private final List<RdbItem.Part> kept = new ArrayList<>();
  private Optional<ValueInParts> large = Optional.empty();
  private Optional<SpooledStream> stream = Optional.empty();
  private long elements;
  private long bytes;
  private boolean hasFieldTimes;
  private Optional<String> refusal = Optional.empty();

  /** {@code expiry}: as in {@link ExpiryTimes#read}. */
  RdbValue(KeyReader.Entry key, long expiry, Context context) {
    this.key = key;
    this.expiry = expiry;
    this.context = context;
  }

  /** Why the store cannot take the whole key. */
  Optional<String> refusal() {
    return refusal;
  }

  /** Whether no part is left, as when all fields of a hash have expired. */
  boolean isEmpty() {
    return large.isEmpty() && kept.isEmpty();
  }

  long bytes() {
    return key.name().length() + bytes;
  }

  void add(RdbItem.Part next) throws ConsoleCommand.Failed {
    if (next instanceof RdbItem.Foreign(ForeignProperty property)) {
      refusal = Optional.of(property.description());
    } else if (next instanceof RdbItem.TooLong) {
      refusal = Optional.of(ImportTally.LONG_VALUES);
    }
    Optional<RdbItem.Part> part = refusal.isPresent() ? Optional.empty() : withTimesOfStore(next);
    if (part.isEmpty()) {
      return;
    }
    kept.add(part.get());
    measure(part.get());
    if (elements > MANY || bytes >= KeyReader.LARGE) {
      writeKept();
      context.advance();
    }
  }

  private Optional<RdbItem.Part> withTimesOfStore(RdbItem.Part part) {
    if (!(part instanceof RdbItem.Elements some
        && some.piece() instanceof Dumped.Fields hash
        && !hash.expiries().isEmpty())) {
      return Optional.of(part);
    }
    hasFieldTimes = true;
    Map<Bytes, Bytes> values = new LinkedHashMap<>(hash.values());
    Map<Bytes, Long> expiries = new LinkedHashMap<>();
    hash.expiries()
        .forEach((field, time) -> {
          OptionalLong inStore = context.expiry(time);
          if (inStore.isEmpty()) {
            values.remove(field);
          } else {
            expiries.put(field, inStore.getAsLong());
          }
        });
    return values.isEmpty()
        ? Optional.empty()
        : Optional.of(new RdbItem.Elements(new Dumped.Fields(values, expiries)));
  }

  private void measure(RdbItem.Part part) {
    if (part instanceof RdbItem.Entries some) {
      elements += some.entries().size();
      bytes += some.entries().stream().mapToLong(StreamEntry::replyBytes).sum();
    } else if (part instanceof RdbItem.Group group) {
      measure(List.of(group.name()));
    } else if (part instanceof RdbItem.Member member) {
      measure(List.of(member.name()));
    } else if (!(part instanceof RdbItem.Elements some)) {
      elements++;
    } else if (some.piece() instanceof Dumped.Text text) {
      measure(List.of(text.value()));
    } else if (some.piece() instanceof Dumped.Items list) {
      measure(list.items());
    } else if (some.piece() instanceof Dumped.Members set) {
      measure(set.names());
    } else if (some.piece() instanceof Dumped.Scores sorted) {
      measure(sorted.scores().keySet());
    } else if (some.piece() instanceof Dumped.Fields hash) {
      measure(hash.values().keySet());
      hash.values().values().forEach(value -> bytes += value.size());
    }
  }

  private void measure(Iterable<Bytes> strings) {
    for (Bytes string : strings) {
      elements++;
      bytes += string.size() + Long.BYTES;
    }
  }

  // ---------------------------------------------------------------- small values

  /** Empty if the value is large. {@code inFile}: its payload, if that is short. */
  Optional<KeyDump> whole(Optional<Bytes> inFile) {
    if (large.isPresent()) {
      return Optional.empty();
    }
    if (!hasFieldTimes) {
      return inFile.map(payload -> dump(payload).shifted(isStream() ? context.clockShift() : 0));
    }
    return kept.size() == 1 && kept.get(0) instanceof RdbItem.Elements all
        ? Optional.of(dump(Payload.write(all.piece())))
        : Optional.empty();
  }

  private KeyDump dump(Bytes payload) {
    return new KeyDump(key, expiry, raw(payload));
  }

  private boolean isStream() {
    return key.type().equals("stream");
  }

  // ---------------------------------------------------------------- large values

  /** Writes the value in parts. Returns false if it has expired meanwhile. */
  boolean finish() throws ConsoleCommand.Failed {
    ValueInParts value = writeKept();
    if (stream.isPresent() && !value.isRefused()) {
      stream
          .get()
          .copyTo(
              new StreamWrites(
                  value.unfinished(),
                  command -> {
                    value.add(command);
                    context.advance();
                  }));
    }
    large = Optional.empty();
    return value.finish(OptionalLong.of(expiry));
  }

  private ValueInParts writeKept() throws ConsoleCommand.Failed {
    if (large.isEmpty()) {
      large = Optional.of(context.gather(key));
      stream = isStream() ? Optional.of(new SpooledStream(context.clockShift())) : stream;
    }
    ValueInParts value = large.get();
    for (RdbItem.Part part : value.isRefused() ? List.<RdbItem.Part>of() : kept) {
      if (part instanceof RdbItem.Elements some) {
        write(some.piece(), value.unfinished(), value::add);
      } else {
        stream.orElseThrow().add(part);
      }
    }
    kept.clear();
    elements = 0;
    bytes = 0;
    return value;
  }

  private static void write(Dumped piece, String to, Sink<List<String>> commands)
      throws ConsoleCommand.Failed {
    if (!(piece instanceof Dumped.Text text)) {
      writeElements(piece, to, commands);
      return;
    }
    byte[] string = text.value().array();
    for (int at = 0; at == 0 || at < string.length; at += STRING_PIECE) {
      byte[] part = Arrays.copyOfRange(string, at, Math.min(string.length, at + STRING_PIECE));
      commands.accept(List.of("APPEND", to, RawText.fromBytes(part)));
    }
  }

  /** Gives the commands that add elements to a list, set, sorted set or hash. */
  static void writeElements(Dumped value, String to, Sink<List<String>> commands)
      throws ConsoleCommand.Failed {
    List<String> elements = new ArrayList<>();
    if (value instanceof Dumped.Fields hash) {
      Map<String, Long> expiries = new LinkedHashMap<>();
      hash.values().forEach((field, one) -> elements.addAll(List.of(raw(field), raw(one))));
      hash.expiries().forEach((field, time) -> expiries.put(raw(field), time));
      new HashPieces(to, commands).write(elements, expiries);
      return;
    }
    String command = "RPUSH";
    if (value instanceof Dumped.Items list) {
      list.items().forEach(item -> elements.add(raw(item)));
    } else if (value instanceof Dumped.Members set) {
      command = "SADD";
      set.names().forEach(member -> elements.add(raw(member)));
    } else if (value instanceof Dumped.Scores sorted) {
      command = "ZADD";
      sorted
          .scores()
          .forEach((member, one) -> elements.addAll(List.of(Reals.text(one), raw(member))));
    }
    KeyReader.write(command, to, elements, commands);
  }

  /** Removes the parts of a value that was not finished. */
  @Override
  public void close() throws ConsoleCommand.Failed {
    if (stream.isPresent()) {
      stream.get().close();
    }
    if (large.isPresent()) {
      large.get().discard();
    }
  }
}
