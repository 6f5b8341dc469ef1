package synod.tools.console.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RoutesTest {
  private static final Address FORWARDED = new Address(Address.NO_ID, "localhost", 7777);
  private static final Address ONE = new Address(1, "a", 7001);
  private static final Address TWO = new Address(2, "b", 7001);

  /** What replica {@code self} says of two members. */
  private static ReplicaFields answer(int self, String first, String second) {
    return new ReplicaFields(
        self, Map.of("self", "" + self, "member.1", first, "member.2", second));
  }

  /** The choice of a console that was given a forwarded port of replica 1. */
  private static Address choose(Address listed, String lineOfTwo, Address... asked) {
    ReplicaFields answer = answer(1, "host=a client=7001", lineOfTwo);
    return new Routes(List.of(FORWARDED), List.of())
        .choose(listed, Optional.of(answer), Map.of(FORWARDED.withId(1), answer), Set.of(asked));
  }

  @Test
  void staysAtTheGivenAddress() {
    assertEquals(FORWARDED.withId(1), choose(ONE, "host=b client=7001"));
  }

  @Test
  void triesTheAnnouncedAddressAndThenThatOfTheReplicas() {
    String line = "host=b client=7001 reached=yes announce_host=x announce_port=6002";
    Address announced = new Address(2, "x", 6002);

    assertEquals(announced, choose(TWO, line));
    assertEquals(TWO, choose(TWO, line, announced));
    assertFalse(choose(TWO, line, announced, TWO).hasRoute());
  }

  @Test
  void aMemberThatNobodyReachesKeepsItsAddress() {
    assertEquals(TWO, choose(TWO, "host=b client=7001 reached=no", TWO));
  }

  @Test
  void neverFollowsALoopbackAddressOfAnotherMachine() {
    assertFalse(choose(new Address(2, "127.0.0.1", 7002), "host=127.0.0.1 client=7002").hasRoute());
  }

  @Test
  void aDetourMustLeadToThatMemberOfThisCluster() {
    Address local = new Address(1, "127.0.0.1", 7001);
    Routes routes = new Routes(List.of(ONE, TWO), List.of(local));

    assertTrue(routes.admits(local, answer(1, "host=a client=7001", "host=b client=7001")));
    assertFalse(routes.admits(local, answer(2, "host=a client=7001", "host=b client=7001")));
    assertFalse(routes.admits(local, answer(1, "host=c client=7001", "host=d client=7001")));
  }

  @Test
  void anIpv6AddressIsShownAsItIsTyped() {
    assertEquals("replica 2 ([fd00::2]:7002)", new Address(2, "fd00::2", 7002).toString());
  }
}
