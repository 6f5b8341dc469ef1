package synod.tools.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
  /** The manual says to keep the authority on no machine of a replica. */
  @Test
  void certificatesWhoseAuthorityIsElsewhereAreNotReplaced(@TempDir Path directory)
      throws IOException {
    Path trusted = Files.writeString(directory.resolve("ca.pem"), "in use");

    String said = assertThrows(IOException.class, () -> Authority.in(directory)).getMessage();

    assertTrue(String.valueOf(said).contains("authority.p12"), said);
    assertEquals("in use", Files.readString(trusted));
  }

  /** A training that is stopped must not wait for keytool, nor leave it behind. */
  @Test
  void anInterruptEndsKeytool(@TempDir Path directory)
      throws IOException, GeneralSecurityException {
    Authority authority = Authority.in(directory);

    Thread.currentThread().interrupt();
    try {
      assertThrows(IOException.class, () -> authority.issue("one", List.of("localhost")));
    } finally {
      assertTrue(Thread.interrupted());
    }

    assertEquals(Optional.empty(), authority.hostOf("one"));
    assertTrue(
        ProcessHandle.current()
            .children()
            .noneMatch(child -> child.info().command().orElse("").contains("keytool")));
  }
}
