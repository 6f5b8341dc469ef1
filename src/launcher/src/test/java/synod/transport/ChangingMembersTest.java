package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;

/** Replicas join and leave while the others exchange messages. */
class ChangingMembersTest extends NetworkFixture {
  private static final String CLUSTER = "c";

  /** A replica with an epoch that the test can change. */
  private final class Replica {
    private final Recorder recorder = new Recorder();
    private final int id;
    private final long initialMark;
    private final AtomicReference<Epoch> epoch;
    private final TcpNetwork network;

    Replica(int id, Epoch first, Optional<Tls> tls) {
      this.id = id;
      this.initialMark = Epoch.of(first.voters()).mark();
      this.epoch = new AtomicReference<>(first);
      this.network = open(id, CLUSTER, epoch::get, tls, recorder);
    }

    void enter(Epoch next) {
      epoch.set(
          new Epoch(
              next.number(),
              next.first(),
              next.level(),
              initialMark,
              next.members(),
              next.quorums()));
      network.setMembers(TransportSettings.membersOf(next));
    }

    /** Repeats a message until it arrives. */
    void reaches(Replica other, String text) throws InterruptedException {
      Envelope<?> message = envelope(id, other.id, text);
      Envelope<?> received = sendUntilReceived(network, message, other.recorder);
      while (!received.equals(message)) {
        received = sendUntilReceived(network, message, other.recorder);
      }
    }
  }

  private Replica member(int id, int... members) {
    return new Replica(id, epoch(0, MAJORITY, members), Optional.empty());
  }

  /** It knows whom to ask for the log. */
  private Replica newcomer(int id, int... members) {
    Epoch known = Epoch.unknown(epoch(0, MAJORITY, members).members(), MAJORITY);
    return new Replica(id, known, Optional.empty());
  }

  @Test
  void aNewcomerGetsAnswers() throws InterruptedException {
    Replica one = member(1, 1, 2);
    Replica three = newcomer(3, 1, 2);

    three.reaches(one, "fetch");
    one.reaches(three, "slots");

    assertEquals(Map.of(THREE, PeerPort.address(ports.get(2))), one.network.guests());
    assertEquals(Map.of(), three.network.guests());
    assertEquals(Map.of(), one.network.refusals());
  }

  /** The connection between the other two carries all messages, and remains the same one. */
  @Test
  @Tag("full")
  void aMemberIsAddedAndRemovedWhileMessagesFlow() throws InterruptedException {
    Replica one = member(1, 1, 2);
    Replica two = member(2, 1, 2);
    Replica three = newcomer(3, 1, 2);
    one.reaches(two, "first");
    three.reaches(one, "fetch");
    List<Epoch> changes = List.of(epoch(1, MAJORITY, 1, 2, 3), epoch(2, MAJORITY, 1, 2));

    for (int i = 0; i < 3_000; i++) {
      if (i % 1_000 == 500 && i < 2_000) {
        Epoch next = changes.get(i / 1_000);
        List.of(one, two, three).forEach(replica -> replica.enter(next));
      }
      one.network.send(envelope(1, 2, "n" + i));
      one.network.send(envelope(1, 3, "n" + i));
    }

    List<Envelope<?>> received = new ArrayList<>();
    while (!received.contains(envelope(1, 2, "n2999"))) {
      received.add(next(two.recorder.messages));
    }
    received.removeIf(envelope(1, 2, "first")::equals);
    assertEquals(3_000, received.size());
    assertEquals(
        1,
        two.recorder.positions.stream()
            .map(at -> at.replaceAll(".* |\\..*", ""))
            .distinct()
            .count());
  }

  @Test
  void aGuestBecomesAMember() throws InterruptedException {
    Replica one = member(1, 1, 2);
    Replica three = newcomer(3, 1, 2);
    three.reaches(one, "fetch");
    one.reaches(three, "slots");

    one.enter(epoch(1, MAJORITY, 1, 2, 3));

    one.reaches(three, "accept");
    assertEquals(Map.of(), one.network.guests());
  }

  /** Else it would never learn that it was removed. */
  @Test
  void aFormerMemberGetsAnswers() throws InterruptedException {
    Replica one = member(1, 1, 2, 3);
    Replica three = member(3, 1, 2, 3);
    three.reaches(one, "accepted");

    one.enter(epoch(1, MAJORITY, 1, 2));

    three.reaches(one, "fetch");
    one.reaches(three, "slots");
    assertEquals(Set.of(THREE), one.network.guests().keySet());
  }

  /** Otherwise two former members would stay connected because the other one does. */
  @Test
  void aReplicaThatKnowsNoMemberHereIsNoGuest() throws IOException {
    Replica one = member(1, 1, 2);
    Greeting.Sender former = sender(THREE, CLUSTER, 1, members(MAJORITY, 2, 4));

    try (Socket socket = greeting(new Greeting(former, ONE, 7))) {
      assertEquals(0, socket.getInputStream().read(), "a sign of life");
    }

    assertEquals(Map.of(), one.network.guests());
  }

  @Test
  void refusesMoreGuestsThanItHasRoomFor() throws Exception {
    Replica one = member(1, 1, 2);
    List<Socket> guests = new ArrayList<>();
    for (int id = 3; id < 3 + Peers.MAX_GUESTS; id++) {
      guests.add(greeting(fromGuest(id, "127.0.0.1")));
      assertEquals(0, guests.getLast().getInputStream().read(), "a sign of life");
    }

    try (Socket late = greeting(fromGuest(99, "127.0.0.1"))) {
      assertTrue(late.getInputStream().readAllBytes().length > Integer.BYTES, "a greeting");
    }

    assertEquals(Peers.MAX_GUESTS, one.network.guests().size());
    for (Socket guest : guests) {
      guest.close();
    }
  }

  private Greeting fromGuest(int id, String host) {
    Greeting.Sender known = sender(THREE, CLUSTER, Epoch.UNKNOWN, MEMBERS);
    Epoch.Address address = new Epoch.Address(host, 0, ports.get(2), 0);
    return new Greeting(
        new Greeting.Sender(
            new ReplicaId(id), CLUSTER, known.levels(), known.epoch(), MEMBERS, address),
        ONE,
        7);
  }

  @Test
  void forgetsAGuestHalfAMinuteAfterItHasGone() {
    EventLoopThread loop = EventLoopThread.start("link-1");
    loops.add(loop);
    Peers peers = new Peers(ONE, at -> closed(loop, at));
    long second = TimeUnit.SECONDS.toNanos(1);
    Runnable visit =
        () -> {
          assertTrue(peers.welcome(fromGuest(3, "127.0.0.1").sender(), 0));
          peers.check(Set.of(THREE), 60 * second);
          peers.check(Set.of(), 90 * second);
          assertEquals(Set.of(THREE), peers.guests().keySet());

          peers.check(Set.of(), 91 * second);

          assertEquals(Map.of(), peers.guests());
          assertEquals(Optional.empty(), peers.to(THREE));
        };
    CompletableFuture.runAsync(visit, loop.executor()).join();
  }

  /** A connection that never connects. */
  private OutgoingConnection closed(EventLoopThread loop, TransportSettings.Member at) {
    TransportSettings settings =
        new TransportSettings(
            CLUSTER,
            ONE,
            PeerPort.address(1),
            () -> epoch(0, MAJORITY, 1, 2),
            1,
            1,
            Optional.empty());
    OutgoingConnection connection =
        new OutgoingConnection(
            loop,
            settings,
            at,
            new FrameCodec(new Plain()),
            new PeerCompatibility(settings),
            new Recorder());
    connection.close();
    return connection;
  }

  // ---------------------------------------------------------------- with TLS

  @Test
  @Tag("full")
  void theCertificateOfAGuestNamesTheHostOfItsGreeting(@TempDir Path directory) throws Exception {
    Authority authority = Authority.in(directory);
    authority.issue("replica-1", List.of("127.0.0.1"));
    authority.issue("replica-3", List.of("127.0.0.1"));
    Tls tls = Tls.forReplicas(PemFiles.ofReplica(directory, 1), "127.0.0.1", () -> true);
    Replica one = new Replica(1, epoch(0, MAJORITY, 1, 2), Optional.of(tls));
    PemFiles own = PemFiles.ofReplica(directory, 3);

    assertEquals(-1, answerTo(fromGuest(3, "localhost"), own));
    assertEquals(Map.of(), one.network.guests());
    assertEquals(0, answerTo(fromGuest(3, "127.0.0.1"), own));
    assertEquals(Set.of(THREE), one.network.guests().keySet());
    tls.close();
  }

  /** The first byte of the answer: 0 for a sign of life, -1 if the connection is closed. */
  private int answerTo(Greeting greeting, PemFiles files) throws IOException {
    var bytes = Unpooled.buffer();
    greeting.write(bytes);
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), ports.get(0));
        SSLSocket socket =
            (SSLSocket)
                files
                    .load()
                    .getSocketFactory()
                    .createSocket(plain, "127.0.0.1", plain.getPort(), true)) {
      socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
      socket.getOutputStream().write(ByteBufUtil.getBytes(bytes));
      return socket.getInputStream().read();
    }
  }
}
