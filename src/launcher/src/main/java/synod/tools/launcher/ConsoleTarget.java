package synod.tools.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.client.Access;
import synod.client.Endpoint;
import synod.config.Settings;
import synod.paxos.Epoch;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;

/**
 * The replicas that a console talks to.
 *
 * @param urls empty for the replicas of the configuration file
 * @param database the one that the console selects first
 */
record ConsoleTarget(List<Endpoint> urls, int database) {
  static final ConsoleTarget CONFIGURED = new ConsoleTarget(List.of(), 0);

  /** The options that name a target. The short ones are those of redis-cli. */
  static final List<String> OPTIONS = List.of("--url", "-u", "-h", "-p", "-n");

  /** The environment variable that stands for {@code --url}. */
  static final String VARIABLE = "SYNOD_URL";

  private static final int REDIS_PORT = 6379;
  private static final int MAX_PORT = 65_535;

  /**
   * Reads the target from a command line.
   *
   * @param otherwise the value of {@link #VARIABLE}
   */
  static ConsoleTarget of(Options options, String otherwise) throws WrongUse {
    List<String> given = new ArrayList<>(options.all("--url"));
    given.addAll(options.all("-u"));
    if (options.flag("-h") || options.flag("-p")) {
      given.add(hostAndPort(options));
    }
    if (given.size() > 1) {
      throw new WrongUse("name the replicas once: by one URL, or by -h and -p");
    }
    List<Endpoint> urls = List.of();
    try {
      if (!given.isEmpty() || !otherwise.isBlank()) {
        urls = Endpoint.parseList(given.isEmpty() ? otherwise : given.get(0));
        Endpoint.requireAlike(urls);
      }
    } catch (IllegalArgumentException e) {
      throw new WrongUse((given.isEmpty() ? VARIABLE + ": " : "") + e.getMessage());
    }
    int ofUrls = urls.isEmpty() ? 0 : Endpoint.database(urls);
    return new ConsoleTarget(urls, (int) options.number("-n", Integer.MAX_VALUE).orElse(ofUrls));
  }

  private static String hostAndPort(Options options) throws WrongUse {
    String host = options.text("-h").orElse("127.0.0.1");
    // An address of IPv6 has at least two colons.
    if (host.matches("[^:]*:[^:]*|.*[/@,\\s].*|")) {
      throw new WrongUse("-h takes only a host: the port follows -p, and a URL follows -u");
    }
    return host + ":" + options.number("-p", MAX_PORT).orElse(REDIS_PORT);
  }

  /** Whether the processes of this machine are the replicas. */
  boolean isConfigured() {
    return urls.isEmpty();
  }

  /** The directory with certificates, if clients use TLS. */
  static Optional<Path> certificates(Settings settings) {
    return settings
        .security()
        .certificates()
        .filter(directory -> settings.security().clients() != Settings.ClientTls.OFF);
  }

  ClusterClient client(Installation installation) throws Refused {
    if (!isConfigured()) {
      return new ClusterClient(Address.of(urls, Access.of(installation.environment())))
          .inDatabase(database);
    }
    Settings settings = installation.settings();
    if (installation.variable("SYNOD_TLS").isEmpty()) {
      certificates(settings)
          .ifPresent(dir -> installation.environment().put("SYNOD_TLS", dir.toString()));
    }
    return client(settings, Access.of(installation.environment())).inDatabase(database);
  }

  private static ClusterClient client(Settings settings, Access access) {
    List<Address> replicas = new ArrayList<>();
    List<Address> detours = new ArrayList<>();
    for (Settings.Member one : settings.replicas()) {
      int id = one.id().number();
      replicas.add(new Address(id, one.host(), one.clientPort(), access));
      detours.add(
          new Address(id, one.listen().localClientHost(), one.listen().clientPort(), access));
      detours.add(new Address(id, one.announced().host(), one.announced().clientPort(), access));
    }
    return new ClusterClient(replicas, detours);
  }

  /** The arguments of {@code member add} for a replica. */
  static String asMember(Settings.Member one) {
    boolean isUsual = one.announced().equals(Epoch.Announced.at(one.address()));
    return one.id() + " " + one.address() + (isUsual ? "" : " announce " + one.announced());
  }
}
