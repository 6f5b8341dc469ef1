package synod.tools.sim.world;

import synod.diagnostics.RoleName;

/** A message at which a role crashes. {@code message}: the simple name of its class. */
record CrashPoint(RoleName role, String message, Moment moment) {
  enum Moment {
    /** The role never gets the message. */
    BEFORE,
    /** The role has written, and has sent nothing. */
    MIDWAY,
    /** The role has sent what does not wait for the disk. */
    AFTER
  }
}
