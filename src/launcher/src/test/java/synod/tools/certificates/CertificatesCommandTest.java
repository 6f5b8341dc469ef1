package synod.tools.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("tools")
final class CertificatesCommandTest {
  @TempDir Path directory;

  private String warningsFor(String host) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("synod.conf"),
            "replicas = [{ id = 3, host = "
                + host
                + ", artery-port = 1, link-port = 2, client-port = 3 }]");
    PrintStream errors = System.err;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      assertEquals(0, CertificatesCommand.run(List.of(file.toString(), directory + "/made")));
    } finally {
      System.setErr(errors);
    }
    return said.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aRenewalSaysIfAReplicaGetsAnotherHost() throws Exception {
    assertEquals("", warningsFor("10.0.1.3"));
    assertEquals("", warningsFor("10.0.1.3"));

    String warning = warningsFor("10.0.0.3");

    assertTrue(warning.contains("replica 3 was for 10.0.1.3, and is now for 10.0.0.3"), warning);
  }

  @Test
  void aRenewalKeepsASecondAuthority() throws Exception {
    warningsFor("10.0.1.3");
    Authority.in(directory.resolve("next"));
    Path trusted = directory.resolve("made/ca.pem");
    String both =
        (Files.readString(directory.resolve("next/ca.pem")) + Files.readString(trusted))
            .replace("\n", "\r\n");
    Files.writeString(trusted, both);

    warningsFor("10.0.1.3");

    assertEquals(both, Files.readString(trusted));
  }
}
