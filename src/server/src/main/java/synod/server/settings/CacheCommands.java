package synod.server.settings;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Databases;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.config.LiveSettings;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.ServerSettings;
import synod.store.caches.Cache;
import synod.store.caches.Caches;
import synod.store.log.Command.OfCaches;
import synod.store.log.EvictionPolicy;

/**
 * Shows and changes the caches. Unlike other settings they are in the log, so one command changes
 * them at all replicas, and permanently.
 *
 * <pre>
 *   SYNOD CACHES                                             the fields of each cache
 *   SYNOD CACHE ADD database [PREFIX p] [SIZE s] [POLICY p]  1 if it is new, 0 if it only changes
 *   SYNOD CACHE REMOVE database [PREFIX p]                   1 if there was such a cache, else 0
 * </pre>
 */
public final class CacheCommands {
  private static final String USAGE =
      "say CACHE ADD database [PREFIX prefix] [SIZE size] [POLICY policy], or CACHE REMOVE database"
          + " [PREFIX prefix]";

  private final ReplicatedStore replica;
  private final ServerSettings settings;

  public CacheCommands(ReplicatedStore replica, ServerSettings settings) {
    this.replica = replica;
    this.settings = settings;
  }

  public List<CommandSpec> belowSynod() {
    return List.of(
        CommandSpec.exclusive("caches", 2, "The caches, and how full they are", this::list)
            .with(Trait.ONLY_ASKS)
            .in(Category.ADMIN),
        CommandSpec.exclusive(
                "cache",
                -4,
                "ADD|REMOVE database [PREFIX p] [SIZE s] [POLICY p]: whether such keys may be evicted",
                this::change)
            .in(Category.OPERATOR));
  }

  /** As this replica knows them now. */
  Caches caches() {
    return replica.state().caches();
  }

  // ---------------------------------------------------------------- showing

  private void list(Call call) {
    replica.read(Outcomes.to(call, confirmed -> list()));
  }

  private Reply list() {
    return new Reply.Array(
        caches().all().stream()
            .sorted(Comparator.comparingInt(Cache::database).thenComparing(Cache::prefix))
            .map(CacheCommands::fields)
            .toList());
  }

  private static Reply fields(Cache cache) {
    Map<String, Reply> fields = new LinkedHashMap<>();
    fields.put("database", new Reply.Int(cache.database()));
    fields.put("prefix", new Reply.Bulk(cache.prefix()));
    fields.put("named", Reply.of(cache.isNamed()));
    fields.put("policy", Reply.text(cache.policy().text()));
    fields.put("size", new Reply.Int(cache.maxBytes()));
    fields.put("memory", new Reply.Int(cache.bytes()));
    fields.put("keys", new Reply.Int(cache.keys()));
    fields.put("evicted", new Reply.Int(cache.evicted()));
    fields.put("counting", Reply.of(cache.isCounting()));
    return Reply.pairs(fields, value -> value);
  }

  // ---------------------------------------------------------------- changing

  private void change(Call call) {
    boolean adds = call.is(2, "ADD");
    if ((!adds && !call.is(2, "REMOVE")) || call.size() % 2 != 0) {
      throw CommandError.of(USAGE);
    }
    // A cache may be left from a time with more databases.
    int count = adds ? settings.databases() : Databases.MAX_COUNT;
    int database = Databases.parse(call.argument(3), count);
    Bytes prefix = Bytes.EMPTY;
    long size = 0;
    Optional<EvictionPolicy> policy = Optional.empty();
    for (int at = 4; at < call.size(); at += 2) {
      if (call.is(at, "PREFIX") && prefix.size() == 0) {
        prefix = prefix(call.argument(at + 1));
      } else if (call.is(at, "SIZE") && adds && size == 0) {
        size = size(call.text(at + 1));
      } else if (call.is(at, "POLICY") && adds && policy.isEmpty()) {
        policy = Optional.of(policy(call.text(at + 1)));
      } else {
        throw CommandError.of(USAGE);
      }
    }
    if (size > 0 && policy.equals(Optional.of(EvictionPolicy.NOEVICTION))) {
      throw CommandError.of("a cache that evicts nothing cannot keep a size");
    }
    OfCaches command =
        adds
            ? new OfCaches.Add(database, prefix, size, policy)
            : new OfCaches.Remove(database, prefix);
    replica.write(command, Outcomes.to(call, reply -> reply));
  }

  /** An unset variable of a script must not turn a whole database into a cache. */
  private Bytes prefix(Bytes prefix) {
    int most = settings.limits().maxKeyBytes();
    if (prefix.size() == 0 || prefix.size() > most) {
      throw CommandError.of("a prefix has 1 to " + most + " bytes; a whole database needs none");
    }
    if (prefix.array()[prefix.size() - 1] == '*') {
      throw CommandError.of("a prefix is no pattern: leave out the * at its end");
    }
    return prefix;
  }

  private static long size(String text) {
    return LiveSettings.Memory.sizeOf(RedisName.MAXMEMORY.inFile(text))
        .orElseThrow(() -> CommandError.of("a size is more than 0, such as 200mb or 2GiB"));
  }

  private static EvictionPolicy policy(String text) {
    List<String> all = EvictionPolicy.ALL.stream().map(EvictionPolicy::text).toList();
    return EvictionPolicy.find(text)
        .orElseThrow(() -> CommandError.of("a policy is one of " + String.join(", ", all)));
  }

  /** Sets the policy of the whole store. {@code done} gets 1 if that was a change, else 0. */
  void setPolicy(Call call, EvictionPolicy policy, UnaryOperator<Reply> done) {
    replica.write(new OfCaches.SetPolicy(policy), Outcomes.to(call, done));
  }
}
