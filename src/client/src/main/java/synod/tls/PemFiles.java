package synod.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The files of one end of a TLS connection.
 *
 * @param authorities the certificates of the authorities that this end trusts, one or more
 * @param identity empty if this end shows no certificate
 */
public record PemFiles(Path authorities, Optional<Identity> identity) {
  private static final char[] NO_PASSWORD = {};
  private static final byte[] PROBE = {1};

  /** See {@link X509Certificate#getBasicConstraints()}. */
  private static final int NO_AUTHORITY = -1;

  /**
   * What this end shows of itself.
   *
   * @param certificate and those between it and the authority, if there are any
   * @param key its private key without a password; may be in the same file
   */
  public record Identity(Path certificate, Path key) {}

  /**
   * The files of a replica in the directory of its cluster. Without {@code replica-N.key} the key
   * is in {@code replica-N.pem}.
   */
  public static PemFiles ofReplica(Path directory, int id) {
    return new PemFiles(
        directory.resolve("ca.pem"), Optional.of(named(directory, "replica-" + id)));
  }

  /** The files of a client. It shows a certificate if the directory has one for clients. */
  public static PemFiles ofClient(Path directory) {
    return new PemFiles(
        directory.resolve("ca.pem"),
        Optional.of(named(directory, "client")).filter(id -> Files.exists(id.certificate())));
  }

  private static Identity named(Path directory, String name) {
    Path certificate = directory.resolve(name + ".pem");
    Path key = directory.resolve(name + ".key");
    boolean isOneFile = Files.notExists(key) && Files.exists(certificate) && hasKey(certificate);
    return new Identity(certificate, isOneFile ? certificate : key);
  }

  /** All files, which are to be read again when one has changed. */
  public List<Path> all() {
    return Stream.concat(
            Stream.of(authorities),
            identity.stream().flatMap(own -> Stream.of(own.certificate(), own.key())))
        .toList();
  }

  /**
   * Reads the files.
   *
   * @throws CertificateFileException if a file is missing, damaged or expired, or if key and
   *     certificate do not belong together
   */
  public SSLContext load() {
    try {
      KeyStore trusted = emptyStore();
      for (X509Certificate authority : validAuthorities()) {
        trusted.setCertificateEntry("ca-" + trusted.size(), authority);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      KeyStore own = emptyStore();
      if (identity.isPresent()) {
        addIdentity(own, identity.get());
      }
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new CertificateFileException(authorities, "cannot be used: " + e.getMessage());
    }
  }

  /** Warnings for the operator about authorities that are not trusted, since they have expired. */
  public List<String> warnings() {
    return certificates(authorities).stream()
        .flatMap(authority -> invalidity(authority).stream())
        .map(why -> authorities + ": " + why + ": it is not trusted")
        .toList();
  }

  /**
   * When the first certificate expires on which a connection depends: that of this end, one between
   * it and the authority, or the authority that has signed it. Without an identity only the
   * authorities count.
   */
  public Instant expires() {
    Instant now = Instant.now();
    List<X509Certificate> trusted =
        certificates(authorities).stream()
            .filter(one -> !one.getNotBefore().toInstant().isAfter(now))
            .toList();
    if (identity.isEmpty()) {
      return latest(trusted.stream().map(PemFiles::end));
    }
    List<X509Certificate> own = chain(certificates(identity.get().certificate()));
    Instant above = endAbove(own.getLast(), trusted);
    return own.stream().map(PemFiles::end).reduce(above, PemFiles::earlier);
  }

  /**
   * When the last path from a certificate to its root expires. There are several if an authority
   * was renewed with its key.
   */
  private static Instant endAbove(X509Certificate certificate, List<X509Certificate> trusted) {
    List<X509Certificate> others = new ArrayList<>(trusted);
    others.removeIf(one -> one.getPublicKey().equals(certificate.getPublicKey()));
    return latest(
        others.stream()
            .filter(one -> isIssuer(one, certificate))
            .map(issuer -> earlier(end(issuer), endAbove(issuer, others))));
  }

  /** The name is not enough: all authorities that Synod makes have the same. */
  private static boolean isIssuer(X509Certificate authority, X509Certificate certificate) {
    if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  private static Instant latest(Stream<Instant> ends) {
    return ends.max(Comparator.naturalOrder()).orElse(Instant.MAX);
  }

  /** While an authority is replaced, the file has the old one and the new one. */
  private List<X509Certificate> validAuthorities() {
    List<X509Certificate> all = certificates(authorities);
    List<X509Certificate> valid = all.stream().filter(one -> invalidity(one).isEmpty()).toList();
    if (valid.isEmpty()) {
      throw new CertificateFileException(
          authorities, "is not valid now: " + invalidity(all.get(0)).orElseThrow());
    }
    return valid;
  }

  /** Names the certificate, and why it is not valid now; empty if it is. */
  private static Optional<String> invalidity(X509Certificate certificate) {
    String name = certificate.getSubjectX500Principal().getName();
    try {
      certificate.checkValidity();
      return Optional.empty();
    } catch (CertificateExpiredException e) {
      return Optional.of(name + " has expired on " + certificate.getNotAfter().toInstant());
    } catch (CertificateNotYetValidException e) {
      return Optional.of(name + " is valid from " + certificate.getNotBefore().toInstant());
    }
  }

  /** The store stays in memory. PKCS12 would spend 0.2 s of a start on encrypting its key. */
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, NO_PASSWORD);
    return store;
  }

  private static void addIdentity(KeyStore store, Identity identity)
      throws GeneralSecurityException {
    Path file = identity.certificate();
    List<X509Certificate> chain = chain(certificates(file));
    PublicKey publicKey = chain.get(0).getPublicKey();
    PrivateKey key = PemText.read(identity.key()).key(publicKey);
    if (!belongTogether(publicKey, key)) {
      throw new CertificateFileException(
          identity.key(), "is not the key of the certificate in " + file);
    }
    for (X509Certificate certificate : chain) {
      Optional<String> why = invalidity(certificate);
      if (why.isPresent()) {
        throw new CertificateFileException(file, "is not valid now: " + why.get());
      }
    }
    store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
  }

  /**
   * The certificate of this end, followed by those between it and the authority, whatever order the
   * file has. The other end has the authority itself.
   */
  private static List<X509Certificate> chain(List<X509Certificate> found) {
    List<X509Certificate> left = new ArrayList<>(found);
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next =
        found.stream().filter(one -> one.getBasicConstraints() == NO_AUTHORITY).findFirst();
    for (X509Certificate last = next.orElse(found.get(0)); left.remove(last); ) {
      chain.add(last);
      X509Certificate issued = last;
      last =
          left.stream()
              .filter(one -> isIssuer(one, issued))
              .filter(one -> !one.getIssuerX500Principal().equals(one.getSubjectX500Principal()))
              .findFirst()
              .orElse(last);
    }
    return chain;
  }

  private static boolean hasKey(Path file) {
    return PemText.read(file).hasKey();
  }

  /** The certificates of a file, at least one. */
  private static List<X509Certificate> certificates(Path file) {
    return PemText.read(file).certificates();
  }

  /** Otherwise every handshake would fail, without a reason that anybody could read. */
  private static boolean belongTogether(PublicKey publicKey, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA" -> "SHA256withRSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    signature.update(PROBE);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(PROBE);
    return signature.verify(signed);
  }
}
