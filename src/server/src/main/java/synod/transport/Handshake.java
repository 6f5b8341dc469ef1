package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
import synod.base.Bytes;
import synod.system.LinkKey;
import synod.transport.PairKey.Purpose;
import synod.transport.PeerTrust.Demand;

/**
 * The frames by which both ends of a link prove that they can read each other's {@link LinkKey}.
 *
 * <pre>
 *   connects                                                       listens
 *      |--- greeting, with an offer: nonce, location of the key -----&gt;|
 *      |&lt;-- challenge: PROOF, its own offer, demand, addresses, MAC --|
 *      |--- response: demand, MAC -----------------------------------&gt;|
 *      |--- messages ------------------------------------------------&gt;|
 * </pre>
 *
 * <p>Each MAC is that of a {@link PairKey} over all earlier bytes, so the nonces prevent a replay.
 * An end that cannot read the other's key sends zeros. The last release ignores the offer, and
 * answers with an echo.
 *
 * <p>A stranger on the port of a stopped member could pass the frames on to a real replica, and
 * then read the messages. So the challenge names the addresses of its sender. After the handshake,
 * the kernel keeps other users out of a loopback connection.
 */
final class Handshake {
  private static final byte[] MAGIC = "PROOF".getBytes(StandardCharsets.US_ASCII);
  private static final int NONCE_BYTES = 16;

  private Handshake() {}

  /**
   * The part of one end in a handshake.
   *
   * @param location see {@link LinkKey#location}
   */
  record Offer(Bytes nonce, String location) {
    static Offer of(LinkKey key) {
      byte[] nonce = new byte[NONCE_BYTES];
      new SecureRandom().nextBytes(nonce);
      return new Offer(Bytes.of(nonce), key.location());
    }

    void write(ByteBuf out) {
      Greeting.write(location, out.writeBytes(nonce.array()));
    }

    static Offer read(ByteBuf in) {
      return new Offer(bytes(in, NONCE_BYTES), Greeting.text(in));
    }
  }

  /**
   * The answer to an offer.
   *
   * @param configured the {@link #address} at which the other replicas look for the sender
   * @param actual the {@link #address} of its socket
   */
  record Challenge(Offer offer, Demand demand, String configured, String actual) {
    static boolean isIn(ByteBuf frame) {
      return frame.readableBytes() >= MAGIC.length
          && frame.slice(frame.readerIndex(), MAGIC.length).equals(Unpooled.wrappedBuffer(MAGIC));
    }

    /** Leaves the MAC in the buffer. */
    static Challenge read(ByteBuf in) {
      Offer offer = Offer.read(in.skipBytes(MAGIC.length));
      return new Challenge(offer, readDemand(in), Greeting.text(in), Greeting.text(in));
    }

    byte[] encode() {
      ByteBuf out = Unpooled.buffer().writeBytes(MAGIC);
      offer.write(out);
      Greeting.write(configured, out.writeBytes(encodeDemand(demand)));
      Greeting.write(actual, out);
      return ByteBufUtil.getBytes(out);
    }

    /** Whether its sender is the process that listens where this replica has connected. */
    boolean isFrom(TransportSettings.Member peer, SocketAddress connected) {
      return configured.equals(address(peer.host(), peer.port()))
          || actual.equals(address(connected));
    }
  }

  /**
   * What both ends sign.
   *
   * @param key empty if this end cannot read the key of the other
   * @param greeting as it was sent, without its length
   */
  record Transcript(Optional<PairKey> key, Bytes greeting, Challenge challenge) {
    ByteBuf challengeFrame() {
      return frame(Purpose.LISTENS, challenge.encode());
    }

    /** Checks the rest of a frame after {@link Challenge#read}. */
    boolean provesListener(ByteBuf mac) {
      return verify(Purpose.LISTENS, challenge.encode(), mac);
    }

    ByteBuf responseFrame(Demand demand) {
      return frame(Purpose.CONNECTS, encodeDemand(demand));
    }

    /** Returns the demand in a response; empty if the response proves nothing. */
    Optional<Demand> readResponse(ByteBuf frame) {
      return Optional.of(readDemand(frame))
          .filter(demand -> verify(Purpose.CONNECTS, encodeDemand(demand), frame));
    }

    Transcript withoutKey() {
      return new Transcript(Optional.empty(), greeting, challenge);
    }

    private ByteBuf frame(Purpose purpose, byte[] body) {
      byte[] mac = sign(purpose, body).orElse(new byte[PairKey.SIGNATURE_BYTES]);
      return Unpooled.buffer().writeInt(body.length + mac.length).writeBytes(body).writeBytes(mac);
    }

    private boolean verify(Purpose purpose, byte[] body, ByteBuf in) {
      byte[] mac = bytes(in, PairKey.SIGNATURE_BYTES).array();
      return sign(purpose, body).filter(right -> MessageDigest.isEqual(right, mac)).isPresent();
    }

    private Optional<byte[]> sign(Purpose purpose, byte[] body) {
      return key.map(pair -> pair.sign(purpose, greeting.array(), challenge.encode(), body));
    }
  }

  static String address(String host, int port) {
    return host + ":" + port;
  }

  static String address(SocketAddress socket) {
    InetSocketAddress at = (InetSocketAddress) socket;
    return address(at.getAddress().getHostAddress(), at.getPort());
  }

  @SuppressWarnings("EnumOrdinal")
  private static byte[] encodeDemand(Demand demand) {
    return new byte[] {(byte) demand.ordinal()};
  }

  @SuppressWarnings("EnumOrdinal")
  private static Demand readDemand(ByteBuf in) {
    int ordinal = bytes(in, 1).array()[0];
    if (ordinal < 0 || ordinal >= Demand.values().length) {
      throw new IllegalArgumentException("an unknown demand: " + ordinal);
    }
    return Demand.values()[ordinal];
  }

  private static Bytes bytes(ByteBuf in, int count) {
    if (in.readableBytes() < count) {
      throw new IllegalArgumentException("a handshake that is cut short");
    }
    return Bytes.of(ByteBufUtil.getBytes(in.readSlice(count)));
  }
}
