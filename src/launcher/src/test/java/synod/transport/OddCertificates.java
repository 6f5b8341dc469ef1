package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import synod.tools.certificates.Authority;

/** Issues certificates for 127.0.0.1 that an {@link Authority} in this directory would not make. */
public record OddCertificates(Path made) {
  private static final String PASSWORD = "synod-authority";

  /** The options are those of keytool. */
  public void issue(String name, String... options) throws Exception {
    Path store = made.resolve("authority.p12");
    ProcessBuilder keytool =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    keytool.command().addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC"));
    keytool.command().addAll(List.of("-alias", name, "-dname", "CN=synod " + name));
    keytool.command().addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    keytool.command().addAll(List.of("-ext", "san=ip:127.0.0.1"));
    keytool.command().addAll(List.of(options));
    assertEquals(0, keytool.start().waitFor());
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    write(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded());
    write(name + ".key", "PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded());
  }

  private void write(String file, String type, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        made.resolve(file),
        "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
  }
}
