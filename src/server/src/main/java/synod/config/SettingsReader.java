package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.UserText;
import synod.config.Settings.ClientTls;
import synod.config.Settings.Discovery;
import synod.config.Settings.Gateway;
import synod.config.Settings.Links;
import synod.config.Settings.Liveness;
import synod.config.Settings.Log;
import synod.config.Settings.Member;
import synod.config.Settings.Proposing;
import synod.config.Settings.Ring;
import synod.config.Settings.Secret;
import synod.config.Settings.Security;
import synod.config.Settings.Server;
import synod.config.Settings.Sessions;
import synod.config.Settings.Store;
import synod.config.Settings.Supervision;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.ProposerSettings;

/** Reads {@link Settings} from one file. It reads on after a problem, to report all at once. */
final class SettingsReader {
  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,62}";

  private final Path file;
  private final Config config;
  private final Map<String, String> environment;
  private final BadSettings.Problems problems;
  private final FreeText freeText;
  private final ConfigKeys keys;

  /** The program that the settings are for. */
  enum Use {
    REPLICA,
    TOOL
  }

  SettingsReader(ConfigSource source, Config config, Map<String, String> environment) {
    this.file = source.file();
    this.config = config;
    this.environment = environment;
    this.problems = new BadSettings.Problems(file);
    this.freeText = new FreeText(source, problems);
    this.keys = new ConfigKeys("", config, freeText);
  }

  Settings settings(Use use) throws BadSettings {
    String cluster = keys.text("cluster", "synod", NAME, "letters, digits, - and _");
    List<Member> replicas = replicas();
    int configured = config.hasPath("replicas") ? size(config.getValue("replicas")) : 1;
    Settings settings =
        new Settings(
            cluster,
            replicas,
            quorums(configured),
            liveness(),
            ring(),
            countsDowntime(),
            proposing(),
            gateway(),
            sessions(),
            links(),
            server(),
            discovery(),
            commands(),
            supervision(),
            log(),
            store(),
            backup(),
            security(),
            LiveSettings.read(keys),
            keys.effective(),
            warnings());
    keys.refuseUnknown(List.of("replicas"));
    new SettingsValidator(settings, problems, config).validate(use);
    problems.throwIfAny();
    return settings;
  }

  private List<String> warnings() {
    Set<String> known = new TreeSet<>(keys.effective().keySet());
    known.add("replicas");
    new NullKeys(known, freeText).warnWithin("", config.root());
    return problems.warnings();
  }

  private List<Member> replicas() {
    List<Member> members = new ArrayList<>();
    AddressReader addresses = new AddressReader(keys, config);
    if (!config.hasPath("replicas")) {
      problems.add(
          config.origin().withLineNumber(-1),
          "replicas",
          "is missing",
          "a list of at least one replica");
      return List.of();
    }
    ConfigValue value = config.getValue("replicas");
    if (!(value instanceof ConfigList list) || list.isEmpty()) {
      problems.add(value, "replicas", ConfigKeys.shown(value), "a list of at least one replica");
      return List.of();
    }
    for (ConfigValue element : list) {
      replica(members.size(), element, addresses).ifPresent(members::add);
    }
    return List.copyOf(members);
  }

  private Optional<Member> replica(int at, ConfigValue element, AddressReader addresses) {
    String path = "replicas[" + at + "]";
    if (!(element instanceof ConfigObject object)) {
      problems.add(
          element,
          path,
          ConfigKeys.shown(element),
          "{ id, host, artery-port, link-port, client-port }");
      return Optional.empty();
    }
    ConfigKeys one = new ConfigKeys(path + ".", object.toConfig(), freeText);
    ReplicaId id = new ReplicaId(one.needed("id", 1, 1000));
    Epoch.Address address =
        new Epoch.Address(
            host(one, object),
            one.needed("artery-port", 1, 65535),
            one.needed("link-port", 1, 65535),
            one.needed("client-port", 1, 65535));
    Member member =
        new Member(
            id,
            address,
            one.count("priority", 0, 0, 1000),
            addresses.listen(one, object.toConfig(), address),
            AddressReader.announced(one, object.toConfig(), address));
    one.refuseUnknown(List.of());
    keys.include(one);
    return Optional.of(member);
  }

  /** Empty if it is invalid. */
  private String host(ConfigKeys one, ConfigObject replica) {
    String host =
        HostAddress.canonical(one.neededText("host", "\\S+", "a host name or an address"));
    Optional<String> allowed = host.isEmpty() ? Optional.empty() : HostAddress.problem(host);
    allowed.ifPresent(
        valid -> one.refuse("host", Objects.requireNonNull(replica.get("host")), valid));
    one.show("host", host);
    return host;
  }

  private static int size(ConfigValue replicas) {
    return replicas instanceof ConfigList list ? Math.max(1, list.size()) : 1;
  }

  private Quorums quorums(int replicas) {
    int majority = Quorums.majority(replicas).phase1();
    return new Quorums(
        keys.count("quorums.phase1", majority, 1, replicas),
        keys.count("quorums.phase2", majority, 1, replicas));
  }

  private Liveness liveness() {
    return new Liveness(
        keys.duration("liveness.tick", "50 ms", "1 ms", "1 s"),
        keys.duration("liveness.heartbeat", "5 s", "5 ms", "60 s"),
        keys.duration("liveness.keep-alive", "250 ms", "5 ms", "60 s"),
        keys.duration("liveness.suspect", "1000 ms", "20 ms", "600 s"),
        keys.duration("liveness.leader-timeout", "2000 ms", "20 ms", "600 s"));
  }

  private Ring ring() {
    return new Ring(
        keys.duration("ring.hop-timeout", "100 ms", "5 ms", "60 s"),
        keys.duration("ring.ping-interval", "500 ms", "5 ms", "60 s"),
        keys.duration("ring.takeover-time", "500 ms", "5 ms", "600 s"),
        keys.flag("ring.replace-slow-leader", true));
  }

  private boolean countsDowntime() {
    String word =
        keys.text(
            "clocks.count-downtime", "auto", "(?i)auto|always|never", "auto, always or never");
    return !word.equalsIgnoreCase("never");
  }

  private Proposing proposing() {
    return new Proposing(
        keys.count("proposer.window", 8, 1, ProposerSettings.MAX_OPEN),
        keys.size("proposer.max-batch", "64 KiB", "1 KiB", "16 MiB"),
        keys.size("proposer.max-waiting", "32 MiB", "64 KiB", "1 GiB"),
        keys.duration("proposer.retransmit", "300 ms", "5 ms", "60 s"),
        keys.duration("proposer.patience", "75 ms", "0 ms", "60 s"));
  }

  private Gateway gateway() {
    return new Gateway(
        keys.duration("gateway.retry", "500 ms", "10 ms", "60 s"),
        keys.duration("gateway.command-timeout", "10 s", "100 ms", "600 s"),
        keys.size("gateway.max-pending", "32 MiB", "64 KiB", "1 GiB"));
  }

  private Sessions sessions() {
    return new Sessions(
        keys.duration("sessions.time", "1 h", "1 s", "3650 d"),
        keys.count("sessions.most", 100_000, 1, 1_000_000));
  }

  private Links links() {
    return new Links(
        keys.size("links.max-queue", "24 MiB", "1 MiB", "1 GiB"),
        keys.size("links.max-mailbox", "16 MiB", "1 MiB", "1 GiB"),
        keys.size("links.max-message", "64 MiB", "1 MiB", "512 MiB"));
  }

  private Server server() {
    return new Server(
        keys.size("clients.max-key", "4 KiB", "1 B", "64 KiB"),
        keys.size("clients.max-value", "16 MiB", "1 B", "512 MiB"),
        keys.count("clients.max-arguments", 1 << 20, 16, 1 << 24),
        keys.size("clients.max-in-flight", "4 MiB", "64 KiB", "64 MiB"),
        keys.size("clients.max-memory", "48 MiB", "64 KiB", "4 GiB"),
        keys.count("clients.databases", 16, 1, 1_000_000),
        keys.duration("clients.tcp-keepalive", "60 s", "0 s", "2 h"),
        keys.text("queues.orphans", "return", "(?i)return|drop", "return or drop")
            .equalsIgnoreCase("drop"),
        password(),
        keys.secret("clients.rescue"),
        keys.directory("metrics.directory").map(this::relativeToFile));
  }

  /** The environment wins, so that the file needs no password. */
  private Optional<Secret> password() {
    Optional<Secret> ofFile = keys.secret("clients.requirepass");
    Optional<Secret> ofEnvironment = environment(Settings.PASSWORD).map(Secret::new);
    ofEnvironment.ifPresent(
        secret -> keys.show("clients.requirepass", secret + " (" + Settings.PASSWORD + ")"));
    if (ofEnvironment.isEmpty() && ofFile.isEmpty()) {
      checkThatNoPasswordIsMeant();
    }
    return ofEnvironment.or(() -> ofFile);
  }

  /** A template writes null or nothing where the password was missing. */
  private void checkThatNoPasswordIsMeant() {
    String key = "clients.requirepass";
    String allowed = "a text in quotes; for a store without a password, leave the key out";
    keys.nullAt(key).ifPresent(value -> problems.add(value, key, "= null is no password", allowed));
    if (environment.containsKey(Settings.PASSWORD)) {
      problems.warn(Settings.PASSWORD + " is empty: it sets no password");
    }
  }

  private Discovery discovery() {
    return new Discovery(
        keys.count("discovery.sentinel-port-offset", 0, 0, 65_534),
        keys.text("discovery.follower-role", "master", "master|replica", "master or replica")
            .equals("replica"),
        keys.flag("discovery.cluster", true),
        keys.flag("discovery.hide-non-voting", false));
  }

  private Settings.Commands commands() {
    return new Settings.Commands(
        keys.size("commands.max-code", "32 MiB", "1 MiB", "1 GiB"),
        keys.size("commands.max-answer", "16 KiB", "16 KiB", "16 MiB"),
        keys.size("commands.max-history", "16 MiB", "1 MiB", "4 GiB"));
  }

  private Supervision supervision() {
    return new Supervision(
        keys.count("supervision.restarts", 10, 0, 1000),
        keys.duration("supervision.within", "60 s", "1 s", "3600 s"));
  }

  private Log log() {
    return new Log(
        keys.count("log.max-slots", 200_000, 1, 1_000_000_000),
        keys.size("log.max-bytes", "64 MiB", "64 KiB", "1 TiB"));
  }

  private Store store() {
    boolean sync = keys.flag("store.sync", true);
    Optional<Path> own = directory(Settings.DATA);
    Path run = directory(Settings.RUN).orElse(Path.of("run"));
    Path data = keys.directory("store.data").map(this::relativeToFile).orElse(run.resolve("data"));
    keys.show(
        "store.data", own.map(path -> path + " (" + Settings.DATA + ")").orElse(data + "/ID"));
    return new Store(
        sync,
        data,
        own,
        flag(Settings.JOIN, false),
        flag(Settings.BOOTSTRAP, true),
        directory(Settings.RUN));
  }

  private Settings.Backup backup() {
    return new Settings.Backup(
        keys.directory("backup.directory").map(this::relativeToFile),
        keys.duration("backup.snapshot-interval", "6 h", "1 s", "365 d"),
        keys.duration("backup.keep", "7 d", "1 s", "3650 d"),
        keys.sizeOrNone("backup.max-bytes", "1 MiB"));
  }

  private Security security() {
    String clients = keys.text("tls.clients", "on", "(?i)on|off|mutual", "on, off or mutual");
    return new Security(
        keys.flag("insecure", false),
        keys.directory("tls.certificates").map(this::relativeToFile),
        ClientTls.valueOf(clients.toUpperCase(Locale.ROOT)));
  }

  /** A relative path starts at the configuration file, not at the working directory. */
  private Path relativeToFile(Path path) {
    return file.toAbsolutePath().resolveSibling(path).normalize();
  }

  private boolean flag(String name, boolean byDefault) {
    Optional<String> given = environment(name);
    Optional<Boolean> flag = given.map(ConfigValueFactory::fromAnyRef).flatMap(Quantities::flag);
    if (given.isPresent() && flag.isEmpty()) {
      problems.warn(name + " is neither true nor false: it counts as " + byDefault);
    }
    return flag.orElse(byDefault);
  }

  private Optional<Path> directory(String name) {
    return environment(name).filter(text -> !text.isBlank()).map(Path::of);
  }

  private Optional<String> environment(String name) {
    Optional<String> value =
        Optional.ofNullable(environment.get(name))
            .map(UserText::withoutLineEnd)
            .filter(text -> !text.isEmpty());
    if (value.filter(FreeText::isNotDecoded).isPresent()) {
      problems.add(
          name + " holds a letter that this locale does not have: set LC_ALL=C.UTF-8 as well");
    }
    return value;
  }
}
