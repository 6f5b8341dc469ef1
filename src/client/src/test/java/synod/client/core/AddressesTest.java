package synod.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressesTest {
  private final Random random = new Random(1);

  /** The ids are 1, 2 and so on. {@code self} answers. */
  private static MemberList members(long epoch, int self, String... addresses) {
    Map<String, String> all = new LinkedHashMap<>();
    for (String address : addresses) {
      all.put(address.replaceAll(".*[.:](?=[0-9]+$)", ""), address);
    }
    return new MemberList(epoch, "" + self, all, List.of());
  }

  private static List<String> next(Addresses addresses, int count) {
    return Stream.generate(addresses::next).limit(count).toList();
  }

  @Test
  void theGivenOnesTakeTurnsBeforeAnotherMemberIsTried() {
    Addresses addresses = new Addresses(List.of("a:1", "a:2", "a:3"));
    addresses.beginAt(1);
    assertEquals("a:2", addresses.next());
    addresses.worked("a:2");
    assertFalse(addresses.learn(members(0, 2, "a:1", "a:2", "a:3", "a:4"), "a:2", random));

    assertEquals(List.of("a:3", "a:1", "a:2", "a:4", "a:3"), next(addresses, 5));
  }

  @Test
  void anotherMemberComesFirstIfTheOnlyGivenOneIsSilent() {
    Addresses addresses = new Addresses(List.of("a:1"));
    addresses.learn(members(0, 1, "a:1", "a:2"), addresses.next(), random);
    addresses.worked("a:1");

    addresses.skip();

    assertEquals(List.of("a:2", "a:1"), next(addresses, 2));
  }

  @Test
  void aHiddenMemberIsUsedOnlyIfItWasGiven() {
    Addresses addresses = new Addresses(List.of("A:2"));
    MemberList all = members(1, 2, "a:1", "a:2", "a:3", "a:4");
    addresses.learn(all, "A:2", random);
    addresses.worked("a:3");

    var hiding = new MemberList(1, "2", all.addresses(), List.of("a:2", "a:3", "a:4"));
    assertFalse(addresses.learn(hiding, "A:2", random));

    assertEquals(List.of("A:2", "a:1", "A:2", "a:1"), next(addresses, 4));
    assertEquals(2, addresses.count());
  }

  @Test
  void newMembersAreUsedWhenTheOthersFail() {
    Addresses addresses = new Addresses(List.of("a:1", "a:2"));
    assertFalse(addresses.learn(members(1, 1, "a:1", "a:2", "a:3"), "a:1", random));

    assertEquals(List.of("a:1", "a:2", "a:3", "a:1"), next(addresses, 4));
    addresses.worked("a:3");
    assertEquals(Set.of("a:1", "a:2", "a:3"), new TreeSet<>(next(addresses, 3)));
    assertEquals(3, addresses.count());
  }

  @Test
  void aFormerMemberIsLeftOnceForEachChange() {
    Addresses addresses = new Addresses(List.of("a:1", "a:2"));
    assertTrue(addresses.learn(members(1, 1, "a:2", "a:3"), "a:1", random));
    assertEquals(List.of("a:2", "a:3", "a:2", "a:1"), next(addresses, 4));

    assertFalse(addresses.learn(members(1, 1, "a:2", "a:3"), "a:1", random));
    assertTrue(addresses.learn(members(2, 1, "a:2"), "a:1", random));
  }

  @Test
  void whatAReplicaSaysThatIsBehindDoesNotCount() {
    Addresses addresses = new Addresses(List.of("a:1"));
    addresses.learn(members(2, 1, "a:1", "a:3"), "a:1", random);
    assertFalse(addresses.learn(members(1, 2, "a:1", "a:4"), "a:3", random));

    assertEquals(List.of("a:1", "a:3", "a:1", "a:3"), next(addresses, 4));
  }

  /** The cluster knows other names than the clients, which may not reach them. */
  @Test
  void givenAddressesStayIfTheClusterHasOtherNamesForThem() {
    Addresses addresses = new Addresses(List.of("x:1", "x:2"));
    assertFalse(addresses.learn(members(1, 1, "10.0.0.1", "10.0.0.3"), "x:1", random));

    assertEquals(List.of("x:1", "x:2"), next(addresses, 2));
    assertTrue(addresses.next().startsWith("10.0.0."));
    assertEquals(List.of("x:1", "x:2"), next(addresses, 2));
  }

  /** Behind a forwarded port, 127.0.0.1 is another machine. */
  @Test
  void localAddressesOfAnotherMachineAreNotUsed() {
    Addresses forwarded = new Addresses(List.of("localhost:17001"));
    forwarded.learn(
        members(1, 7001, "127.0.0.1:7001", "127.0.0.1:7002"), "localhost:17001", random);
    assertEquals(Set.of("localhost:17001"), Set.copyOf(next(forwarded, 5)));

    Addresses local = new Addresses(List.of("localhost:7001"));
    local.learn(members(1, 7001, "127.0.0.1:7001", "127.0.0.1:7002"), "localhost:7001", random);
    assertEquals(List.of("localhost:7001", "127.0.0.1:7002"), next(local, 2));
  }

  @Test
  void aFormerMemberTellsOfLocalOnes() {
    Addresses addresses = new Addresses(List.of("127.0.0.1:1", "127.0.0.1:2"));
    assertTrue(addresses.learn(members(1, 1, "127.0.0.1:2", "127.0.0.1:3"), "127.0.0.1:1", random));

    assertEquals(List.of("127.0.0.1:2", "127.0.0.1:3"), next(addresses, 2));
  }

  /** All are replaced in one step, and the last that was asked is no member itself. */
  @Test
  void allMayLeaveAtOnce() {
    Addresses addresses = new Addresses(List.of("127.0.0.1:1", "127.0.0.1:2"));
    addresses.learn(members(0, 1, "127.0.0.1:1", "127.0.0.1:2"), "127.0.0.1:1", random);
    assertTrue(addresses.learn(members(1, 1, "127.0.0.1:4", "127.0.0.1:5"), "127.0.0.1:1", random));

    assertEquals(Set.of("127.0.0.1:4", "127.0.0.1:5"), new TreeSet<>(next(addresses, 2)));
  }
}
