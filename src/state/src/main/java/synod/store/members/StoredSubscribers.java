package synod.store.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Glob;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Command;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * How many subscribers each replica has reported, in {@link Table#SUBSCRIBERS}.
 *
 * <pre>
 *   key                                    value (8 bytes)
 *   0, replica (4 bytes)                   its registration: the version of its first report
 *   1 + kind, replica (4 bytes), name      its subscribers of the topic, never 0
 * </pre>
 *
 * A replica has counts only while it has a registration. Its counts of one kind lie together, so
 * one cut removes them.
 */
public final class StoredSubscribers implements Topic.Subscribers {
  private static final int REGISTRATION = 0;
  private static final int PREFIX_BYTES = 1 + Integer.BYTES;

  private final LoggedTable table;
  private final Rules rules;
  private final LongConsumer pay;

  /** {@code pay} gets the steps of each question. */
  public StoredSubscribers(Tables tables, Undo undo, Rules rules, LongConsumer pay) {
    this.table = new LoggedTable(tables, Table.SUBSCRIBERS, undo);
    this.rules = rules;
    this.pay = pay;
  }

  /** The registration of each replica that has one. */
  public static SortedMap<ReplicaId, Long> registrations(Tables tables) {
    SortedMap<ReplicaId, Long> all = new TreeMap<>();
    tables.scan(
        Table.SUBSCRIBERS,
        Bytes.EMPTY,
        (key, value) -> {
          boolean isRegistration = key.array()[0] == REGISTRATION;
          if (isRegistration) {
            all.put(new ReplicaId(replicaOf(key)), number(value));
          }
          return isRegistration;
        });
    return all;
  }

  /** Counts the subscribers of the channel, by its name and by these patterns. */
  public static long of(Tables tables, Topic channel, Predicate<Bytes> patterns) {
    var all = new StoredSubscribers(tables, new Undo(), Rules.NEWEST, steps -> {});
    boolean hasPatterns = channel.kind() == Topic.Kind.CHANNEL;
    return all.count(channel)
        + (hasPatterns ? all.new PatternSearch(channel.name(), patterns).run() : 0);
  }

  /** A restored store has no clients yet. Returns by how much the digest changes. */
  public static long forget(Tables tables) {
    LoggedTable table = new LoggedTable(tables, Table.SUBSCRIBERS, new Undo());
    if (table.size() > 0) {
      table.cut(0, table.size());
    }
    return table.digestChange();
  }

  // ---------------------------------------------------------------- reports

  /** Returns the answer to the command, which has this version. */
  public long apply(Command.Subscribers report, long version) {
    int replica = report.replica().number();
    Bytes registration = key(REGISTRATION, replica, Bytes.EMPTY);
    boolean isAnew = report.registration() == Command.Subscribers.ANEW;
    if (!isAnew && numberAt(registration) != report.registration()) {
      return 0;
    }
    if (isAnew || report.counts().isEmpty()) {
      end(replica);
    }
    if (isAnew && !report.counts().isEmpty()) {
      put(registration, version);
    }
    for (Command.Subscribers.Count count : report.counts()) {
      put(key(count.topic(), replica), count.subscribers());
    }
    return numberAt(registration);
  }

  private void end(int replica) {
    for (int group = REGISTRATION; group <= Topic.Kind.values().length; group++) {
      long first = table.rank(key(group, replica, Bytes.EMPTY));
      long end = table.rank(key(group, replica + 1, Bytes.EMPTY));
      if (end > first) {
        table.cut(first, end - first);
      }
    }
  }

  private void put(Bytes key, long number) {
    if (number == 0) {
      table.delete(key);
    } else {
      table.put(key, new ByteWriter(Long.BYTES).putLong(number).done());
    }
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- questions

  @Override
  public long count(Topic topic) {
    long before = table.work();
    List<Integer> replicas = new ArrayList<>();
    table.scan(
        Bytes.EMPTY,
        (key, value) -> key.array()[0] == REGISTRATION && replicas.add(replicaOf(key)));
    long count = 0;
    for (int replica : replicas) {
      count += numberAt(key(topic, replica));
    }
    pay.accept(table.work() - before);
    return count;
  }

  @Override
  public void forEach(Topic.Kind kind, ObjLongConsumer<Bytes> visitor) {
    long before = table.work();
    scan(
        kind,
        (name, count) -> {
          visitor.accept(name, number(count));
          return true;
        });
    pay.accept(table.work() - before);
  }

  @Override
  public long ofPatterns(Bytes channel) {
    return new PatternSearch(channel, pattern -> true).run();
  }

  /** Counts the subscribers of the patterns that match a channel, as far as its quota lasts. */
  private final class PatternSearch {
    private final Bytes channel;
    private final Predicate<Bytes> counts;
    private final int group = groupOf(Topic.Kind.PATTERN);
    private final long before = table.work();
    private long subscribers;
    private long compared;

    /** The key at which the next scan begins. */
    private Optional<Bytes> from = Optional.of(key(group, 0, Bytes.EMPTY));

    PatternSearch(Bytes channel, Predicate<Bytes> counts) {
      this.channel = channel;
      this.counts = counts;
    }

    long run() {
      while (from.isPresent()) {
        Bytes first = from.get();
        from = Optional.empty();
        table.scan(first, (key, count) -> key.array()[0] == group && compare(key, count));
      }
      pay.accept(work());
      return subscribers;
    }

    /** Returns whether the scan goes on with the next record. */
    private boolean compare(Bytes key, Bytes count) {
      Bytes pattern = nameOf(key);
      Glob glob = new Glob(pattern);
      subscribers += glob.matches(channel) && counts.test(pattern) ? number(count) : 0;
      compared += pattern.size() + glob.compared();
      if (work() >= rules.prices().quotas().stepsOfPatterns()) {
        return false;
      }
      if (rules.skipsPatterns()) {
        from = glob.nextCandidate().map(next -> key(group, replicaOf(key), next));
      }
      return from.isEmpty();
    }

    private long work() {
      return table.work() - before + compared / rules.prices().steps().comparedPerStep();
    }
  }

  /** The visitor gets names in place of keys. */
  private void scan(Topic.Kind kind, Tables.Visitor visitor) {
    table.scan(
        key(groupOf(kind), 0, Bytes.EMPTY),
        (key, count) -> key.array()[0] == groupOf(kind) && visitor.visit(nameOf(key), count));
  }

  // ---------------------------------------------------------------- records

  private static int groupOf(Topic.Kind kind) {
    return 1 + kind.code();
  }

  private static Bytes key(Topic topic, int replica) {
    return key(groupOf(topic.kind()), replica, topic.name());
  }

  private static Bytes key(int group, int replica, Bytes name) {
    return new ByteWriter(PREFIX_BYTES + name.size())
        .putByte(group)
        .putInt(replica)
        .raw(name)
        .done();
  }

  private static int replicaOf(Bytes key) {
    return ByteReader.of(key.array(), 1, PREFIX_BYTES).readInt();
  }

  private static Bytes nameOf(Bytes key) {
    return ByteReader.of(key.array(), PREFIX_BYTES, key.size()).readRest();
  }

  private long numberAt(Bytes key) {
    return table.get(key).map(StoredSubscribers::number).orElse(0L);
  }

  private static long number(Bytes value) {
    return ByteReader.of(value).readLong();
  }
}
