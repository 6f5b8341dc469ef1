package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Levels;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

class GreetingTest {
  private static final Members MEMBERS =
      new Members(Stream.of(1, 2, 3, 4, 5).map(ReplicaId::new).toList(), new Quorums(4, 2));
  private static final Greeting GREETING =
      new Greeting(
          new Greeting.Sender(
              new ReplicaId(1),
              "synod-ä",
              new Levels(4, 255),
              Epoch.UNKNOWN,
              MEMBERS,
              new Epoch.Address("::1", 2551, 65_535, 7001)),
          new ReplicaId(2),
          0x123456789abcdefL);
  private static final int VERSION_AT = Integer.BYTES + 5;

  private static ByteBuf written() {
    ByteBuf bytes = Unpooled.buffer();
    GREETING.write(bytes);
    return bytes;
  }

  @Test
  void survivesARoundTrip() {
    ByteBuf bytes = written();

    assertEquals(bytes.readInt(), bytes.readableBytes());
    assertEquals(GREETING, Greeting.read(bytes));
  }

  @Test
  void namesAnotherVersion() {
    ByteBuf bytes = written();
    bytes.setByte(VERSION_AT, 1);
    bytes.readInt();

    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> Greeting.read(bytes));

    assertTrue(String.valueOf(refusal.getMessage()).contains("version 1"), refusal.getMessage());
  }

  @Test
  void fitsWithTheMostMembersAndLongNames() {
    List<ReplicaId> most =
        IntStream.rangeClosed(1, Epoch.MAX_MEMBERS).mapToObj(ReplicaId::new).toList();
    Epoch.Address address = new Epoch.Address("h".repeat(255), 1, 2, 3);
    Greeting.Sender sender =
        new Greeting.Sender(
            new ReplicaId(1),
            "ä".repeat(1000),
            new Levels(4, 5),
            Integer.MAX_VALUE,
            Members.of(most),
            address);
    ByteBuf bytes = Unpooled.buffer();

    new Greeting(sender, new ReplicaId(2), 7).write(bytes);

    assertTrue(bytes.readInt() <= Greeting.MAX_LENGTH);
    assertEquals(sender, Greeting.read(bytes).sender());
  }

  /** Then a later version can say more. */
  @Test
  void ignoresFurtherFields() {
    ByteBuf bytes = written().writeLong(1);
    bytes.readInt();

    assertEquals(GREETING, Greeting.read(bytes));
  }

  /** Java would take an empty host for this machine. */
  @Test
  void rejectsAnAddressWhereNobodyCanAnswer() {
    for (Epoch.Address address :
        List.of(
            new Epoch.Address("", 1, 2, 3),
            new Epoch.Address("a\nb", 1, 2, 3),
            new Epoch.Address("a", 1, 0, 3))) {
      Greeting.Sender sender = GREETING.sender();
      ByteBuf bytes = Unpooled.buffer();
      new Greeting(
              new Greeting.Sender(
                  sender.id(), sender.cluster(), sender.levels(), 0, MEMBERS, address),
              new ReplicaId(2),
              7)
          .write(bytes);
      bytes.readInt();

      assertThrows(IllegalArgumentException.class, () -> Greeting.read(bytes), "" + address);
    }
  }

  @Test
  void levelsOverlapInOneOfThem() {
    Levels levels = new Levels(5, 6);

    assertTrue(levels.overlap(new Levels(6, 7)));
    assertTrue(levels.overlap(new Levels(4, 5)));
    assertTrue(levels.overlap(new Levels(1, 9)));
    assertFalse(levels.overlap(new Levels(7, 8)));
    assertFalse(levels.overlap(new Levels(4, 4)));
  }

  @Test
  void rejectsATruncatedGreeting() {
    int whole = written().readableBytes();
    for (int length = Integer.BYTES; length < whole; length++) {
      ByteBuf bytes = written().slice(0, length);
      bytes.readInt();

      assertThrows(IllegalArgumentException.class, () -> Greeting.read(bytes), "" + length);
    }
  }
}
