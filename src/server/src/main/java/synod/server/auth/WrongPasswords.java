package synod.server.auth;

import java.util.LinkedHashSet;
import java.util.Set;
import synod.base.Bytes;

/**
 * The passwords that a check has found wrong, by their {@linkplain Passwords#fingerprint
 * fingerprints}. A fingerprint covers the user's passwords, so no entry outlasts a change of those.
 *
 * <p>A replica remembers 4,096 of them. A repeat of one is refused after at least 0.1 s.
 */
final class WrongPasswords {
  /** Beyond it, the one that was tried least recently is forgotten. */
  static final int MAX = 4096;

  private final Set<Bytes> fingerprints = new LinkedHashSet<>();

  void add(Bytes fingerprint) {
    fingerprints.add(fingerprint);
    if (fingerprints.size() > MAX) {
      fingerprints.remove(fingerprints.iterator().next());
    }
  }

  /** Whether the password is known to be wrong. It then counts as tried most recently. */
  boolean recall(Bytes fingerprint) {
    return fingerprints.remove(fingerprint) && fingerprints.add(fingerprint);
  }
}
