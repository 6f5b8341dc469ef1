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
  private static final String HOST = "san=ip:127.0.0.1";

  /** The options are those of keytool. */
  public void issue(String name, String... options) throws Exception {
    List<String> command =
        List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=synod " + name, "-ext", HOST);
    KeyStore keys = keytool(name, command, options);
    write(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded());
    write(name + ".key", "PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded());
  }

  /** Signs an authority again, with its name and its key. Returns the file of that certificate. */
  public Path renew(String name, String... options) throws Exception {
    String file = name + "-renewed.pem";
    KeyStore keys = keytool(name, List.of("-selfcert"), options);
    write(file, "CERTIFICATE", keys.getCertificate(name).getEncoded());
    return made.resolve(file);
  }

  private KeyStore keytool(String name, List<String> command, String... options) throws Exception {
    Path store = made.resolve("authority.p12");
    ProcessBuilder keytool =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    keytool.command().addAll(command);
    keytool.command().addAll(List.of("-J-XX:TieredStopAtLevel=1", "-alias", name));
    keytool.command().addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    keytool.command().addAll(List.of(options));
    assertEquals(0, keytool.start().waitFor());
    return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
  }

  private void write(String file, String type, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        made.resolve(file),
        "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
  }
}
