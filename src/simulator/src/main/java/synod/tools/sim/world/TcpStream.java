package synod.tools.sim.world;

import java.util.ArrayDeque;
import java.util.Deque;
import synod.transport.Packets;

/**
 * One direction of a TCP connection. Its bytes arrive in order, and queue at the sender without a
 * bound. They pass the sender's line and then the receiver's, in segments. Streams share a line
 * fairly, and a stream to a slow receiver leaves the rest of the sender's line to the others.
 */
final class TcpStream {
  /** A segment takes this long on the slower line, within the following bounds. */
  private static final int SEGMENTS_PER_SECOND = 500;

  private static final int MIN_SEGMENT = 1_500;
  private static final int MAX_SEGMENT = 64 << 10;

  /** The stream has at most so many segments between the two lines. */
  private static final int MAX_SEGMENTS = 3;

  /** A lost segment arrives so many microseconds later, and holds up those behind it. */
  private static final long RETRANSMISSION = 200_000;

  private final Timeline timeline;
  private final NetworkLine from;
  private final NetworkLine to;
  private final Deque<Write> writes = new ArrayDeque<>();
  private Packets packets = Packets.NONE;
  private long written;
  private long sent;
  private long lastArrival;
  private int segments;
  private boolean isSending;
  private boolean isStalled;
  private boolean isClosed;

  private record Write(long end, Runnable arrived) {}

  TcpStream(Timeline timeline, NetworkLine from, NetworkLine to) {
    this.timeline = timeline;
    this.from = from;
    this.to = to;
  }

  /** The time that a small packet takes, in microseconds. */
  long delay() {
    return from.delay() + to.delay();
  }

  Packets packets() {
    return packets;
  }

  /** The bytes that have not left the sender yet. */
  long queued() {
    return written - sent;
  }

  /** Queues bytes. The action runs when the last of them has arrived. */
  void write(int bytes, Runnable arrived) {
    written += bytes;
    writes.add(new Write(written, arrived));
    sendSegment();
  }

  /** While the stream is stalled, no further segment leaves. */
  void stall(boolean stalls) {
    isStalled = stalls;
    sendSegment();
  }

  /** Nothing arrives from now on. */
  void close() {
    isClosed = true;
    writes.clear();
  }

  private void sendSegment() {
    if (isSending || isStalled || isClosed || segments == MAX_SEGMENTS || queued() == 0) {
      return;
    }
    long bytes = Math.min(queued(), segmentSize());
    sent += bytes;
    long end = sent;
    segments++;
    isSending = true;
    timeline.at(
        from.up().add(bytes),
        () -> {
          isSending = false;
          timeline.at(to.down().add(bytes), () -> passed(end));
          sendSegment();
        });
  }

  private long segmentSize() {
    long rate = Math.min(from.up().rate(), to.down().rate());
    return Math.max(MIN_SEGMENT, Math.min(MAX_SEGMENT, rate / SEGMENTS_PER_SECOND));
  }

  private void passed(long end) {
    segments--;
    boolean isLost = from.losesPacket() || to.losesPacket();
    packets = new Packets(packets.sent() + 1, packets.retransmitted() + (isLost ? 1 : 0));
    lastArrival = Math.max(lastArrival, timeline.now() + delay() + (isLost ? RETRANSMISSION : 0));
    timeline.at(lastArrival, () -> arrived(end));
    sendSegment();
  }

  private void arrived(long end) {
    while (!writes.isEmpty() && writes.element().end() <= end) {
      writes.remove().arrived().run();
    }
  }
}
