package synod.tools.sim.world;

import synod.paxos.Message;
import synod.paxos.flow.Link;
import synod.tools.sim.script.Knob;
import synod.transport.Packets;

/**
 * The connection from one process to another, in a world with {@link Knob#BANDWIDTH}: the {@link
 * Link} of production on a {@link TcpStream}. It stalls while its direction is cut. It breaks when
 * that lasts, or when the receiver ends.
 */
final class SimulatedConnection {
  /** In microseconds: a server closes a connection after this time without a sign of life. */
  private static final long TIMEOUT = 3_000_000;

  private static final int HEADER_BYTES = 24;
  private static final int SIGNAL_BYTES = 13;

  private final World world;
  private final SimulatedProcess sender;
  private final SimulatedProcess receiver;
  private final TcpStream stream;
  private final Link link;
  private long uncutAt;
  private boolean isClosed;

  /** A message on its way. One of the two actions runs, unless the connection breaks under it. */
  record Transit(Message message, int bytes, Runnable arrived, Runnable lost) {}

  SimulatedConnection(SimulatedProcess sender, SimulatedProcess receiver) {
    this.world = sender.machine().world();
    this.sender = sender;
    this.receiver = receiver;
    this.stream =
        new TcpStream(world.timeline(), sender.machine().line(), receiver.machine().line());
    this.link = new Link(this::mark, world.settings().maxLinkQueue());
    this.uncutAt = world.timeline().now();
    mark(0);
  }

  Link link() {
    return link;
  }

  Packets packets() {
    return stream.packets();
  }

  private void mark(long position) {
    stream.write(SIGNAL_BYTES, () -> reply(() -> link.echoed(position, sender.loop().nowMs())));
  }

  /** The receiver's event loop answers, and the sender's takes the answer. */
  private void reply(Runnable atSender) {
    Runnable arrival = () -> sender.loop().inNextPass(() -> unlessClosed(atSender));
    receiver.loop().inNextPass(() -> world.timeline().in(stream.delay(), arrival));
  }

  private void unlessClosed(Runnable step) {
    if (!isClosed) {
      step.run();
    }
  }

  /** Follows the faults of the world, and returns whether the connection is still open. */
  boolean check() {
    boolean isCut = world.network().isCut(sender.machine().self(), receiver.machine().self());
    uncutAt = isCut ? uncutAt : world.timeline().now();
    stream.stall(isCut);
    if (receiver.hasEnded() || world.timeline().now() - uncutAt > TIMEOUT) {
      close();
    }
    return !isClosed;
  }

  void close() {
    isClosed = true;
    stream.close();
    link.close();
  }

  void send(Transit transit) {
    link.send(new Encoded(transit), sender.loop().nowMs());
  }

  private final class Encoded implements Link.Frame {
    private final Transit transit;

    Encoded(Transit transit) {
      this.transit = transit;
    }

    @Override
    public Message message() {
      return transit.message();
    }

    @Override
    public int size() {
      return HEADER_BYTES + transit.bytes();
    }

    @Override
    public void write(int offset, int length) {
      boolean isLast = offset + length == size();
      boolean isPiece = length < size();
      stream.write(
          length + (isPiece ? SIGNAL_BYTES : 0),
          () -> {
            if (isPiece) {
              receiver.receivePiece(sender.machine().self(), isLast);
            }
            if (isLast) {
              transit.arrived().run();
            }
          });
    }

    @Override
    public void drop() {
      transit.lost().run();
    }
  }
}
