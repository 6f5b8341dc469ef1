package synod.server.settings;

import static java.util.Map.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Glob;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.config.BadSettings;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.ServerSettings;
import synod.server.pubsub.EventClasses;
import synod.server.pubsub.NotificationSetting;
import synod.store.log.EvictionPolicy;

/**
 * {@code CONFIG GET}, {@code SET} and {@code REWRITE}, and two subcommands of {@code SYNOD} that
 * say what they have changed:
 *
 * <pre>
 *   SYNOD CONFIGURE name value...    as CONFIG SET
 *   SYNOD RELOAD                     reads the file again
 * </pre>
 *
 * <p>Both answer with the fields {@code line.N}, and with {@code maxmemory}, the limit of the
 * cluster, if that of this replica has changed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a change that has begun never fails
public final class ConfigCommands {
  private static final String NOTIFICATIONS = NotificationSetting.NAME;

  /** It is in the log, and not in the file. */
  private static final String POLICY = "maxmemory-policy";

  /**
   * The limits of small collections, also by the names that they had before Redis 7. They are a
   * part of the level, so nothing changes them.
   */
  private static final Map<String, String> PACKED_LIMITS =
      Map.ofEntries(
          entry("hash-max-listpack-entries", "512"),
          entry("hash-max-ziplist-entries", "512"),
          entry("hash-max-listpack-value", "64"),
          entry("hash-max-ziplist-value", "64"),
          entry("set-max-intset-entries", "512"),
          entry("set-max-listpack-entries", "128"),
          entry("set-max-listpack-value", "64"),
          entry("zset-max-listpack-entries", "128"),
          entry("zset-max-ziplist-entries", "128"),
          entry("zset-max-listpack-value", "64"),
          entry("zset-max-ziplist-value", "64"),
          // A positive size counts items. A run of a list also ends at 512 bytes.
          entry("list-max-listpack-size", "128"),
          entry("list-max-ziplist-size", "128"),
          entry("stream-node-max-bytes", "4096"),
          entry("stream-node-max-entries", "100"));

  private final ServerSettings server;
  private final RunningSettings settings;
  private final AccessControl access;
  private final CacheCommands caches;
  private final NotificationSetting notifications;

  /** The rights for a {@code CONFIG SET} that is more than a check of the present values. */
  private final CommandSpec realChange =
      CommandSpec.exclusive("config|set", -4, "", this::set).in(Category.OPERATOR);

  public ConfigCommands(
      ServerSettings server,
      RunningSettings settings,
      AccessControl access,
      CacheCommands caches,
      NotificationSetting notifications) {
    this.notifications = notifications;
    this.server = server;
    this.settings = settings;
    this.access = access;
    this.caches = caches;
  }

  public List<CommandSpec> belowConfig() {
    return List.of(
        CommandSpec.admin("get", -3, "pattern...: settings by name", this::get)
            .with(Trait.IGNORES_DATA),
        CommandSpec.exclusive(
                "set", -4, "name value...: changes this replica's settings", this::set)
            .with(Trait.AUDITED)
            .in(Category.ADMIN),
        CommandSpec.admin("rewrite", 2, "Fails if the file lacks a change", this::rewrite));
  }

  public List<CommandSpec> belowSynod() {
    return List.of(
        CommandSpec.exclusive(
                "configure", -4, "name value...: as CONFIG SET, and says more", this::configure)
            .with(Trait.HAS_SECRETS)
            .in(Category.OPERATOR),
        CommandSpec.exclusive("reload", 2, "Reads the file of settings again", this::reload)
            .in(Category.OPERATOR));
  }

  // ---------------------------------------------------------------- reading

  private void get(Call call) {
    List<Glob> patterns =
        call.from(2).stream().map(pattern -> new Glob(Arguments.lowerCase(pattern))).toList();
    Map<String, String> found = all(call);
    found
        .keySet()
        .removeIf(name -> patterns.stream().noneMatch(glob -> glob.matches(Bytes.utf8(name))));
    call.answer(Reply.fields(found));
  }

  /**
   * Settings that also exist in Redis have the same names. Synod makes no snapshots by time ({@code
   * save}), and syncs every write to a log before it answers ({@code appendonly}).
   */
  private Map<String, String> all(Call call) {
    ServerSettings.Limits limits = server.limits();
    Map<String, String> all = new TreeMap<>(settings.now().values());
    for (RedisName name : RedisName.values()) {
      all.put(name.text(), name.value(settings));
    }
    all.putAll(PACKED_LIMITS);
    all.put("bind", server.host());
    all.put("port", Integer.toString(server.port()));
    all.put("commandlog-request-larger-than", "-1");
    all.put("commandlog-reply-larger-than", "-1");
    all.put(POLICY, caches.caches().policyOf(call.database()).text());
    all.put(NOTIFICATIONS, notifications.now().orElse(EventClasses.DEFAULT).text());
    all.put("tcp-keepalive", Long.toString(server.keepAlive().plusMillis(999).toSeconds()));
    all.put("proto-max-bulk-len", Integer.toString(limits.maxValueBytes()));
    all.put("save", "");
    all.put("appendonly", "yes");
    all.put("appendfsync", "always");
    all.put("databases", Integer.toString(server.databases()));
    all.put("max-key-bytes", Integer.toString(limits.maxKeyBytes()));
    all.put("max-value-bytes", Integer.toString(limits.maxValueBytes()));
    return all;
  }

  /** Fails if a value differs from the file, since OK would promise that it outlasts a restart. */
  private void rewrite(Call call) {
    List<String> lost = settings.notInFile();
    if (!lost.isEmpty()) {
      throw CommandError.of(
          "Rewriting config file: Synod never writes it; edit it to keep "
              + String.join(", ", lost));
    }
    call.answer(Reply.OK);
  }

  // ---------------------------------------------------------------- changing

  private void set(Call call) {
    Map<String, Pair> pairs = pairs(call);
    if (access.mayRun(call.client(), realChange, call.arguments())) {
      set(call, pairs, change -> Reply.OK);
    } else if (pairs.values().stream().allMatch(Pair::isSo) && !changesPolicy(call)) {
      // Frameworks set the classes that they need. Only an operator may take events from others.
      EventClasses present = notifications.now().orElse(EventClasses.DEFAULT);
      setClasses(
          call,
          classes(call).filter(EventClasses::areOn).map(present::with),
          () -> call.answer(Reply.OK));
    } else {
      call.answer(access.refusal(call, realChange, call.arguments()).orElseThrow());
    }
  }

  private void configure(Call call) {
    set(call, pairs(call), this::fields);
  }

  private void set(Call call, Map<String, Pair> pairs, Function<Change, Reply> reply) {
    Optional<EvictionPolicy> policy = policy(call);
    Optional<EventClasses> classes = classes(call);
    Map<String, String> values = new LinkedHashMap<>();
    pairs.forEach((key, pair) -> values.put(key, pair.value()));
    try {
      settings
          .set(values)
          .thenAccept(
              change -> setClasses(call, classes, () -> finish(call, change, policy, reply)));
    } catch (RunningSettings.Refused e) {
      Pair pair = Objects.requireNonNull(pairs.get(e.key));
      throw failure(pair.name(), UserText.inLine(String.valueOf(e.getMessage())));
    }
  }

  private void finish(
      Call call, Change change, Optional<EvictionPolicy> policy, Function<Change, Reply> reply) {
    if (policy.isEmpty()) {
      answer(call, change, reply.apply(change));
      return;
    }
    Change whole = change.with(POLICY + " is " + policy.get().text() + ", for the whole store");
    call.profile().setNote(settings.describe(whole));
    caches.setPolicy(call, policy.get(), done -> reply.apply(whole));
  }

  /** The policy that a request names. */
  private static Optional<EvictionPolicy> policy(Call call) {
    Optional<EvictionPolicy> policy = Optional.empty();
    for (int i = 2; i < call.size(); i += 2) {
      if (call.is(i, POLICY)) {
        Optional<EvictionPolicy> named =
            EvictionPolicy.find(call.text(i + 1)).filter(EvictionPolicy.OF_REDIS::contains);
        if (named.isEmpty()) {
          List<String> all = EvictionPolicy.OF_REDIS.stream().map(EvictionPolicy::text).toList();
          throw failure(
              call.argument(i),
              "argument(s) must be one of the following: " + String.join(", ", all));
        }
        if (policy.isPresent() && !policy.equals(named)) {
          throw failure(call.argument(i), "duplicate parameter");
        }
        policy = named;
      }
    }
    return policy;
  }

  private boolean changesPolicy(Call call) {
    return policy(call).filter(policy -> policy != caches.caches().policy()).isPresent();
  }

  /** The classes of keyspace notifications that a request names. */
  private static Optional<EventClasses> classes(Call call) {
    Optional<EventClasses> classes = Optional.empty();
    for (int i = 2; i < call.size(); i += 2) {
      if (call.is(i, NOTIFICATIONS)) {
        classes = EventClasses.parse(call.text(i + 1));
        if (classes.isEmpty()) {
          throw failure(call.argument(i), "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
        }
      }
    }
    return classes;
  }

  private void setClasses(Call call, Optional<EventClasses> classes, Runnable then) {
    classes.ifPresentOrElse(wanted -> notifications.set(call, wanted, then), then);
  }

  /**
   * An argument that names a setting which can change.
   *
   * @param value as the file would have it
   * @param isSo whether {@code CONFIG GET} shows the same value
   */
  private record Pair(Bytes name, String value, boolean isSo) {}

  /** By the keys of the file. Any other setting is accepted only with its present value. */
  private Map<String, Pair> pairs(Call call) {
    if (call.size() % 2 != 0) {
      throw CommandError.syntax();
    }
    Map<String, String> present = all(call);
    Map<String, Pair> pairs = new LinkedHashMap<>();
    for (int i = 2; i < call.size(); i += 2) {
      String name = call.text(i).toLowerCase(Locale.ROOT);
      String value = call.text(i + 1);
      boolean isSo = name.equals(NOTIFICATIONS) || value.equals(present.get(name));
      Optional<RedisName> ofRedis = RedisName.find(name);
      String key = ofRedis.map(RedisName::key).orElse(name);
      if (settings.canChange(key)) {
        Pair pair =
            new Pair(call.argument(i), ofRedis.map(r -> r.inFile(value)).orElse(value), isSo);
        Pair earlier = pairs.put(key, pair);
        if (earlier != null && !earlier.value().equals(pair.value())) {
          throw failure(pair.name(), "duplicate parameter");
        }
      } else if (!isSo && !name.equals(POLICY)) {
        throw failure(call.argument(i), "can't set immutable config: " + adviceFor(name));
      }
    }
    return pairs;
  }

  private static String adviceFor(String immutable) {
    if (immutable.matches(".*-max-(listpack|ziplist|intset)-.*|stream-node-.*")) {
      return "the limits of packed collections are fixed";
    }
    return immutable.equals("requirepass")
        ? "use ACL SETUSER default resetpass >PASSWORD"
        : "see conf/synod.conf";
  }

  private static CommandError failure(Bytes name, String why) {
    return CommandError.formatted(
        "CONFIG SET failed (possibly related to argument '%s') - %s", Arguments.quoted(name), why);
  }

  private void reload(Call call) {
    settings.reload(
        call.connection().loop(),
        change -> answer(call, change, fields(change)),
        problems -> call.answer(Reply.error(notReloaded(problems))));
  }

  /** The problems of a file, on one line. */
  public static String notReloaded(BadSettings problems) {
    return "nothing has changed: " + UserText.inLine(problems.getMessage().replace("\n", " | "));
  }

  private void answer(Call call, Change change, Reply reply) {
    call.profile().setNote(settings.describe(change));
    call.answer(reply);
  }

  private Reply fields(Change change) {
    Map<String, String> fields = new LinkedHashMap<>();
    change.lines().forEach(line -> fields.put("line." + fields.size(), line));
    if (change.changesMemory()) {
      fields.put("maxmemory", Long.toString(settings.memoryOfCluster()));
    }
    return Reply.fields(fields);
  }
}
