package synod.tools.certificates;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.system.FilePermissions;
import synod.system.PrivateFiles;
import synod.system.TextLines;

/**
 * A certificate authority of its own for one cluster. Its key stays in {@code authority.p12}, which
 * only its owner can read; the password of that file is no secret.
 */
public final class Authority {
  private static final String PASSWORD = "synod-authority";
  private static final String OWN = "authority";
  private static final int AUTHORITY_DAYS = 3650;
  private static final int DAYS = 825;

  private final Path directory;
  private final Path store;

  private Authority(Path directory, String store) {
    this.directory = directory;
    this.store = directory.resolve(store);
  }

  /** Makes an authority, unless the directory has one. */
  public static Authority in(Path directory) throws IOException, GeneralSecurityException {
    PrivateFiles.createDirectories(directory);
    Authority authority = new Authority(directory, "authority.p12");
    if (!Files.exists(authority.store)) {
      if (Files.exists(directory.resolve("ca.pem"))) {
        throw new IOException(
            directory
                + " has the ca.pem of an authority, but not its authority.p12. Replicas would refuse"
                + " the certificates of a new one: put that file back, or name an empty directory");
      }
      Authority draft = new Authority(directory, "authority.p12.new");
      draft.createStore();
      Files.move(draft.store, authority.store, StandardCopyOption.ATOMIC_MOVE);
    }
    authority.addToTrusted();
    return authority;
  }

  /** keytool would create the file by the umask, but keeps the mode of an existing one. */
  private void createStore() throws IOException, GeneralSecurityException {
    KeyStore empty = KeyStore.getInstance("PKCS12");
    empty.load(null, null);
    Files.deleteIfExists(store);
    try (OutputStream out = Channels.newOutputStream(PrivateFiles.create(store))) {
      empty.store(out, PASSWORD.toCharArray());
    }
    keytool(
        OWN,
        AUTHORITY_DAYS,
        List.of("-ext", "bc:critical=ca:true,pathlen:0", "-ext", "ku:critical=keyCertSign"));
  }

  /** During a change of the authority, {@code ca.pem} has a second one. That must stay. */
  private void addToTrusted() throws IOException, GeneralSecurityException {
    Path file = directory.resolve("ca.pem");
    String others = Files.exists(file) ? text(file) : "";
    byte[] own = keys().getCertificate(OWN).getEncoded();
    if (!others.replaceAll("\\s", "").contains(Base64.getEncoder().encodeToString(own))) {
      write("ca.pem", pem("CERTIFICATE", own) + others);
    }
  }

  /** Writes {@code NAME.pem} and {@code NAME.key}, for these hosts. */
  public void issue(String name, List<String> hosts) throws IOException, GeneralSecurityException {
    List<String> options = new ArrayList<>(List.of("-signer", OWN));
    options.addAll(List.of("-ext", "eku=clientAuth" + (hosts.isEmpty() ? "" : ",serverAuth")));
    if (!hosts.isEmpty()) {
      // Of several such options, keytool takes only the last.
      List<String> names = hosts.stream().map(Authority::alternativeName).toList();
      options.addAll(List.of("-ext", "san=" + String.join(",", names)));
    }
    if (keys().containsAlias(name)) {
      run(List.of("-delete", "-alias", name));
    }
    keytool(name, DAYS, options);
    KeyStore keys = keys();
    write(
        name + ".key", pem("PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded()));
    write(name + ".pem", pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
  }

  /** The first host in the certificate that was last issued with this name. */
  Optional<String> hostOf(String name) throws IOException, GeneralSecurityException {
    return keys().getCertificate(name) instanceof X509Certificate issued
        ? Stream.ofNullable(issued.getSubjectAlternativeNames())
            .flatMap(Collection::stream)
            .map(typeAndName -> String.valueOf(typeAndName.get(1)))
            .findFirst()
        : Optional.empty();
  }

  private static String alternativeName(String host) {
    boolean isAddress = host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    return (isAddress ? "ip:" : "dns:") + host;
  }

  private KeyStore keys() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  /** Makes a key and its certificate. */
  private void keytool(String name, int days, List<String> options) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-genkeypair", "-alias", name, "-dname", "CN=synod " + name));
    arguments.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    arguments.addAll(List.of("-validity", String.valueOf(days)));
    arguments.addAll(options);
    run(arguments);
  }

  private void run(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    // It lives for a second: half of that goes into compiling well what runs once.
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    command.addAll(arguments);
    command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      // Its few lines fit into the pipe. A read, unlike this wait, could not be interrupted.
      if (process.waitFor() != 0) {
        byte[] output = process.getInputStream().readAllBytes();
        throw new IOException(
            "keytool failed: " + new String(output, StandardCharsets.UTF_8).strip());
      }
    } catch (InterruptedException e) {
      process.destroyForcibly().onExit().join();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static String pem(String type, byte[] content) {
    return String.format(
        Locale.ROOT,
        "-----BEGIN %s-----%n%s%n-----END %s-----%n",
        type,
        Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content),
        type);
  }

  /** A replica that reads meanwhile finds the old file or the new one, never a part. */
  private void write(String name, String pem) throws IOException {
    Path fresh = directory.resolve(name + ".new");
    Files.deleteIfExists(fresh);
    FilePermissions.createFile(fresh, name.endsWith(".key") ? "rw-------" : "rw-r--r--").close();
    Files.writeString(fresh, pem);
    Files.move(fresh, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String text(Path file) throws IOException {
    try {
      return TextLines.of(file).stream().map(line -> line + "\n").collect(Collectors.joining());
    } catch (TextLines.NotText e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }
}
