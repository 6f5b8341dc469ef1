package synod.tools.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/** Certificates for replicas at 127.0.0.1, as {@code run-cluster.sh certificates} makes them. */
public final class Certificates {
  private Certificates() {}

  /**
   * Makes an authority if the directory has none, a certificate for each replica, and a client's.
   */
  public static Path in(Path directory, int replicas) {
    try {
      Authority authority = Authority.in(directory);
      for (int id = 1; id <= replicas; id++) {
        authority.issue("replica-" + id, List.of("127.0.0.1"));
      }
      authority.issue("client", List.of());
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
