package synod.tools.sim.applications;

/** A part of the Java client that the applications of a run may use. */
public enum Feature {
  LOCK,
  SEMAPHORE,
  FENCED_LOCK,
  ELECTION,
  LEASE,
  /** Commands and transactions, with a watch and a live map of their keys. */
  DATA,
  /** Reads follow each other so closely that the connection is never idle for long. */
  TRAFFIC,
  /** Conditional transactions move amounts between keys. */
  TRANSFERS,
  /** Ephemeral entries, with a live map of their keys and a watch of the connection. */
  ENTRY,
  BARRIER,
  DOUBLE_BARRIER,
  /** Several threads compete for a semaphore and for a read-write lock. */
  SHARED_LOCKS;

  /** Its part of {@link synod.tools.sim.script.Knob#FEATURES}. */
  @SuppressWarnings("EnumOrdinal") // a new feature goes to the end
  public long bit() {
    return 1L << ordinal();
  }
}
