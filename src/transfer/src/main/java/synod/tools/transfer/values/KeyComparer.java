package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/** Compares keys of a source with those of the store, in the databases that both have selected. */
public final class KeyComparer {
  private static final int BATCH_BYTES = 1 << 20;

  private static final long SAME_MS = ValueComparison.SAME_MS;

  private final CommandSender source;
  private final CommandSender store;
  private final ExpiryTimes times;

  /** How a key differs. */
  public enum Difference {
    MISSING("missing in Synod"),
    EXTRA("only in Synod"),
    FOREIGN("a type or a property that Synod lacks"),
    VALUE("another value"),
    PERSISTENCE("expires on one side only"),
    EXPIRY("another time of expiry");

    private final String description;

    Difference(String description) {
      this.description = description;
    }

    public String description() {
      return description;
    }
  }

  public KeyComparer(CommandSender source, CommandSender store, ExpiryTimes times) {
    this.source = source;
    this.store = store;
    this.times = times;
  }

  /**
   * The differences among these keys, of which either side may lack some. An error of the source
   * about any of them is thrown, with its code.
   */
  public Map<String, Difference> compare(List<String> names) throws ConsoleCommand.Failed {
    Map<String, Difference> found = compareOnce(names);
    // A field may have expired between the two reads, and a scan may have repeated an element.
    return found.isEmpty() ? found : compareOnce(List.copyOf(found.keySet()));
  }

  /** A source that is a replica hides an overdue key before its master deletes it. */
  private void addExtra(List<String> names, Map<String, Difference> found)
      throws ConsoleCommand.Failed {
    List<RespReply> left = store.callEach("PTTL", names);
    for (int i = 0; i < names.size(); i++) {
      long ms = left.get(i).number();
      if (ms == -1 || ms > SAME_MS) {
        found.put(names.get(i), Difference.EXTRA);
      }
    }
  }

  private Map<String, Difference> compareOnce(List<String> names) throws ConsoleCommand.Failed {
    Map<String, KeyReader.Entry> copies = new HashMap<>();
    // A name that is too long gets an error, and is missing.
    new KeyReader(store)
        .describe(names, (name, failure) -> {})
        .forEach(copy -> copies.put(copy.name(), copy));
    Map<String, Difference> found = new LinkedHashMap<>();
    List<KeyReader.Entry> small = new ArrayList<>();
    long bytes = 0;
    List<KeyReader.Entry> keys =
        new ForeignKeys(source)
            .sift(
                new KeyReader(source).describe(names),
                (reason, name) -> found.put(name, Difference.FOREIGN),
                KeyReader.Unreadable.THROWS);
    copies.keySet().removeAll(found.keySet());
    for (KeyReader.Entry key : keys) {
      KeyReader.Entry copy = copies.remove(key.name());
      if (copy == null) {
        if (!key.type().equals("hash") || hasFields(key)) {
          found.put(key.name(), Difference.MISSING);
        }
      } else if (!copy.type().equals(key.type())) {
        found.put(key.name(), Difference.VALUE);
      } else if (key.isLarge() || copy.isLarge()) {
        compareInPieces(key, copy).ifPresent(difference -> found.put(key.name(), difference));
      } else {
        small.add(key);
        bytes += Math.max(key.bytes(), copy.bytes());
      }
      if (bytes > BATCH_BYTES) {
        compareSmall(small, found);
        small.clear();
        bytes = 0;
      }
    }
    compareSmall(small, found);
    addExtra(List.copyOf(copies.keySet()), found);
    return found;
  }

  /** A source keeps a hash for a while after its last field has expired. */
  private boolean hasFields(KeyReader.Entry hash) throws ConsoleCommand.Failed {
    boolean[] hasAny = {false};
    new KeyReader(source).readInPieces(hash, "", piece -> hasAny[0] = true);
    return hasAny[0];
  }

  private void compareSmall(List<KeyReader.Entry> keys, Map<String, Difference> found)
      throws ConsoleCommand.Failed {
    List<KeyDump> originals = dump(keys, source, times);
    List<KeyDump> copies = dump(keys, store, ExpiryTimes.ofStore());
    for (int i = 0; i < keys.size(); i++) {
      KeyReader.Entry key = keys.get(i);
      KeyDump original = originals.get(i);
      KeyDump copy = copies.get(i);
      if (original.foreignProperty().isPresent()) {
        found.put(key.name(), Difference.FOREIGN);
      } else if (!ValueComparison.isClose(original.expiry(), copy.expiry())
          || !original.isSameAs(new KeyDump(key, original.expiry(), copy.payload()))) {
        // Payloads also differ in what does not count, such as the cache of a HyperLogLog.
        compareInPieces(key, key).ifPresent(difference -> found.put(key.name(), difference));
      }
    }
  }

  private static List<KeyDump> dump(
      List<KeyReader.Entry> keys, CommandSender server, ExpiryTimes times)
      throws ConsoleCommand.Failed {
    List<RespReply> replies = server.call(times.withDumps(keys));
    List<KeyDump> dumps = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      long expiry = times.read(replies.get(2 * i)).orElse(0);
      KeyDump dump = new KeyDump(keys.get(i), expiry, replies.get(2 * i + 1).raw());
      dumps.add(dump.shifted(times.clockShift()));
    }
    return dumps;
  }

  private Optional<Difference> compareInPieces(KeyReader.Entry key, KeyReader.Entry copy)
      throws ConsoleCommand.Failed {
    if (new ForeignKeys(source).hasExpiringMembers(key)) {
      return Optional.of(Difference.FOREIGN);
    }
    // The store keeps overdue fields, which the source hides before it deletes them.
    long soon = (long) ExpiryTimes.timeOfDay(store) + SAME_MS;
    KeyReader ofSource = new KeyReader(source, new KeyReader.Times(times.clockShift(), soon));
    KeyReader ofStore = new KeyReader(store, new KeyReader.Times(0, soon));
    ValueComparison comparison = new ValueComparison(store);
    ofSource.readInPieces(key, key.name(), comparison::add);
    if (!comparison.hasElementsOf(ofStore, copy)) {
      return Optional.of(Difference.VALUE);
    }
    long expiry = times.read(source.callOne(times.command(), key.name())).orElse(0);
    long copied = ExpiryTimes.ofStore().read(store.callOne("PEXPIRETIME", key.name())).orElse(0);
    if ((expiry == 0) != (copied == 0)) {
      return Optional.of(Difference.PERSISTENCE);
    }
    return ValueComparison.isClose(expiry, copied) && comparison.hasTimesOfFields()
        ? Optional.empty()
        : Optional.of(Difference.EXPIRY);
  }
}
