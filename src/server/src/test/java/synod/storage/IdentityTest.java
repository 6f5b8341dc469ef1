package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.ReplicaId;
import synod.store.log.SessionId;

class IdentityTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private static Identity identity(List<Long> earlier, long incarnation) {
    IncarnationHistory history = new IncarnationHistory(earlier, new Incarnation(-7, incarnation));
    return new Identity(Directories.OWNER, 9, history, Identity.ANY);
  }

  @Test
  void readsWhatItHasWritten(@TempDir Path data) {
    List<List<Long>> histories =
        List.of(
            List.of(),
            List.of(28_000_000_000L),
            List.of(1L, 28_000_000_000L, 28_000_000_001L),
            LongStream.range(30_000_000_000L, 30_000_001_000L).boxed().toList());

    for (List<Long> earlier : histories) {
      Identity written = identity(earlier, (1L << 40) - 1);
      written.write(data);
      assertEquals(Optional.of(written), Identity.read(data));
    }
  }

  @Test
  void isReadableText(@TempDir Path data) throws IOException {
    identity(List.of(17L, 21L), 44).write(data);

    String text = Files.readString(data.resolve("identity"));

    assertTrue(
        text.startsWith(
            """
            This directory belongs to a replica of Synod. Do not edit.
            format=6
            cluster=synod
            cluster-id=0000000000000009
            replica=3
            replicas=1 2 3 4 5
            quorums=3 3
            directory=fffffffffffffff9
            earlier=17 21
            incarnation=44
            checksum=\
            """),
        text);
  }

  @Test
  void processesOnTwoCopiesGetDifferentIncarnations() {
    TreeSet<Long> numbers = new TreeSet<>();
    for (int i = 0; i < 100; i++) {
      numbers.add(Identity.nextIncarnation(700, random));
    }

    assertTrue(numbers.first() > 700);
    assertEquals(100, numbers.size());
  }

  @Test
  void theHighestFirstIncarnationLeavesRoomForAMillionProcesses() {
    long last = Identity.HIGHEST_FIRST_INCARNATION;
    for (int i = 0; i < 1_000_000; i++) {
      last = Identity.nextIncarnation(last, random);
    }

    assertEquals(last, new SessionId(new ReplicaId(1), last).incarnation());
  }

  @Test
  void theLastIncarnationHasNoNext() {
    long last = Identity.nextIncarnation(SessionId.LAST_INCARNATION - 1, random);

    assertEquals(SessionId.LAST_INCARNATION, last);
    assertThrows(StoreException.class, () -> Identity.nextIncarnation(last, random));
  }
}
