package synod.tools.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
