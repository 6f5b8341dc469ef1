package synod.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;
import static synod.transport.RawPeer.ECHO;
import static synod.transport.RawPeer.MARK;
import static synod.transport.RawPeer.PIECE;
import static synod.transport.RawPeer.frame;
import static synod.transport.RawPeer.isSignal;
import static synod.transport.RawPeer.join;
import static synod.transport.RawPeer.piece;
import static synod.transport.RawPeer.signal;
import static synod.transport.RawPeer.valueOf;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.remote.WireCodec;

/** Pieces, marks and echoes on real sockets. In most tests a {@link RawPeer} plays replica 2. */
class PiecesTest extends NetworkFixture {
  private static final Message LARGE = submit(300_000);
  private static final Message PING = new Message.Ping(7);

  private final Recorder atOne = new Recorder();

  Optional<Tls> tlsOf(int replica) {
    return Optional.empty();
  }

  SocketFactory socketsOfTwo() {
    return SocketFactory.getDefault();
  }

  ServerSocketFactory listenersOfTwo() {
    return ServerSocketFactory.getDefault();
  }

  @Override
  TcpNetwork.MessageCodec codec() {
    return new WireCodec();
  }

  // ---------------------------------------------------------------- two replicas

  @Test
  void aLargeMessageArrivesInPiecesAndASmallOneOvertakesIt() throws InterruptedException {
    Recorder atTwo = new Recorder();
    open(2, atTwo);
    TcpNetwork one = open(1, atOne);
    awaitLink(one);

    loops.get(1).run(() -> List.of(LARGE, submit(1), PING).forEach(m -> one.send(toTwo(m))));

    for (Message expected : List.of(PING, LARGE, submit(1))) {
      assertEquals(toTwo(expected), next(atTwo.messages));
      assertEquals(next(atOne.sent), next(atTwo.positions));
    }
    List<Boolean> pieces = List.copyOf(atTwo.pieces);
    assertTrue(pieces.size() > 4, pieces::toString);
    assertEquals(pieces.size() - 1, pieces.indexOf(true));
  }

  // ---------------------------------------------------------------- the sender

  /** The peer reads nothing, so the kernel keeps the end of the messages, as in a partition. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bytesThatHaveNotLeftTheMachineEndWithTheirConnection(boolean stops) throws IOException {
    int count = 10_000;
    try (ServerSocket port = listen()) {
      port.setReceiveBufferSize(4 << 10);
      TcpNetwork one = open(1, atOne);
      try (RawPeer two = accept(port)) {
        two.write(signal(ECHO, 0));
        one.send(toTwo(submit(1)));
        assertArrayEquals(frameOf(submit(1)), two.read());

        EventLoopThread loop = loops.get(0);
        loop.run(() -> IntStream.range(0, count).forEach(i -> one.send(toTwo(PING))));
        loop.run(() -> one.flush(List.of(TWO)));
        if (stops) {
          one.close();
        } else {
          loop.run(() -> one.reset(TWO));
          accept(port).close();
        }

        IOException end =
            assertThrows(
                IOException.class,
                () -> {
                  for (int i = 0; i < count; i++) {
                    two.read();
                  }
                });
        assertInstanceOf(SocketException.class, end);
      }
    }
  }

  @Test
  void theSenderStopsAtItsBudgetUntilItsMarksAreEchoed() throws IOException {
    try (ServerSocket port = listen()) {
      TcpNetwork one = open(1, atOne);
      try (RawPeer two = accept(port)) {
        two.write(signal(ECHO, 0));
        one.send(toTwo(LARGE));
        ByteArrayOutputStream pieces = new ByteArrayOutputStream();
        readPiece(two.read(), two, pieces);

        one.send(toTwo(PING));
        long marked = 0;
        for (byte[] next = two.read(); !Arrays.equals(next, frameOf(PING)); next = two.read()) {
          if (isSignal(next, MARK)) {
            marked = valueOf(next);
          } else {
            readPiece(next, two, pieces);
          }
        }
        assertEquals(pieces.size(), marked);
        assertTrue(marked <= 64 << 10, marked + " bytes without an echo");

        two.write(signal(ECHO, marked));
        readTheRest(two, pieces);
        assertArrayEquals(frameOf(LARGE), pieces.toByteArray());
      }
    }
  }

  @Test
  void payloadsAndQuestionsWaitUntilTheGreetingIsAnswered() throws Exception {
    Message question = new Message.AskReceipt(1);
    try (ServerSocket port = listen()) {
      TcpNetwork one = open(1, atOne);
      try (RawPeer two = accept(port)) {
        List.of(LARGE, question, PING).forEach(message -> one.send(toTwo(message)));
        assertArrayEquals(frameOf(PING), two.read(), "the others wait for the greeting's answer");

        two.write(signal(ECHO, 0));
        ByteArrayOutputStream pieces = new ByteArrayOutputStream();
        readTheRest(two, pieces);
        assertArrayEquals(frameOf(LARGE), pieces.toByteArray());
      }
    }
  }

  @Test
  void aMessageWhoseConnectionBreaksIsLostAndTheNextConnectionBeginsAnew() throws Exception {
    try (ServerSocket port = listen()) {
      TcpNetwork one = open(1, atOne);
      try (RawPeer two = accept(port)) {
        two.write(signal(ECHO, 0));
        loops.get(0).run(() -> List.of(LARGE, submit(1)).forEach(m -> one.send(toTwo(m))));
        assertTrue(isSignal(two.read(), PIECE));
      }
      assertEquals(toTwo(LARGE), next(atOne.lost));
      assertEquals(toTwo(submit(1)), next(atOne.lost));
      assertEquals(0, atOne.sent.size());

      try (RawPeer two = accept(port)) {
        two.write(signal(ECHO, 0));
        one.send(toTwo(LARGE));
        ByteArrayOutputStream pieces = new ByteArrayOutputStream();
        readTheRest(two, pieces);
        assertArrayEquals(frameOf(LARGE), pieces.toByteArray());
      }
    }
  }

  @Test
  void theSenderTakesNoOtherSignalForAnEcho() throws Exception {
    try (ServerSocket port = listen()) {
      TcpNetwork one = open(1, atOne);
      for (int kind : List.of(MARK, PIECE, 3)) {
        try (RawPeer two = accept(port)) {
          List.of(submit(1), PING).forEach(message -> one.send(toTwo(message)));
          assertArrayEquals(frameOf(PING), two.read());

          two.write(signal(kind, 0));

          assertTrue(two.isClosed());
          assertEquals(1, atOne.sent.size(), "only the ping after signal " + kind);
          assertEquals(toTwo(submit(1)), next(atOne.lost));
          atOne.sent.clear();
        }
      }
    }
  }

  // ---------------------------------------------------------------- the receiver

  @Test
  void theReceiverEchoesEachMarkAndTakesMessagesBetweenPieces() throws Exception {
    open(1, atOne);
    byte[] large = frameOf(LARGE);
    try (RawPeer two = connect()) {
      assertArrayEquals(signal(ECHO, 0), two.read());

      // The first piece is as long as a signal.
      two.write(piece(large, 0, 9), frameOf(PING), piece(large, 9, 1_000), signal(MARK, 1_000));
      two.expectEcho(0, 1_000);
      assertEquals(List.of(toOne(PING)), List.copyOf(atOne.messages));

      two.write(piece(large, 1_000, large.length), signal(MARK, large.length));
      two.expectEcho(1_000, large.length);
      assertEquals(List.of(toOne(PING), toOne(LARGE)), List.copyOf(atOne.messages));
      assertEquals(List.of(false, false, true), List.copyOf(atOne.pieces));
    }
  }

  @Test
  void theReceiverForgetsThePiecesOfAConnectionThatBreaks() throws Exception {
    open(1, atOne);
    byte[] large = frameOf(LARGE);
    try (RawPeer two = connect()) {
      two.write(piece(large, 0, 1_000), Arrays.copyOf(piece(large, 1_000, 2_000), 500));
      assertFalse(next(atOne.pieces));
    }

    try (RawPeer two = connect()) {
      two.write(piece(large, 0, 500), piece(large, 500, large.length), frameOf(PING));

      assertEquals(toOne(LARGE), next(atOne.messages));
      assertEquals(toOne(PING), next(atOne.messages));
    }
  }

  @Test
  void anInvalidSignalOrPieceClosesOnlyItsConnection() throws Exception {
    open(1, atOne);
    byte[] small = frameOf(submit(100));
    Map<String, byte[]> invalid =
        Map.of(
            "an unknown signal", signal(3, 0),
            "an echo from the sender", signal(ECHO, 0),
            "a negative rest", join(signal(PIECE, -1), frame(small)),
            "a rest beyond the heap", join(signal(PIECE, Long.MAX_VALUE), frame(small)),
            "an empty message", piece(new byte[0], 0, 0),
            "a missing piece", join(piece(small, 0, 40), piece(small, 60, small.length)));

    try (RawPeer healthy = connect()) {
      for (Map.Entry<String, byte[]> input : invalid.entrySet()) {
        try (RawPeer two = connect()) {
          two.write(input.getValue());
          assertTrue(two.isClosed(), input.getKey());
        }
        healthy.write(frameOf(PING));
        assertEquals(toOne(PING), next(atOne.messages), input.getKey());
      }
    }
  }

  // ---------------------------------------------------------------- helpers

  private TcpNetwork open(int id, Recorder recorder) {
    return open(id, "c", () -> epoch(0, MAJORITY, 1, 2), tlsOf(id), recorder);
  }

  private void awaitLink(TcpNetwork one) {
    awaitUntil("there is a link", () -> loops.get(1).call(() -> one.linkTo(TWO).isPresent()));
  }

  private ServerSocket listen() throws IOException {
    ServerSocket port =
        listenersOfTwo().createServerSocket(ports.get(1), 8, InetAddress.getLoopbackAddress());
    port.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
    return port;
  }

  /** Accepts the connection of replica 1, and reads its greeting. */
  private static RawPeer accept(ServerSocket port) throws IOException {
    RawPeer peer = new RawPeer(port.accept());
    assertEquals(ONE, Greeting.read(Unpooled.wrappedBuffer(peer.readContent())).from());
    return peer;
  }

  /** Connects to replica 1, and greets it as a version with these levels. */
  private RawPeer connect() throws IOException {
    RawPeer peer =
        new RawPeer(socketsOfTwo().createSocket(InetAddress.getLoopbackAddress(), ports.get(0)));
    var two = sender(TWO, "c", 0, MEMBERS);
    peer.write(RawPeer.bytesOf(new Greeting(two, ONE, 7)));
    return peer;
  }

  /** Reads the piece that this signal announces. Returns whether it is the last one. */
  private boolean readPiece(byte[] signal, RawPeer peer, ByteArrayOutputStream pieces)
      throws IOException {
    assertTrue(isSignal(signal, PIECE), () -> "a frame of " + signal.length + " bytes");
    pieces.writeBytes(peer.readContent());
    assertEquals(frameOf(LARGE).length - pieces.size(), valueOf(signal));
    return valueOf(signal) == 0;
  }

  /** Reads pieces up to the last one, and echoes each mark. */
  private void readTheRest(RawPeer peer, ByteArrayOutputStream pieces) throws IOException {
    for (boolean isWhole = false; !isWhole; ) {
      byte[] signal = peer.read();
      if (isSignal(signal, MARK)) {
        assertEquals(pieces.size(), valueOf(signal));
        peer.write(signal(ECHO, valueOf(signal)));
      } else {
        isWhole = readPiece(signal, peer, pieces);
      }
    }
  }

  private static Message submit(int size) {
    byte[] commands = new byte[size];
    new SplittableRandom(size).nextBytes(commands);
    return new Message.Submit(Bytes.of(commands));
  }

  private static Envelope<?> toTwo(Message message) {
    return envelope(ONE, TWO, message);
  }

  private static Envelope<?> toOne(Message message) {
    return envelope(TWO, ONE, message);
  }

  private static Envelope<?> envelope(ReplicaId from, ReplicaId to, Message message) {
    return new Envelope<>(from, to, 9, MEMBERS.mark(), message);
  }

  private byte[] frameOf(Message message) {
    ByteBuf frame = Unpooled.buffer();
    FrameCodec.write(9, MEMBERS.mark(), codec().encode(message), frame);
    return ByteBufUtil.getBytes(frame);
  }
}
