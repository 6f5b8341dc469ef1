package synod.tools.certificates;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import synod.config.BadSettings;
import synod.config.HostAddress;
import synod.system.TextLines;

/**
 * Names that lead clients to any replica, such as that of a load balancer. The directory of the
 * certificates keeps them, so that a renewal does not lock these clients out.
 */
final class SharedNames {
  private static final String FILE = "names.txt";
  private static final Pattern HOST =
      Pattern.compile("(?i)([a-z0-9][a-z0-9-]*\\.)*[a-z][a-z0-9-]*");
  private static final String BYTE = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)(" + BYTE + "\\.){3}" + BYTE + "|[0-9a-f]*:[0-9a-f:]+");

  private SharedNames() {}

  /**
   * Returns the given names, or those of the last time if there are none.
   *
   * @param hosts those of the replicas, which recognise each other by them
   */
  static List<String> choose(Path directory, List<String> given, List<String> hosts)
      throws IOException, BadSettings {
    List<String> names =
        (given.isEmpty() ? kept(directory) : given).stream().map(HostAddress::canonical).toList();
    for (String name : names) {
      if (!HOST.matcher(name).matches() && address(name).isEmpty()) {
        throw new BadSettings(List.of("'" + name + "' is neither a host name nor an address"));
      }
      if (hosts.stream().anyMatch(host -> isSame(host, name))) {
        throw new BadSettings(
            List.of(name + " is the host of a replica: with it, the others could impersonate it"));
      }
    }
    return names;
  }

  private static boolean isSame(String host, String name) {
    return address(name).isPresent()
        ? address(name).equals(address(host))
        : host.equalsIgnoreCase(name);
  }

  /** Does not resolve names. */
  private static Optional<InetAddress> address(String text) {
    try {
      return ADDRESS.matcher(text).matches()
          ? Optional.of(InetAddress.getByName(text))
          : Optional.empty();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  private static List<String> kept(Path directory) throws IOException, BadSettings {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      return TextLines.of(file).stream()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (TextLines.NotText e) {
      throw new BadSettings(List.of(file + ": " + e.getMessage()));
    }
  }

  static void keep(Path directory, List<String> names) throws IOException {
    if (!names.isEmpty()) {
      Files.write(directory.resolve(FILE), names);
    }
  }
}
