package synod.tools.certificates;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import synod.base.UserText;
import synod.config.BadSettings;
import synod.config.HostAddress;
import synod.config.Settings;

/**
 * Makes an authority, a certificate for each replica, and one for clients. In a directory that has
 * an authority already, it makes new certificates of the same authority, which running replicas
 * take over.
 *
 * <p>Exit codes: 0, 1 if a file cannot be written, 2 for a wrong command line or configuration.
 */
public final class CertificatesCommand {
  private static final int CANNOT_WRITE = 1;
  private static final int BAD_ARGUMENTS = 2;

  private CertificatesCommand() {}

  /** Arguments: the configuration file, the directory, and any {@link SharedNames}. */
  public static int run(List<String> arguments) {
    try {
      Path directory = Path.of(arguments.get(1)).toAbsolutePath().normalize();
      List<Settings.Member> replicas = Settings.loadReplicas(Path.of(arguments.get(0)));
      List<String> shared =
          SharedNames.choose(
              directory,
              arguments.subList(2, arguments.size()),
              replicas.stream().map(Settings.Member::host).toList());
      make(directory, replicas, shared);
      if (!shared.isEmpty()) {
        System.out.println("all replicas also have the names " + String.join(" ", shared));
      }
      System.out.println(nextSteps(directory));
      return 0;
    } catch (BadSettings e) {
      System.err.println(e.getMessage());
      return BAD_ARGUMENTS;
    } catch (FileAlreadyExistsException e) {
      System.err.println("no certificates: " + e.getFile() + " is not a directory");
      return CANNOT_WRITE;
    } catch (IOException | GeneralSecurityException e) {
      System.err.println("no certificates: " + e.getMessage());
      return CANNOT_WRITE;
    }
  }

  private static void make(Path directory, List<Settings.Member> replicas, List<String> shared)
      throws IOException, GeneralSecurityException {
    Authority authority = Authority.in(directory);
    for (Settings.Member replica : replicas) {
      Set<String> names = new LinkedHashSet<>(List.of(replica.host()));
      names.addAll(namesForClients(replica, replicas));
      names.addAll(shared);
      String name = "replica-" + replica.id();
      Optional<String> before = authority.hostOf(name);
      authority.issue(name, List.copyOf(names));
      if (before.isPresent() && !before.equals(authority.hostOf(name))) {
        warnOfOtherHost(replica, before.get());
      }
    }
    authority.issue("client", List.of());
    SharedNames.keep(directory, shared);
  }

  /** 'member move' changes no file, so the configuration may have the host before the move. */
  private static void warnOfOtherHost(Settings.Member replica, String before) {
    System.err.printf(
        Locale.ROOT,
        "warning: the certificate of replica %s was for %s, and is now for %s, as the configuration"
            + " says. If 'members' shows another host, correct the file and repeat this%n",
        replica.id(),
        before,
        replica.host());
  }

  /**
   * The announced host, and where a console on the replica's machine or a forwarded port connects.
   * The host of another replica is left out: with it, this one could speak for that one.
   */
  static List<String> namesForClients(Settings.Member replica, List<Settings.Member> all) {
    String local = replica.listen().localClientHost();
    Set<String> names = new LinkedHashSet<>(List.of(replica.announced().host(), local));
    if (HostAddress.isLoopback(local) && !local.equals(replica.host())) {
      names.add("localhost");
    }
    for (Settings.Member other : all) {
      boolean isRemoved = !other.host().equals(replica.host()) && names.remove(other.host());
      if (isRemoved && other.host().equals(replica.announced().host())) {
        System.err.printf(
            Locale.ROOT,
            "warning: the certificate of replica %s lacks its announced host %s, since that is the"
                + " host of replica %s: announce another name%n",
            replica.id(),
            other.host(),
            other.id());
      }
    }
    return List.copyOf(names);
  }

  private static String nextSteps(Path directory) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "certificates for each replica and for clients are in "
            + UserText.show(directory.toString()));
    lines.add("1. Copy ca.pem, replica-N.pem and replica-N.key to the machine of replica N, and");
    lines.add("   client.pem and client.key to machines with consoles if tls.clients = mutual.");
    lines.add(
        "2. Name their directory in the configuration of all, such as: tls.certificates = "
            + Settings.quote(directory.toString()));
    lines.add("3. Keep authority.p12 on none of them: with it, anybody can make a replica.");
    return String.join("\n", lines);
  }
}
