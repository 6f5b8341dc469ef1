package synod.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembersTest {
  private static Members members(int phase1, int phase2, int... replicas) {
    List<ReplicaId> ids = IntStream.of(replicas).mapToObj(ReplicaId::new).toList();
    return new Members(ids, new Quorums(phase1, phase2));
  }

  @Test
  void theOrderOfTheListDoesNotMatterNorWhetherMajoritiesAreSpelledOut() {
    Members said = members(2, 2, 3, 1, 2);
    Members meant = Members.of(IntStream.of(1, 2, 3).mapToObj(ReplicaId::new).toList());

    assertEquals(said, meant);
    assertEquals(said.mark(), meant.mark());
  }

  @Test
  void otherMembersOrQuorumsHaveAnotherMark() {
    Set<Long> marks = new TreeSet<>();
    int made = 0;
    for (int first = 1; first <= 20; first++) {
      for (int last = first; last <= 20; last++) {
        for (int phase1 = 1; phase1 <= 5; phase1++) {
          marks.add(members(phase1, 3, IntStream.rangeClosed(first, last).toArray()).mark());
          made++;
        }
      }
    }
    assertEquals(made, marks.size());
    assertTrue(!marks.contains(0L));
    assertNotEquals(members(2, 1, 1, 2).mark(), members(1, 2, 1, 2).mark());
  }

  @Test
  void aUsedDirectoryRefusesOtherMembersAndNamesTheDifference() {
    Members five = members(3, 3, 1, 2, 3, 4, 5);

    String grown = members(2, 2, 1, 2, 3).refusal(five, true).orElseThrow();
    String lopsided = five.refusal(members(4, 2, 1, 2, 3, 4, 5), true).orElseThrow();

    assertTrue(grown.contains("replicas 1 2 3, and the configuration has the replicas 1 2 3 4 5"));
    assertTrue(lopsided.contains("quorums 3 and 3, and the configuration has the quorums 4 and 2"));
    assertEquals(Optional.empty(), five.refusal(five, true));
    assertEquals(Optional.empty(), five.refusal(members(1, 1, 1), false));
  }
}
