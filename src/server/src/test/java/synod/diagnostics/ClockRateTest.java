package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.base.ClockRate;
import synod.client.ClientSettings;
import synod.paxos.ReplicaId;
import synod.paxos.lease.LeaseTimes;

/** All that depends on the rates of clocks uses one bound. The client cannot import it. */
class ClockRateTest {
  /** By default chrony changes the rate of a clock by up to a twelfth. */
  private static final double SLEW = 1.0 / 12;

  @Test
  void theBoundCoversAClockThatChronySlowsDownOrSpeedsUp() {
    assertTrue(1 / (1 - SLEW) < 1 + ClockRate.MAX_DRIFT);
  }

  @Test
  void aLeaseIsSafeWhileChronySlowsTheLeaderAndSpeedsUpTheAcceptors() {
    assertTrue((LeaseTimes.USE_MS + 1) / (1 - SLEW) < (LeaseTimes.GRANT_MS - 1) / (1 + SLEW));
  }

  /** Readings in whole ms can cost each side one. */
  @Test
  void aLeaderWithTheSlowestClockEndsItsLeaseBeforeTheGrantEnds() {
    assertTrue((LeaseTimes.USE_MS + 1) * (1 + ClockRate.MAX_DRIFT) < LeaseTimes.GRANT_MS - 1);
  }

  @Test
  void theJavaClientAndTheLeaseForAkkaAllowForTheBound() {
    assertEquals(ClockRate.MAX_DRIFT, ClientSettings.of(List.of("localhost:7001")).clockDrift());
    assertEquals(
        ClockRate.MAX_DRIFT, ConfigFactory.defaultReference().getDouble("synod.lease.clock-drift"));
  }

  @Test
  void theWarningNamesEachClockAndTheRemedy() {
    var apart = new TreeMap<>(Map.of(new ReplicaId(2), 1 / 1.18, new ReplicaId(3), 1 / 0.88));

    assertEquals(
        "its monotonic clock runs 18.0 % faster than that of replica 2, 12.0 % slower than that of"
            + " replica 3. Above 10 %, locks can end early: with chrony, set 'maxslewrate 1000' on"
            + " all machines",
        ClockRateText.of(apart));
    assertEquals("right", ClockRateText.of(new TreeMap<>()));
  }
}
