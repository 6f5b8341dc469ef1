package synod.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.paxos.Envelope;

/** Both ends of a link release each buffer, however a message or the connection ends. */
class LinkBuffersTest extends NetworkFixture {
  private static final int MAX_QUEUE = 250_000;
  private static final Envelope<?> LARGE = envelope(2, 1, "x".repeat(200_000));

  private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
  private final EmbeddedChannel sending = new EmbeddedChannel();
  private final EmbeddedChannel receiving = new EmbeddedChannel();
  private final FrameCodec frames = new FrameCodec(new Plain());
  private final Recorder recorder = new Recorder();
  private final LinkWriter writer = new LinkWriter(sending, frames, recorder, MAX_QUEUE);

  @BeforeEach
  void connect() {
    sending.config().setAllocator(buffers);
    receiving.config().setAllocator(buffers);
    receiving
        .pipeline()
        .addLast(IncomingConnection.framing(Greeting.MAX_LENGTH))
        .addLast(new IncomingConnection(open(1, "c", recorder), receiving));
    arrive(RawPeer.bytesOf(new Greeting(sender(TWO, "c", 0, MEMBERS), ONE, 7)));
  }

  /** The receiver shares state with its network, so it runs on the event loop of that. */
  private void arrive(byte[] bytes) {
    ByteBuf buffer = buffers.buffer().writeBytes(bytes);
    loops.get(0).call(() -> receiving.writeInbound(buffer));
  }

  /** Passes the echoes to the sender, and then its bytes to the receiver. */
  private void roundTrip() {
    for (ByteBuf echo = receiving.readOutbound(); echo != null; echo = receiving.readOutbound()) {
      writer.link().echoed(RawPeer.valueOf(take(echo)), 0);
    }
    writer.flush();
    for (ByteBuf sent = sending.readOutbound(); sent != null; sent = sending.readOutbound()) {
      arrive(take(sent));
    }
  }

  private static byte[] take(ByteBuf buffer) {
    byte[] bytes = ByteBufUtil.getBytes(buffer);
    buffer.release();
    return bytes;
  }

  private long usedBytes() {
    return buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory();
  }

  private void closeAndCheck() {
    sending.finishAndReleaseAll();
    writer.link().close();
    frames.forget();
    loops.get(0).call(receiving::finishAndReleaseAll);
    assertEquals(0, usedBytes());
  }

  @Test
  void aDeliveredMessageLeavesNoBufferWhileTheConnectionLasts() {
    writer.send(LARGE, 0);
    for (int i = 0; i < 20; i++) {
      roundTrip();
    }
    frames.forget();

    assertEquals(List.of(LARGE), List.copyOf(recorder.messages));
    assertEquals(0, usedBytes());
    closeAndCheck();
  }

  @Test
  void aConnectionBreaksInTheMiddleOfAMessage() {
    writer.send(LARGE, 0);
    writer.send(envelope(2, 1, "next"), 0);
    roundTrip();
    assertFalse(recorder.pieces.isEmpty());
    assertTrue(usedBytes() > 200_000);

    closeAndCheck();

    assertEquals(2, recorder.lost.size());
  }

  @Test
  void aFullQueueDropsAMessage() {
    for (int i = 0; i < 3; i++) {
      writer.send(envelope(2, 1, i + "x".repeat(200_000)), 0);
    }
    assertEquals(1, recorder.lost.size());

    closeAndCheck();
  }

  @Test
  void thePiecesMakeNoValidMessage() {
    byte[] garbage = "?".repeat(1_000).getBytes(US_ASCII);
    arrive(RawPeer.join(RawPeer.piece(garbage, 0, 500), RawPeer.piece(garbage, 500, 1_000)));
    assertFalse(receiving.isOpen());

    closeAndCheck();
  }
}
