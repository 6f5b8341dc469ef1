package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.fixtures.Relay;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.system.LinkKey;
import synod.transport.PeerTrust.Demand;

/** Links without certificates. A deleted key stands for one that a peer may not read. */
@Tag("full")
class PeerTrustTest extends NetworkFixture {
  private static final String CANNOT_READ = "the store has a password, and the two replicas cannot";
  private static final String NO_PROOF = "the store has a password, and the peer does not prove";

  private final Recorder atOne = new Recorder();
  private final Recorder atTwo = new Recorder();
  private final List<PeerTrust> trusts = new ArrayList<>();

  @TempDir Path data;

  @AfterEach
  void closeTrusts() {
    trusts.forEach(PeerTrust::close);
  }

  private LinkKey key(int id) throws IOException {
    return LinkKey.create(Files.createDirectories(data.resolve("replica " + id)));
  }

  private LinkKey hiddenKey(int id) throws IOException {
    LinkKey key = key(id);
    key.close();
    return key;
  }

  private static PeerTrust demanding(LinkKey key, Demand demand) {
    return PeerTrust.demanding(key, () -> demand);
  }

  private TcpNetwork open(int id, PeerTrust trust, Recorder recorder) {
    return open(id, trust, epoch(1, MAJORITY, 1, 2), recorder);
  }

  private TcpNetwork open(int id, PeerTrust trust, Epoch epoch, Recorder recorder) {
    EventLoopThread loop = EventLoopThread.start("link-" + id);
    loops.add(loop);
    trusts.add(trust);
    ReplicaId self = new ReplicaId(id);
    Epoch.Address address = PeerPort.address(ports.get(id - 1));
    var listen = TransportSettings.Member.of(self, address);
    var settings =
        new TransportSettings(
            "test", self, address, listen, () -> epoch, 4 << 20, 1 << 20, Optional.empty(), trust);
    TcpNetwork network = TcpNetwork.open(settings, codec(), loop, recorder);
    networks.add(network);
    network.connect();
    return network;
  }

  private void assertTalk(TcpNetwork one, TcpNetwork two) throws InterruptedException {
    assertEquals(envelope(1, 2, "a"), sendUntilReceived(one, envelope(1, 2, "a"), atTwo));
    assertEquals(envelope(2, 1, "b"), sendUntilReceived(two, envelope(2, 1, "b"), atOne));
  }

  private void assertSendsNothingToTwo(TcpNetwork one) throws InterruptedException {
    atOne.lost.clear();
    one.send(envelope(1, 2, "card"));
    assertEquals(envelope(1, 2, "card"), next(atOne.lost));
  }

  @ParameterizedTest
  @EnumSource(Demand.class)
  void replicasOfOneUserTalk(Demand demand) throws Exception {
    assertTalk(
        open(1, demanding(key(1), demand), atOne), open(2, demanding(key(2), demand), atTwo));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void bothEndsNameTheCauseIfAKeyIsUnreadable(int hidden) throws Exception {
    TcpNetwork one = open(1, demanding(hidden == 1 ? hiddenKey(1) : key(1), Demand.OF_ALL), atOne);
    TcpNetwork two = open(2, demanding(hidden == 2 ? hiddenKey(2) : key(2), Demand.NONE), atTwo);

    awaitRefusal(one, TWO, CANNOT_READ);
    awaitRefusal(two, ONE, CANNOT_READ);

    assertSendsNothingToTwo(one);
    assertEquals(List.of(), one.announced(TWO));
  }

  @Test
  void anotherUserBecomesNoGuest() throws Exception {
    TcpNetwork one = open(1, demanding(hiddenKey(1), Demand.OF_ALL), atOne);

    open(3, PeerTrust.insecure(key(3)), epoch(1, MAJORITY, 1, 3), new Recorder());

    awaitRefusal(one, THREE, CANNOT_READ);
    assertEquals(Map.of(), one.guests());
  }

  @Test
  void differentUsersTalkWithoutAPassword() throws Exception {
    assertTalk(
        open(1, demanding(hiddenKey(1), Demand.NONE), atOne),
        open(2, PeerTrust.insecure(hiddenKey(2)), atTwo));
  }

  @Test
  void anInsecureReplicaStillProvesItself() throws Exception {
    assertTalk(
        open(1, demanding(key(1), Demand.OF_ALL), atOne),
        open(2, PeerTrust.insecure(key(2)), atTwo));
  }

  @Test
  void aPeerWithoutAHandshakeLosesItsOpenLinksWithThePassword() throws Exception {
    AtomicReference<Demand> demand = new AtomicReference<>(Demand.NONE);
    TcpNetwork one = open(1, PeerTrust.demanding(key(1), demand::get), atOne);
    TcpNetwork old = open(2, PeerTrust.withoutKey(), atTwo);
    assertTalk(one, old);

    demand.set(Demand.OF_ALL);

    assertSendsNothingToTwo(one);
    old.send(envelope(2, 1, "forged"));
    awaitUntil("its connection is closed", () -> one.announced(TWO).isEmpty());
    awaitRefusal(one, TWO, NO_PROOF);
    assertFalse(atOne.messages.contains(envelope(2, 1, "forged")));
  }

  @Test
  void anEmptyReplicaTakesTheDemandOfAProvenPeer() throws Exception {
    TcpNetwork empty = open(1, demanding(key(1), Demand.NONE), atOne);
    assertTalk(empty, open(2, demanding(key(2), Demand.OF_ALL), atTwo));

    open(3, PeerTrust.withoutKey(), epoch(1, MAJORITY, 1, 3), new Recorder());

    awaitRefusal(empty, THREE, NO_PROOF);
  }

  /** The port of replica 2 passes all bytes on to a replica 2 that listens elsewhere. */
  @Test
  void aRelayOnAMembersPortGetsNoMessage() throws Exception {
    open(2, demanding(key(2), Demand.OF_ALL), epoch(1, MAJORITY, 2, 3), atTwo);
    try (Relay relay = new Relay(ports.get(1))) {
      ports.set(1, relay.port());
      TcpNetwork one = open(1, demanding(key(1), Demand.OF_ALL), atOne);

      awaitRefusal(one, TWO, CANNOT_READ);

      assertSendsNothingToTwo(one);
    }
  }

  @Test
  void aResponseIsValidOnlyForItsOwnChallenge() throws Exception {
    LinkKey ofOne = key(1);
    LinkKey ofTwo = key(2);
    TcpNetwork one = open(1, demanding(ofOne, Demand.OF_ALL), atOne);
    Greeting greeting =
        new Greeting(sender(TWO, "test", 1, MEMBERS), ONE, 7)
            .with(Optional.of(Handshake.Offer.of(ofTwo)));
    ByteBuf sent = Unpooled.buffer();
    greeting.write(sent);
    byte[] response;
    try (Socket first = greeting(greeting)) {
      var transcript =
          new Handshake.Transcript(
              Optional.of(new PairKey(ofOne.secret(), ofTwo.secret())),
              Bytes.of(ByteBufUtil.getBytes(sent.skipBytes(Integer.BYTES))),
              challenge(first));
      response = ByteBufUtil.getBytes(transcript.responseFrame(Demand.NONE));
      first.getOutputStream().write(response);
      awaitUntil("it is admitted", () -> !one.announced(TWO).isEmpty());
    }

    try (Socket second = greeting(greeting)) {
      var unused = challenge(second);
      second.getOutputStream().write(response);

      awaitRefusal(one, TWO, CANNOT_READ);
    }
  }

  private static Handshake.Challenge challenge(Socket from) throws IOException {
    DataInputStream in = new DataInputStream(from.getInputStream());
    return Handshake.Challenge.read(Unpooled.wrappedBuffer(in.readNBytes(in.readInt())));
  }

  @Test
  void aSealCoversItsMessage() throws Exception {
    PeerTrust ofOne = demanding(key(1), Demand.OF_ALL);
    PeerTrust ofTwo = demanding(key(2), Demand.OF_ALL);
    assertTalk(open(1, ofOne, atOne), open(2, ofTwo, atTwo));

    byte[] seal = ofOne.seal(TWO, new byte[] {1}).orElseThrow();

    assertTrue(ofTwo.hasSealed(ONE, new byte[] {1}, seal));
    assertFalse(ofTwo.hasSealed(ONE, new byte[] {2}, seal));
    assertFalse(ofTwo.hasSealed(THREE, new byte[] {1}, seal));
  }

  @Test
  void onlyAKeyFileIsRead() throws IOException {
    LinkKey own = key(1);
    Path other = Files.write(data.resolve("other"), new byte[32]);
    Path directory = Files.createDirectory(data.resolve(LinkKey.FILE));

    for (String location :
        List.of("", "file:", "file: x", "jar:x", other.toUri() + "", directory.toUri() + "")) {
      assertTrue(own.readOther(location).isEmpty(), location);
    }
  }
}
