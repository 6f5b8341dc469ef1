package synod.client.core;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Why the replicas do not serve this client, for its exceptions and its log. */
final class Diagnosis {
  private final int givenAddresses;

  /** The last reason of each address, since a request was last served. */
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private boolean wasAdmitted;
  private boolean wasRejected;
  private long unreachableInARow;

  Diagnosis(int givenAddresses) {
    this.givenAddresses = givenAddresses;
  }

  void admitted() {
    wasAdmitted = true;
  }

  void served() {
    reasons.clear();
  }

  void note(String address, String reason) {
    reasons.put(address, reason);
  }

  /** A replica that is slow to check a password must not hide that it has rejected it before. */
  void failed(String address, Connection.Fault fault, String reason) {
    if (fault == Connection.Fault.SILENT && wasNeverAdmitted()) {
      reasons.putIfAbsent(address, reason);
    } else {
      note(address, reason);
    }
    wasRejected |= fault == Connection.Fault.REJECTED;
    boolean isWrong = fault == Connection.Fault.UNREACHABLE || fault == Connection.Fault.REJECTED;
    unreachableInARow = isWrong ? unreachableInARow + 1 : 0;
  }

  /** Each address has turned the client away from the start, so its settings may be wrong. */
  boolean wasNeverReachable() {
    return !wasAdmitted && unreachableInARow >= givenAddresses;
  }

  /** Probably the password, a certificate or the database is wrong. */
  boolean wasNeverAdmitted() {
    return !wasAdmitted && wasRejected;
  }

  /** The reasons, each after a semicolon. Empty if none is known. */
  String details() {
    return reasons.entrySet().stream()
        .map(reason -> "; " + reason.getKey() + ": " + reason.getValue())
        .collect(Collectors.joining());
  }
}
