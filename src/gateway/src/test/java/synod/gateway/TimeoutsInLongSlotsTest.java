package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;
import synod.store.log.Outcome;

/** A command and a read wait while the replicas run a long script. */
final class TimeoutsInLongSlotsTest extends GatewayFixture implements BusyReplicas {
  private boolean isBusy = true;

  @Override
  public boolean isInGracePeriod(ReplicaId peer) {
    return isBusy;
  }

  @Override
  public boolean isAnyInGracePeriod() {
    return isBusy;
  }

  @Override
  public boolean holdUpSlots() {
    return isBusy;
  }

  @BeforeEach
  void send() {
    host.busy = this;
    leader(LEADER);
    put("v");
    read();
  }

  @Test
  void aCommandGetsItsAnswerAfterASlotThatOutlastsTheTimeout() {
    tick(3 * GIVE_UP);
    isBusy = false;
    tick(3 * GIVE_UP + GIVE_UP / 2);
    assertEquals(List.of(), outcomes);

    applied(1, 1);

    assertInstanceOf(Outcome.Done.class, outcomes.get(0));
  }

  @Test
  void bothEndEvenIfTheReplicasStayBusy() {
    tick(10 * GIVE_UP);

    assertEquals(2, outcomes.size());
  }

  @Test
  void aLaterCommandHasTheUsualTimeout() {
    tick(10 * GIVE_UP);
    isBusy = false;
    outcomes.clear();
    put("later");

    tick(11 * GIVE_UP - 1);
    assertEquals(0, outcomes.size());
    tick(11 * GIVE_UP);
    assertEquals(1, outcomes.size());
  }
}
