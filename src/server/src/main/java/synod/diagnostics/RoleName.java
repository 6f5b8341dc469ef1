package synod.diagnostics;

import java.util.Locale;
import java.util.Optional;

/** The four roles of a replica, by the names that appear in commands and in the log. */
public enum RoleName {
  PROPOSER,
  ACCEPTOR,
  LEARNER,
  ELECTOR;

  /** Ignores case; empty if there is no such role. */
  public static Optional<RoleName> of(String name) {
    for (RoleName role : values()) {
      if (role.name().equalsIgnoreCase(name)) {
        return Optional.of(role);
      }
    }
    return Optional.empty();
  }

  /** Whether the role writes to the journal. */
  public boolean writes() {
    return this == PROPOSER || this == ACCEPTOR;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
