package synod.transport;

import static synod.fixtures.Waits.awaitUntil;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Levels;
import synod.fixtures.FreePorts;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Replicas on the loopback interface. */
abstract class NetworkFixture {
  static final long TIMEOUT_SECONDS = 60;
  static final int MAX_MESSAGE = 1 << 20;
  static final Quorums MAJORITY = Quorums.majority(2);
  static final Members MEMBERS = members(MAJORITY, 1, 2);

  final List<Integer> ports = new ArrayList<>(FreePorts.find(3));
  final List<EventLoopThread> loops = new ArrayList<>();
  final List<TcpNetwork> networks = new ArrayList<>();

  static final ReplicaId ONE = new ReplicaId(1);
  static final ReplicaId TWO = new ReplicaId(2);
  static final ReplicaId THREE = new ReplicaId(3);

  static Members members(Quorums quorums, int... replicas) {
    return new Members(IntStream.of(replicas).mapToObj(ReplicaId::new).toList(), quorums);
  }

  /** Records the calls at one end. */
  static final class Recorder implements TcpNetwork.Listener {
    final BlockingQueue<Envelope<?>> messages = new LinkedBlockingQueue<>();
    final BlockingQueue<ReplicaId> stopped = new LinkedBlockingQueue<>();
    final BlockingQueue<String> positions = new LinkedBlockingQueue<>();
    final BlockingQueue<String> sent = new LinkedBlockingQueue<>();
    final BlockingQueue<Envelope<?>> lost = new LinkedBlockingQueue<>();

    /** For each piece, whether it was the last one. */
    final BlockingQueue<Boolean> pieces = new LinkedBlockingQueue<>();

    volatile boolean peersAreBusy;

    @Override
    public boolean isBusy(ReplicaId peer) {
      return peersAreBusy;
    }

    @Override
    public void received(Envelope<?> envelope, long connection, long position) {
      // First, since a test that has received the message reads its position at once.
      positions.add(envelope.message() + " " + connection + "." + position);
      messages.add(envelope);
    }

    @Override
    public void receivedPiece(ReplicaId peer, boolean isLast) {
      pieces.add(isLast);
    }

    @Override
    public void sent(Envelope<?> envelope, long connection, long position) {
      sent.add(envelope.message() + " " + connection + "." + position);
    }

    @Override
    public void lost(Envelope<?> envelope) {
      lost.add(envelope);
    }

    @Override
    public void stopped(ReplicaId peer) {
      stopped.add(peer);
    }
  }

  /** A submit is its commands. A slot that was learned is its commands after a zero. */
  static final class Plain implements TcpNetwork.MessageCodec {
    @Override
    public byte[] encode(Message message) {
      if (message instanceof Message.Learned learned) {
        byte[] commands = learned.batches().get(0).commands().array();
        return ByteBuffer.allocate(1 + commands.length).put((byte) 0).put(commands).array();
      }
      return ((Message.Submit) message).commands().array();
    }

    @Override
    public Message decode(byte[] bytes) {
      return bytes.length > 0 && bytes[0] == 0
          ? learned(Arrays.copyOfRange(bytes, 1, bytes.length))
          : new Message.Submit(Bytes.of(bytes));
    }
  }

  TcpNetwork.MessageCodec codec() {
    return new Plain();
  }

  static Message learned(byte[] commands) {
    return new Message.Learned(1, List.of(new Batch(0, Bytes.of(commands))), 1);
  }

  @AfterEach
  void close() {
    networks.forEach(TcpNetwork::close);
    loops.forEach(EventLoopThread::close);
  }

  TcpNetwork open(int id, String cluster, Recorder recorder) {
    return open(id, cluster, MAJORITY, recorder);
  }

  TcpNetwork open(int id, String cluster, Quorums quorums, Recorder recorder) {
    Epoch first = epoch(0, quorums, 1, 2);
    return open(id, cluster, () -> first, Optional.empty(), recorder);
  }

  TcpNetwork open(
      int id, String cluster, Supplier<Epoch> epoch, Optional<Tls> tls, Recorder recorder) {
    EventLoopThread loop = EventLoopThread.start("link-" + id);
    loops.add(loop);
    TransportSettings settings =
        new TransportSettings(
            cluster,
            new ReplicaId(id),
            PeerPort.address(ports.get(id - 1)),
            epoch,
            4 << 20,
            MAX_MESSAGE,
            tls);
    TcpNetwork network = TcpNetwork.open(settings, codec(), loop, recorder);
    networks.add(network);
    network.connect();
    return network;
  }

  Epoch epoch(int number, Quorums quorums, int... ids) {
    List<Epoch.Member> members =
        IntStream.of(ids)
            .mapToObj(id -> PeerPort.member(new ReplicaId(id), ports.get(id - 1)))
            .toList();
    return new Epoch(number, 1, Level.NEWEST, 0, members, quorums);
  }

  List<TransportSettings.Member> addresses(int... ids) {
    return TransportSettings.membersOf(epoch(1, MAJORITY, ids));
  }

  static Envelope<?> envelope(int from, int to, String text) {
    return new Envelope<>(
        new ReplicaId(from),
        new ReplicaId(to),
        9,
        MEMBERS.mark(),
        new Message.Submit(Bytes.utf8(text)));
  }

  /** Repeats the message until it arrives, since it is lost while there is no connection. */
  static Envelope<?> sendUntilReceived(TcpNetwork from, Envelope<?> message, Recorder by)
      throws InterruptedException {
    for (int tenths = 0; tenths < 10 * TIMEOUT_SECONDS; tenths++) {
      from.send(message);
      Envelope<?> received = by.messages.poll(100, TimeUnit.MILLISECONDS);
      if (received != null) {
        return received;
      }
    }
    throw new AssertionError("not received: " + message);
  }

  static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("nothing came");
    }
    return next;
  }

  static void awaitRefusal(TcpNetwork at, ReplicaId of, String why) {
    awaitUntil(
        () -> "'" + why + "' among " + at.refusals(),
        () -> at.refusals().getOrDefault(of, "").startsWith(why));
  }

  Greeting.Sender sender(ReplicaId id, String cluster, int epoch, Members members) {
    Levels levels = Levels.SPOKEN;
    Epoch.Address address = PeerPort.address(ports.get(id.number() - 1));
    return new Greeting.Sender(id, cluster, levels, epoch, members, address);
  }

  Socket greeting(Greeting greeting) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(0));
    socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
    ByteBuf bytes = Unpooled.buffer();
    greeting.write(bytes);
    socket.getOutputStream().write(ByteBufUtil.getBytes(bytes));
    return socket;
  }
}
