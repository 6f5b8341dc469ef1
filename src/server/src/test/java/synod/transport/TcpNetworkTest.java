package synod.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.base.Levels;
import synod.fixtures.FreePorts;
import synod.paxos.Envelope;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Two replicas on the loopback interface. */
class TcpNetworkTest extends NetworkFixture {
  @Test
  void deliversMessagesInOrderWithTheirSender() throws InterruptedException {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", new Recorder());
    open(2, "c", recorder);
    assertEquals(
        envelope(1, 2, "first"), sendUntilReceived(one, envelope(1, 2, "first"), recorder));

    for (int i = 0; i < 1_000; i++) {
      one.send(envelope(1, 2, "n" + i));
    }

    for (int i = 0; i < 1_000; i++) {
      Envelope<?> next = next(recorder.messages);
      while (next.equals(envelope(1, 2, "first"))) {
        next = next(recorder.messages);
      }
      assertEquals(envelope(1, 2, "n" + i), next);
    }
  }

  @Test
  void aMessageOfAnotherThreadLeavesBeforeTheNextTaskOfTheLoop() throws InterruptedException {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", new Recorder());
    open(2, "c", recorder);
    sendUntilReceived(one, envelope(1, 2, "first"), recorder);
    Semaphore tasks = new Semaphore(0);

    loops.get(0).run(tasks::acquireUninterruptibly);
    one.send(envelope(1, 2, "accepted"));
    loops.get(0).run(tasks::acquireUninterruptibly);
    tasks.release();

    try {
      Envelope<?> next = next(recorder.messages);
      while (next.equals(envelope(1, 2, "first"))) {
        next = next(recorder.messages);
      }
      assertEquals(envelope(1, 2, "accepted"), next);
    } finally {
      tasks.release();
    }
  }

  @Test
  void bothEndsAgreeOnTheConnectionAndPositionOfAMessage() throws InterruptedException {
    Recorder sender = new Recorder();
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", sender);
    TcpNetwork two = open(2, "c", recorder);
    sendUntilReceived(one, envelope(1, 2, "first"), recorder);
    two.close();
    Recorder again = new Recorder();
    open(2, "c", again);
    sendUntilReceived(one, envelope(1, 2, "second"), again);

    List<String> came = new ArrayList<>(recorder.positions);
    came.addAll(again.positions);

    List<String> sent = new ArrayList<>();
    while (!sent.containsAll(came)) {
      sent.add(next(sender.sent)); // may be reported after the other end has received it
    }
    assertEquals(sent.size(), sent.stream().distinct().count());
    assertTrue(
        came.stream().map(place -> place.replaceAll(".* |\\..*", "")).distinct().count() > 1);
  }

  @Test
  void reportsAMessageWithoutAConnectionAsLost() throws InterruptedException {
    Recorder sender = new Recorder();
    TcpNetwork one = open(1, "c", sender);

    one.send(envelope(1, 2, "into the void"));

    assertEquals(envelope(1, 2, "into the void"), next(sender.lost));
    assertEquals(0, sender.sent.size());
  }

  @Test
  void reconnectsToARestartedPeer() throws InterruptedException {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", recorder);
    TcpNetwork two = open(2, "c", new Recorder());
    sendUntilReceived(two, envelope(2, 1, "here"), recorder);
    Recorder again = new Recorder();

    two.close();

    open(2, "c", again);
    assertEquals(envelope(1, 2, "back"), sendUntilReceived(one, envelope(1, 2, "back"), again));
  }

  @Test
  void followsAMemberToItsNewAddress() throws InterruptedException {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", new Recorder());
    TcpNetwork two = open(2, "c", recorder);
    sendUntilReceived(one, envelope(1, 2, "there"), recorder);
    two.close();
    ports.set(1, FreePorts.find(1).get(0));
    Recorder moved = new Recorder();
    open(2, "c", moved);

    one.setMembers(addresses(1, 2));

    assertEquals(envelope(1, 2, "here"), sendUntilReceived(one, envelope(1, 2, "here"), moved));
  }

  @Test
  void sendsNothingToAFormerMember() throws InterruptedException {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", new Recorder());
    open(2, "c", recorder);
    sendUntilReceived(one, envelope(1, 2, "member"), recorder);

    one.setMembers(addresses(1));
    one.send(envelope(1, 2, "gone"));
    one.setMembers(addresses(1, 2));

    assertEquals(
        envelope(1, 2, "again"), sendUntilReceived(one, envelope(1, 2, "again"), recorder));
  }

  @Test
  void reportsAPeerWhoseProcessHasEnded() throws InterruptedException {
    Recorder recorder = new Recorder();
    Recorder ofTwo = new Recorder();
    TcpNetwork one = open(1, "c", recorder);
    TcpNetwork two = open(2, "c", ofTwo);
    // Only a link that has had a sign of life reports. The answer arrives after that sign.
    sendUntilReceived(one, envelope(1, 2, "there?"), ofTwo);
    sendUntilReceived(two, envelope(2, 1, "here"), recorder);

    two.close();

    assertEquals(new ReplicaId(2), next(recorder.stopped));
  }

  /** A peer that closes a connection and accepts the next one has not ended. */
  @Test
  void doesNotReportAPeerThatStillListens() throws Exception {
    Recorder recorder = new Recorder();
    open(1, "c", recorder);
    try (ServerSocket two = new ServerSocket(ports.get(1), 8, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 3; i++) {
        try (Socket connection = two.accept()) {
          connection.getOutputStream().write(RawPeer.signal(RawPeer.ECHO, 0));
          assertTrue(connection.getInputStream().read() >= 0, "a greeting");
        }
      }
      assertEquals(0, recorder.stopped.size());
    }
    assertEquals(new ReplicaId(2), next(recorder.stopped));
  }

  /** Each greeting has one mistake. The right one at the end is accepted. */
  @Test
  void refusesAWrongGreetingWithItsOwn() throws Exception {
    Recorder recorder = new Recorder();
    open(1, "c", recorder);

    List<Greeting> greetings =
        List.of(
            new Greeting(sender(TWO, "other", 0, MEMBERS), ONE, 7),
            new Greeting(sender(TWO, "c", 0, members(MAJORITY, 1, 2, 3)), ONE, 7),
            new Greeting(sender(TWO, "c", 0, members(new Quorums(2, 1), 1, 2)), ONE, 7),
            new Greeting(sender(TWO, "c", 0, MEMBERS), THREE, 7),
            new Greeting(sender(THREE, "c", 0, MEMBERS), ONE, 7),
            new Greeting(sender(ONE, "c", 0, MEMBERS), ONE, 7),
            new Greeting(sender(ONE, "c", 1, MEMBERS), ONE, 7));
    // All at once, since the replica closes refused connections only once a second.
    Deque<Socket> sockets = new ArrayDeque<>();
    for (Greeting wrong : greetings) {
      sockets.add(greeting(wrong));
    }

    for (Greeting wrong : greetings) {
      try (Socket socket = sockets.remove()) {
        ByteBuf answer = Unpooled.wrappedBuffer(socket.getInputStream().readAllBytes());
        assertEquals(answer.readInt(), answer.readableBytes());
        assertEquals(
            new Greeting(sender(ONE, "c", 0, MEMBERS), wrong.from(), 7), Greeting.read(answer));
      }
    }
    try (Socket socket = greeting(new Greeting(sender(TWO, "c", 0, MEMBERS), ONE, 7))) {
      ByteBuf frame =
          new FrameCodec(new Plain())
              .encode(envelope(2, 1, "well"), UnpooledByteBufAllocator.DEFAULT);
      socket.getOutputStream().write(ByteBufUtil.getBytes(frame));
      assertEquals(envelope(2, 1, "well"), next(recorder.messages));
    }
  }

  @Test
  void replicasWithDifferentQuorumsRefuseEachOther() throws Exception {
    Recorder recorder = new Recorder();
    TcpNetwork one = open(1, "c", recorder);
    TcpNetwork two = open(2, "c", new Quorums(2, 1), recorder);

    awaitRefusal(one, TWO, "it has the quorums 2 and 1, this one the quorums 2 and 2");
    awaitRefusal(two, ONE, "it has the quorums 2 and 2, this one the quorums 2 and 1");

    one.send(envelope(1, 2, "agree"));
    two.send(envelope(2, 1, "agree"));
    two.close();
    networks.remove(two);
    Recorder again = new Recorder();
    open(2, "c", again);
    assertEquals(envelope(1, 2, "same"), sendUntilReceived(one, envelope(1, 2, "same"), again));
    assertEquals(Map.of(), one.refusals());
    assertEquals(0, recorder.messages.size());
  }

  @Test
  void refusesAReplicaWithoutACommonLevel() throws Exception {
    TcpNetwork one = open(1, "c", new Recorder());
    Greeting.Sender known = sender(TWO, "c", 3, MEMBERS);
    Levels later = new Levels(Level.NEWEST + 1, Level.NEWEST + 2);
    Greeting.Sender newer =
        new Greeting.Sender(TWO, "c", later, known.epoch(), MEMBERS, known.address());

    try (Socket socket = greeting(new Greeting(newer, ONE, 7))) {
      assertTrue(socket.getInputStream().readAllBytes().length > 0, "its own greeting");
    }

    awaitRefusal(
        one,
        TWO,
        String.format(
            Locale.ROOT,
            "it speaks levels %d to %d of the log, this one %s: upgrade one version after the",
            Level.NEWEST + 1,
            Level.NEWEST + 2,
            Levels.SPOKEN));
  }

  /** An earlier version, or a replica with other settings, may have put it into the log. */
  @Test
  void carriesASlotThatIsLargerThanAnyCommandMayBe() throws Exception {
    Recorder recorder = new Recorder();
    open(1, "c", recorder);
    TcpNetwork two = open(2, "c", new Recorder());
    var large = new Envelope<>(TWO, ONE, 9, MEMBERS.mark(), learned(new byte[5 * MAX_MESSAGE]));

    assertEquals(large, sendUntilReceived(two, large, recorder));
  }

  /** Invalid input affects only its own connection. */
  @Test
  void closesAConnectionAfterInvalidInput() throws Exception {
    Recorder recorder = new Recorder();
    open(1, "c", recorder);
    TcpNetwork two = open(2, "c", new Recorder());
    List<byte[]> strange =
        List.of(
            "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII),
            ByteBuffer.allocate(8).putInt(-1).putInt(7).array(),
            ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).putInt(7).array(),
            ByteBuffer.allocate(64).putInt(60).array());

    for (byte[] bytes : strange) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(0))) {
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        socket.getOutputStream().write(bytes);
        assertTrue(isClosed(socket));
      }
    }

    assertEquals(
        envelope(2, 1, "still"), sendUntilReceived(two, envelope(2, 1, "still"), recorder));
  }

  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (java.net.SocketException reset) {
      return true;
    }
  }

  /** A restarted replica needs its port again at once. */
  @Test
  void thePortIsFreeAfterClose() {
    for (int i = 0; i < 200; i++) {
      TcpNetwork network = open(1, "c", new Recorder());
      network.close();
      networks.remove(network);
    }
  }

  @Test
  void namesAPortThatIsInUse() {
    open(1, "c", new Recorder());

    TcpNetwork.ListenException error =
        assertThrows(TcpNetwork.ListenException.class, () -> open(1, "c", new Recorder()));

    assertTrue(String.valueOf(error.getMessage()).contains("127.0.0.1:" + ports.get(0)));
  }
}
