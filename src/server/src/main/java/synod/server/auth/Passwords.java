package synod.server.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import synod.acl.UserRules;
import synod.base.Bytes;

/**
 * Salted hashes of passwords. To compute one takes a tenth of a second on purpose, so it must not
 * happen on the event loop. Passwords that have matched before are found at once, because clients
 * open many connections. The event loop and the worker of {@link Logins} share that cache, so one
 * check serves all clients that wait with the same password.
 *
 * <p>The password is hashed with SHA-256 first. Redis keeps only that, and shows it to its
 * administrators. Thus users of a Redis can move here with their passwords: {@code #hash}.
 */
public final class Passwords {
  /**
   * The iterations of each hash. More would protect weak passwords better if a backup is stolen,
   * but a client that moves to another replica has to wait for a check there.
   */
  private static final int ITERATIONS = 100_000;

  /** This number of iterations marks the hash of a {@link ConfiguredPassword}. */
  private static final int OF_RECORD = ITERATIONS + 1;

  /** A hash that no password matches. */
  static final List<String> DECOYS =
      List.of(ITERATIONS + ":" + "0".repeat(32) + ":" + "0".repeat(64));

  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;
  private static final HexFormat HEX = HexFormat.of();

  private final SecureRandom random = new SecureRandom();
  private final SecretKeySpec key = new SecretKeySpec(randomBytes(32), "HmacSHA256");

  /** By salted hash, a cheap keyed hash of the password that has matched it. */
  private final Map<String, Bytes> matched = new ConcurrentHashMap<>();

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  /** A new password with this many random bits. */
  String generate(int bits) {
    int digits = (bits + 3) / 4;
    return HEX.formatHex(randomBytes((digits + 1) / 2)).substring(0, digits);
  }

  /** The hash that Redis keeps, in hexadecimal. It must stay secret. */
  static String digest(Bytes password) {
    try {
      return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(password.array()));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /**
   * A hash of a password that this process knows anyway. It protects nothing, and costs nothing.
   */
  String hashOfConfigured(String password) {
    return hash(digest(Bytes.utf8(password)), 1);
  }

  /** The hash that {@code ACL SETUSER} stores for a password. Takes a tenth of a second. */
  String hashToStore(String password) {
    return hash(digest(Bytes.utf8(password)), ITERATIONS);
  }

  /** The hash of a {@link ConfiguredPassword} for the state. Takes a tenth of a second. */
  String record(String digest, byte[] salt) {
    return hash(digest, OF_RECORD, salt);
  }

  static boolean isRecord(String hash) {
    return hash.startsWith(OF_RECORD + ":");
  }

  /** Computes a salted hash in the form of {@link UserRules#HASH}. */
  private String hash(String digest, int iterations) {
    return hash(digest, iterations, randomBytes(SALT_BYTES));
  }

  private String hash(String digest, int iterations, byte[] salt) {
    String hash = iterations + ":" + HEX.formatHex(salt) + ":" + derive(digest, salt, iterations);
    matched.put(hash, cheapHash(digest));
    return hash;
  }

  private static String derive(String digest, byte[] salt, int iterations) {
    PBEKeySpec spec = new PBEKeySpec(digest.toCharArray(), salt, iterations, HASH_BITS);
    try {
      SecretKeyFactory factory = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256");
      return HEX.formatHex(factory.generateSecret(spec).getEncoded());
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Whether a rule of {@code ACL SETUSER} adds or removes one password. */
  static boolean isAboutOne(Bytes rule) {
    return rule.utf8().matches("(?s)[><#!].*");
  }

  /**
   * Replaces the password in a rule of {@code ACL SETUSER} by its salted hash. Other rules stay. A
   * removal becomes one rule for each hash of the password: copied hashes have other salts.
   *
   * @param hashes of the user
   */
  List<String> seal(Bytes rule, List<String> hashes) {
    String text = rule.utf8();
    if (text.matches("[#!][0-9a-f]{64}")) {
      return seal(text.charAt(0) == '#', text.substring(1), hashes);
    }
    if (text.startsWith(">") || text.startsWith("<")) {
      Bytes password = Bytes.of(Arrays.copyOfRange(rule.array(), 1, rule.size()));
      return seal(text.charAt(0) == '>', digest(password), hashes);
    }
    return List.of(text);
  }

  private List<String> seal(boolean adds, String digest, List<String> hashes) {
    if (adds) {
      return List.of("#" + find(hashes, digest).orElseGet(() -> hash(digest, ITERATIONS)));
    }
    List<String> known =
        hashes.stream().filter(hash -> find(List.of(hash), digest).isPresent()).toList();
    if (known.isEmpty()) {
      throw UserRules.error(
          "<(redacted)", "The password you are trying to remove from the user does not exist");
    }
    return known.stream().map(hash -> "!" + hash).toList();
  }

  /** A cheap keyed hash that identifies the check of a password against the hashes of a user. */
  Bytes fingerprint(String user, List<String> hashes, String digest) {
    return cheapHash(digest + hashes + user);
  }

  private Bytes cheapHash(String text) {
    try {
      Mac mac = Mac.getInstance(key.getAlgorithm());
      mac.init(key);
      return Bytes.of(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Finds the hash that this password has matched before. */
  Optional<String> findKnown(Collection<String> hashes, String digest) {
    Bytes cheap = cheapHash(digest);
    return hashes.stream()
        .filter(hash -> cheap.equals(matched.getOrDefault(hash, Bytes.EMPTY)))
        .findFirst();
  }

  /** Finds the hash that the password matches. Takes a tenth of a second for each. */
  Optional<String> find(Collection<String> hashes, String digest) {
    return findKnown(hashes, digest)
        .or(() -> hashes.stream().filter(hash -> matches(hash, digest)).findFirst());
  }

  private boolean matches(String hash, String digest) {
    String[] parts = hash.split(":", 3);
    byte[] found =
        derive(digest, HEX.parseHex(parts[1]), Integer.parseInt(parts[0]))
            .getBytes(StandardCharsets.US_ASCII);
    boolean isEqual = MessageDigest.isEqual(found, parts[2].getBytes(StandardCharsets.US_ASCII));
    if (isEqual) {
      matched.put(hash, cheapHash(digest));
    }
    return isEqual;
  }

  /** Forgets the passwords that have matched any other hash. */
  void keepOnly(Collection<String> hashes) {
    matched.keySet().retainAll(hashes);
  }
}
