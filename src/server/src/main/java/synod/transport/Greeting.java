package synod.transport;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import synod.base.Levels;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The first message on a connection. It tells about the sender what the receiver must know before
 * it listens, and where it can answer. A receiver that refuses the sender answers with its own
 * greeting, so that both ends can report the difference.
 *
 * <pre>
 *   SYNOD (5 bytes)   version (1)
 *   from (4)   to (4)   connection (8)
 *   lowest level (1)   highest level (1)
 *   number of the epoch (4)   quorum of phase 1 (4), of phase 2 (4)
 *   number of members (1), and each of them (4)
 *   artery port (2)   link port (2)   client port (2)
 *   host: length (2), and its bytes   name of the cluster: length (2), and its bytes
 *   an offer, if any: 0xF0 (1)   nonce (16)   location of the key: length (2), and its bytes
 *   fields of later versions, which this one ignores
 * </pre>
 *
 * @param to the replica that the sender expects at this address
 * @param connection a random name for this connection, which a trace uses at both ends
 * @param offer begins a {@link Handshake}
 */
record Greeting(Sender sender, ReplicaId to, long connection, Optional<Handshake.Offer> offer) {
  /** In bytes. Enough for {@link Epoch#MAX_MEMBERS} and long names. */
  static final int MAX_LENGTH = 8192;

  private static final byte[] MAGIC = "SYNOD".getBytes(StandardCharsets.US_ASCII);

  /**
   * Increase it with a change of the protocol, or of constants that all replicas must share, such
   * as {@link synod.paxos.proposer.ProposerSettings#MAX_OPEN}, if no {@link synod.base.Level}
   * covers it. Replicas with different numbers cannot work together.
   */
  private static final int VERSION = 10;

  private static final int OFFER = 0xF0;

  private static final int FIXED_FIELDS = 5 * Integer.BYTES + Long.BYTES + 3;

  /**
   * A replica as it describes itself.
   *
   * @param epoch the number of its epoch, {@link Epoch#UNKNOWN} for a newcomer
   * @param members those of that epoch, non-voting ones too; those that a newcomer asks for the log
   */
  record Sender(
      ReplicaId id,
      String cluster,
      Levels levels,
      int epoch,
      Members members,
      Epoch.Address address) {}

  Greeting(Sender sender, ReplicaId to, long connection) {
    this(sender, to, connection, Optional.empty());
  }

  Greeting with(Optional<Handshake.Offer> own) {
    return new Greeting(sender, to, connection, own);
  }

  ReplicaId from() {
    return sender.id();
  }

  // ---------------------------------------------------------------- writing

  void write(ByteBuf out) {
    int start = out.writerIndex();
    out.writeInt(0).writeBytes(MAGIC).writeByte(VERSION);
    out.writeInt(from().number()).writeInt(to.number()).writeLong(connection);
    out.writeByte(sender.levels().oldest()).writeByte(sender.levels().newest());
    Members members = sender.members();
    out.writeInt(sender.epoch());
    out.writeInt(members.quorums().phase1()).writeInt(members.quorums().phase2());
    out.writeByte(members.replicas().size());
    members.replicas().forEach(replica -> out.writeInt(replica.number()));
    Epoch.Address address = sender.address();
    out.writeShort(address.arteryPort()).writeShort(address.linkPort());
    out.writeShort(address.clientPort());
    write(address.host(), out);
    write(sender.cluster(), out);
    offer.ifPresent(own -> own.write(out.writeByte(OFFER)));
    out.setInt(start, out.writerIndex() - start - Integer.BYTES);
  }

  static void write(String text, ByteBuf out) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeShort(bytes.length).writeBytes(bytes);
  }

  // ---------------------------------------------------------------- reading

  /**
   * Decodes a greeting without its length.
   *
   * @throws IllegalArgumentException with a message for the log if it is invalid
   */
  static Greeting read(ByteBuf in) {
    if (in.readableBytes() < MAGIC.length + 1 || !isMagic(in)) {
      throw new IllegalArgumentException("it is no replica of Synod");
    }
    int version = in.readByte();
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "it speaks version " + version + " of the replicas' protocol, this one " + VERSION);
    }
    requireBytes(in, FIXED_FIELDS);
    ReplicaId from = new ReplicaId(in.readInt());
    ReplicaId to = new ReplicaId(in.readInt());
    long connection = in.readLong();
    Levels levels = new Levels(in.readUnsignedByte(), in.readUnsignedByte());
    int epoch = in.readInt();
    Members members = members(in);
    Epoch.Address address = address(in);
    Sender sender = new Sender(from, text(in), levels, epoch, members, address);
    boolean offers = in.isReadable() && in.readUnsignedByte() == OFFER;
    return new Greeting(
        sender, to, connection, offers ? Optional.of(Handshake.Offer.read(in)) : Optional.empty());
  }

  private static Members members(ByteBuf in) {
    int phase1 = in.readInt();
    int phase2 = in.readInt();
    int count = in.readUnsignedByte();
    if (phase1 < 1 || phase2 < 1 || count < 1) {
      throw new IllegalArgumentException("a greeting without members or quorums");
    }
    requireBytes(in, count * Integer.BYTES);
    List<ReplicaId> replicas = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      replicas.add(new ReplicaId(in.readInt()));
    }
    return new Members(replicas, new Quorums(phase1, phase2));
  }

  private static Epoch.Address address(ByteBuf in) {
    requireBytes(in, 3 * Short.BYTES);
    int arteryPort = in.readUnsignedShort();
    int linkPort = in.readUnsignedShort();
    int clientPort = in.readUnsignedShort();
    String host = text(in);
    // Java takes an empty host for this machine.
    if (host.isBlank() || host.chars().anyMatch(Character::isISOControl) || linkPort == 0) {
      throw new IllegalArgumentException("a greeting without an address");
    }
    return new Epoch.Address(host, arteryPort, linkPort, clientPort);
  }

  static String text(ByteBuf in) {
    requireBytes(in, Short.BYTES);
    int length = in.readUnsignedShort();
    requireBytes(in, length);
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }

  private static void requireBytes(ByteBuf in, int needed) {
    if (in.readableBytes() < needed) {
      throw new IllegalArgumentException("a greeting that is cut short");
    }
  }

  private static boolean isMagic(ByteBuf in) {
    byte[] start = new byte[MAGIC.length];
    in.readBytes(start);
    return Arrays.equals(start, MAGIC);
  }
}
