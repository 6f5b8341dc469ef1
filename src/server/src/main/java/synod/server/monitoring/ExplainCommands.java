package synod.server.monitoring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Databases;
import synod.commands.HeldPops;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.FlightRecorder;
import synod.gateway.Confirmation;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Connections;
import synod.server.call.Outcomes;
import synod.store.caches.Cache;
import synod.store.caches.CacheEntry;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.SessionId;

/**
 * {@code SYNOD EXPLAIN} and {@code SYNOD HISTORY}: the knowledge of this replica about a slot, the
 * leader, a key, or the last hour. The console combines the replies of all replicas.
 *
 * <pre>
 *   SYNOD EXPLAIN SLOT n      see {@link ExplainFields}
 *   SYNOD EXPLAIN LEADER      see there
 *   SYNOD EXPLAIN KEY key     version (0: the key does not exist), slot (if recent), left
 *                             (remaining ms, -1: does not expire), and the last command in the log
 *                             that names the key: named.slot named.time named.command. If it is a
 *                             lock that a client of this replica took: holder.client (its id,
 *                             address and name), holder.at (ms since 1970), holder.connected.
 *                             In a cache: cache.policy cache.evicted cache.evictable.
 *                             If blocking pops hold elements of it: held.elements, held.replicas,
 *                             held.ms (the age of the oldest).
 *                             With DB n it looks into that database, not the selected one
 *   SYNOD EXPLAIN VERSIONS key...   only the version of each key, of any type
 *   SYNOD HISTORY [count]     lines: micros times kind text
 * </pre>
 */
public final class ExplainCommands {
  private static final int DEFAULT_ENTRIES = 200;
  private static final int MAX_ENTRIES = 1000;

  /** The number of slots that EXPLAIN KEY searches. */
  private static final int MAX_SEARCHED = 16_384;

  private static final String USAGE = "SYNOD EXPLAIN takes SLOT n, LEADER or KEY key [DB n]";

  private final Diagnostics replica;
  private final ReplicatedStore data;
  private final LockHolders locks;
  private final Connections connections;

  public ExplainCommands(
      Diagnostics replica, ReplicatedStore data, LockHolders locks, Connections connections) {
    this.replica = replica;
    this.data = data;
    this.locks = locks;
    this.connections = connections;
  }

  public List<CommandSpec> specs() {
    return List.of(
        new CommandSpec(
            new Usage(
                    "explain",
                    -3,
                    Kind.READ,
                    Keys.NONE,
                    "SLOT n|LEADER|KEY key [DB n]: its recent history")
                .with(Trait.PASSES_CATCH_UP)
                .in(Category.ADMIN),
            this::explain),
        CommandSpec.admin(
            "history", -2, "[count]: elections and crashes of the last hour", this::history));
  }

  private void explain(Call call) {
    String subject = call.text(2).toLowerCase(Locale.ROOT);
    if (subject.equals("leader") && call.size() == 3) {
      call.answer(
          Reply.fields(ExplainFields.ofLeader(replica, call.connection().loop().timeOfDay())));
    } else if (subject.equals("slot") && call.size() == 4) {
      long slot = slot(call.argument(3));
      call.answerAsync(() -> Reply.fields(ExplainFields.ofSlot(replica, slot)));
    } else if (subject.equals("key") && call.size() == 4) {
      explainKey(call, new DatabaseKey(call.database(), call.argument(3)));
    } else if (subject.equals("key") && call.size() == 6 && call.is(4, "DB")) {
      int database = Databases.parse(call.argument(5), Databases.MAX_COUNT);
      explainKey(call, new DatabaseKey(database, call.argument(3)));
    } else if (subject.equals("versions") && call.size() > 3) {
      explainVersions(call, call.from(3));
    } else {
      throw CommandError.of(USAGE);
    }
  }

  private void explainVersions(Call call, List<Bytes> keys) {
    data.read(
        time -> data.state().hasDueKey(call.database(), keys, time),
        Outcomes.ifDone(
            call,
            read -> {
              List<Long> versions = data.state().versions(call.database(), keys);
              call.answer(new Reply.Array(versions.stream().<Reply>map(Reply.Int::new).toList()));
            }));
  }

  private void explainKey(Call call, DatabaseKey key) {
    data.read(
        time -> data.state().hasDueKey(key.database(), List.of(key.name()), time),
        Outcomes.ifDone(call, read -> explainKey(call, key, read)));
  }

  private void explainKey(Call call, DatabaseKey key, Outcome read) {
    long version = data.state().versions(key.database(), List.of(key.name())).get(0);
    OptionalLong slot = data.state().slotOf(version);
    long newest = slot.orElseGet(() -> replica.status().applied());
    Map<String, String> fields = ofKey(key, version, Confirmation.timeOf(read));
    slot.ifPresent(known -> fields.put("slot", Long.toString(known)));
    call.answerAsync(() -> {
      addLastCommand(key, newest, fields);
      return Reply.fields(fields);
    });
  }

  private static long slot(Bytes argument) {
    long slot = Arguments.integer(argument);
    if (slot < 1) {
      throw CommandError.of("a slot is 1 or more");
    }
    return slot;
  }

  // ---------------------------------------------------------------- EXPLAIN KEY

  private Map<String, String> ofKey(DatabaseKey key, long version, long time) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("version", Long.toString(version));
    if (version > 0) {
      fields.put("left", remaining(key, time));
      locks.find(key).ifPresent(holder -> addHolder(holder, fields));
    }
    addHeld(key, time, fields);
    Cache cache = data.state().caches().of(key.database(), key.name());
    if (cache != null) {
      fields.put("cache.policy", cache.policy().text());
      fields.put("cache.evicted", Long.toString(cache.evicted()));
      var entry = data.state().cacheEntry(CacheEntry.placeOf(cache, key.name()));
      fields.put("cache.evictable", entry.isPresent() ? "yes" : "no");
    }
    return fields;
  }

  private void addHeld(DatabaseKey key, long time, Map<String, String> fields) {
    List<Held> pops = data.state().inspect(key.database(), keys -> heldOf(key, keys));
    if (!pops.isEmpty()) {
      long oldest = pops.stream().mapToLong(Held::takenAt).min().orElseThrow();
      List<ReplicaId> replicas = pops.stream().map(Held::replica).distinct().toList();
      fields.put("held.elements", Long.toString(pops.stream().mapToLong(Held::elements).sum()));
      fields.put("held.replicas", ReplicaId.join(" ", replicas));
      fields.put("held.ms", Long.toString(Math.max(0, time - oldest)));
    }
  }

  /** A held pop without its elements, which may be large. */
  private record Held(ReplicaId replica, int elements, long takenAt) {
    static Held of(HeldPops.Pop pop) {
      ReplicaId replica = SessionId.of(pop.id().session()).replica();
      return new Held(replica, pop.elements().count(), pop.takenAt());
    }
  }

  private static List<Held> heldOf(DatabaseKey key, Database keys) {
    List<Held> pops = new ArrayList<>();
    keys.heldPops().forEachOf(key.database(), key.name(), pop -> pops.add(Held.of(pop)));
    return pops;
  }

  private void addHolder(LockHolders.Holder holder, Map<String, String> fields) {
    boolean connected = connections.find(holder.id()).isPresent();
    fields.put("holder.client", holder.label());
    fields.put("holder.at", Long.toString(holder.atMs()));
    fields.put("holder.connected", connected ? "yes" : "no");
  }

  private String remaining(DatabaseKey key, long time) {
    return data.state()
        .inspect(
            key.database(),
            keys -> {
              long left = keys.key(key.name()).timeToLive();
              long passed = Math.max(0, time - keys.now());
              return Long.toString(left < 0 ? left : Math.max(0, left - passed));
            });
  }

  private void addLastCommand(DatabaseKey key, long newest, Map<String, String> fields) {
    for (long slot = newest; slot > Math.max(0, newest - MAX_SEARCHED); slot--) {
      Optional<Batch> batch = replica.applied(slot);
      if (batch.isEmpty()) {
        return;
      }
      Optional<Command.Numbered> last = lastThatNames(key, batch.get());
      if (last.isPresent()) {
        fields.put("named.slot", Long.toString(slot));
        fields.put("named.time", Long.toString(batch.get().timeOfDay()));
        fields.put("named.command", ExplainFields.command(last.get()));
        return;
      }
    }
  }

  private static Optional<Command.Numbered> lastThatNames(DatabaseKey key, Batch batch) {
    return CommandCodec.decode(batch.commands()).stream()
        .filter(numbered -> NamedKeys.include(key, numbered.command()))
        .reduce((earlier, later) -> later);
  }

  // ---------------------------------------------------------------- HISTORY

  private void history(Call call) {
    long count = call.size() > 2 ? call.integer(2) : DEFAULT_ENTRIES;
    if (count < 1 || call.size() > 3) {
      throw CommandError.of("SYNOD HISTORY [count] takes a number of 1 or more");
    }
    call.answer(
        Reply.texts(
            replica.flightRecorder().history((int) Math.min(count, MAX_ENTRIES)).stream()
                .map(ExplainCommands::line)
                .toList()));
  }

  private static String line(FlightRecorder.HistoryEntry past) {
    String kind = past.event().getClass().getSimpleName();
    return past.at() + " " + past.times() + " " + kind + " " + past.text();
  }
}
