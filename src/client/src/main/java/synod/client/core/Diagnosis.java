package synod.client.core;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Why the replicas do not serve this client, for its exceptions and its log. */
final class Diagnosis {
  private final int givenAddresses;

  /** The last reason of each address, since a request was last served. */
  private final Map<String, String> reasons = new LinkedHashMap<>();

  /** The addresses that have rejected the client before it was ever admitted. */
  private final Set<String> rejecting = new LinkedHashSet<>();

  private boolean wasAdmitted;
  private long unreachableInARow;

  Diagnosis(int givenAddresses) {
    this.givenAddresses = givenAddresses;
  }

  void admitted() {
    wasAdmitted = true;
    rejecting.clear();
  }

  void served() {
    reasons.clear();
  }

  void note(String address, String reason) {
    reasons.put(address, reason);
  }

  /**
   * A later failure must not hide a rejection. A replica can be slow to check a password, and its
   * reset of the connection can overtake its error.
   */
  void failed(String address, Connection.Fault fault, String reason) {
    if (fault == Connection.Fault.REJECTED && !wasAdmitted) {
      rejecting.add(address);
    }
    boolean isVague = fault == Connection.Fault.SILENT || fault == Connection.Fault.BROKEN;
    if (!isVague || !rejecting.contains(address)) {
      note(address, reason);
    }
    boolean isWrong = !isVague || (fault == Connection.Fault.BROKEN && rejecting.contains(address));
    unreachableInARow = isWrong ? unreachableInARow + 1 : 0;
  }

  /** Whether no replica has admitted or rejected the client so far. */
  boolean hasNoVerdict() {
    return !wasAdmitted && rejecting.isEmpty();
  }

  /** Each address has turned the client away from the start, so its settings may be wrong. */
  boolean wasNeverReachable() {
    return !wasAdmitted && unreachableInARow >= givenAddresses;
  }

  /** Probably the login, the TLS settings or the database is wrong. */
  boolean wasNeverAdmitted() {
    return !rejecting.isEmpty();
  }

  /** The reasons, each after a semicolon. Empty if none is known. */
  String details() {
    return reasons.entrySet().stream()
        .map(reason -> "; " + reason.getKey() + ": " + reason.getValue())
        .collect(Collectors.joining());
  }
}
