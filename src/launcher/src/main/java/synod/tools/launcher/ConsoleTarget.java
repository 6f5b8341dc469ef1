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
import synod.tools.console.shell.HelpTable;

/** The replicas that a console talks to: those at a URL, or those of the configuration file. */
final class ConsoleTarget {
  /** The environment variable that stands for {@link #OPTION}. */
  static final String VARIABLE = "SYNOD_URL";

  private static final String OPTION = "--url";

  private ConsoleTarget() {}

  /** Whether the console runs this command, so that it needs no replica on this machine. */
  static boolean takesUrl(String command) {
    return HelpTable.synopsis(command).contains(OPTION);
  }

  /**
   * Takes the URL off a command line.
   *
   * @param line with the command; the rest stays
   * @param otherwise the value of {@link #VARIABLE}
   * @return empty if the configuration file counts
   */
  static Optional<String> takeUrl(List<String> line, String otherwise) throws Refused {
    Optional<String> given = takeOption(line);
    String command = line.isEmpty() ? "" : line.get(0);
    boolean takesBareUrl = HelpTable.synopsis(command).contains("[" + OPTION + "]");
    if (given.isEmpty() && takesBareUrl) {
      given = line.stream().filter(one -> one.contains(":")).findFirst();
      given.ifPresent(line::remove);
    }
    if (given.isPresent() && line.isEmpty()) {
      line.add("console");
    } else if (!takesUrl(command)) {
      if (given.isPresent() || line.stream().anyMatch(Endpoint::isUrl)) {
        throw new Refused(
            Refused.WRONG_USE,
            "only the commands of a console take a URL: console, exec, status, import and the like");
      }
      return Optional.empty();
    }
    Optional<String> url = given.or(() -> Optional.of(otherwise).filter(text -> !text.isBlank()));
    try {
      url.ifPresent(text -> Endpoint.requireAlike(Endpoint.parseList(text)));
    } catch (IllegalArgumentException e) {
      throw new Refused(
          Refused.WRONG_USE, (given.isEmpty() ? VARIABLE + ": " : "") + e.getMessage());
    }
    return url;
  }

  private static Optional<String> takeOption(List<String> line) throws Refused {
    for (int i = 0; i < line.size(); i++) {
      if (line.get(i).startsWith(OPTION + "=")) {
        return Optional.of(line.remove(i).substring(OPTION.length() + 1));
      }
      if (line.get(i).equals(OPTION)) {
        line.remove(i);
        if (i == line.size()) {
          throw new Refused(Refused.WRONG_USE, OPTION + " needs HOST:PORT or a redis:// URL");
        }
        return Optional.of(line.remove(i));
      }
    }
    return Optional.empty();
  }

  /** The directory with certificates, if clients use TLS. */
  static Optional<Path> certificates(Settings settings) {
    return settings
        .security()
        .certificates()
        .filter(directory -> settings.security().clients() != Settings.ClientTls.OFF);
  }

  static ClusterClient client(Optional<String> url, Installation installation) throws Refused {
    if (url.isPresent()) {
      List<Endpoint> urls = Endpoint.parseList(url.get());
      return new ClusterClient(Address.of(urls, Access.of(installation.environment())))
          .inDatabase(Endpoint.database(urls));
    }
    Settings settings = installation.settings();
    if (installation.variable("SYNOD_TLS").isEmpty()) {
      certificates(settings)
          .ifPresent(dir -> installation.environment().put("SYNOD_TLS", dir.toString()));
    }
    return client(settings, Access.of(installation.environment()));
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
