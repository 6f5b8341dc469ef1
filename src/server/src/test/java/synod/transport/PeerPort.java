package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import synod.base.Level;
import synod.base.Levels;
import synod.fixtures.FreePorts;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.replica.remote.WireCodec;

/** The port for replicas of replica 1, which the fuzzer talks to as replica 2. */
public final class PeerPort implements TcpNetwork.Listener {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final String CLUSTER = "fuzz";
  private static final WireCodec CODEC = new WireCodec();

  private final List<Integer> ports = FreePorts.find(2);

  static int open() {
    PeerPort port = new PeerPort();
    Epoch first =
        new Epoch(
            0,
            1,
            Level.FIRST,
            0,
            List.of(member(ONE, port.ports.get(0)), member(TWO, port.ports.get(1))),
            Quorums.majority(2));
    TransportSettings settings =
        new TransportSettings(
            CLUSTER,
            ONE,
            address(port.ports.get(0)),
            () -> first,
            1 << 20,
            1 << 20,
            Optional.empty());
    TcpNetwork.open(settings, CODEC, EventLoopThread.start("fuzz"), port);
    return port.ports.get(0);
  }

  static Epoch.Member member(ReplicaId id, int linkPort) {
    return new Epoch.Member(id, address(linkPort), 0, true, Optional.empty());
  }

  static Epoch.Address address(int linkPort) {
    return new Epoch.Address("127.0.0.1", 0, linkPort, 0);
  }

  /** What was understood can be said again. */
  @Override
  public void received(Envelope<?> envelope, long connection, long position) {
    CODEC.decode(CODEC.encode(envelope.message()));
  }

  static byte[] greeting() {
    return greeting(CLUSTER, 2);
  }

  /** From replica 2 to replica 1 of so many. */
  public static byte[] greeting(String cluster, int size) {
    ByteBuf out = Unpooled.buffer();
    List<ReplicaId> replicas = IntStream.rangeClosed(1, size).mapToObj(ReplicaId::new).toList();
    Members members = new Members(replicas, Quorums.majority(size));
    Levels levels = Levels.SPOKEN;
    new Greeting(new Greeting.Sender(TWO, cluster, levels, 0, members, address(2)), ONE, 7)
        .write(out);
    return ByteBufUtil.getBytes(out);
  }

  /** A frame with a right length and checksum. */
  static byte[] frame(byte[] message) {
    ByteBuf out = Unpooled.buffer();
    FrameCodec.write(9, 1, message, out);
    return ByteBufUtil.getBytes(out);
  }
}
