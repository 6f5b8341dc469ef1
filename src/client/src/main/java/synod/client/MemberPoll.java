package synod.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Asks the connected replica for the members now and then, and keeps the addresses current. */
final class MemberPoll {
  static final List<byte[]> QUESTION = PendingRequest.arguments("SYNOD", "MEMBERS");

  /** Members that leave may be switched off soon after the change. */
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Addresses addresses;
  private final Machine machine;
  private PendingRequest last = PendingRequest.internal();

  /** Replicas of older versions do not know the question. */
  private boolean isKnown;

  MemberPoll(Addresses addresses, Machine machine) {
    this.addresses = addresses;
    this.machine = machine;
  }

  boolean isDue(long now) {
    return isKnown && !last.isOnWire && now - last.sentAt > PERIOD_NANOS;
  }

  /** The next question, which the caller sends at once. */
  PendingRequest ask(long now) {
    last = new PendingRequest(QUESTION, false, Long.MAX_VALUE);
    last.sentAt = now;
    last.isOnWire = true;
    return last;
  }

  boolean isQuestion(PendingRequest request) {
    return request == last;
  }

  /**
   * Takes the answer of the replica at this address.
   *
   * @throws IOException if that replica has left the cluster
   */
  void learn(Object reply, String replica) throws IOException {
    Optional<MemberList> members = MemberList.read(reply, replica);
    isKnown = members.isPresent();
    last.sentAt = machine.monotonicTime();
    if (members.isPresent() && addresses.learn(members.get(), replica, machine.random())) {
      throw new IOException("it is no member of the cluster any more");
    }
  }
}
