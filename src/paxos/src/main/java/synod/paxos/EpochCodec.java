package synod.paxos;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;

/**
 * Encodes an {@link Epoch}, as the log and the state hold it.
 *
 * <pre>
 *   0 (1 byte)   format (1)   number (4)   first slot (8)   level (1)   initial mark (8)
 *   quorum of phase 1 (4), of phase 2 (4)   number of members (4), and for each of them:
 *     id (4)   artery-port (4)   link-port (4)   client port (4)   priority (4)   votes (1)
 *     directory (8)   incarnation (8)   length of the host (4)   host
 *   in the formats 3 and 4, for each member again, where clients find it:
 *     client port (4), or 0 and nothing more   sentinel port (4)   length of the host (4)   host
 * </pre>
 *
 * The first byte tells a change from the commands of clients, which begin with their length. The
 * format is 1, or 2 for an epoch with leases, which versions without leases must not take. It is
 * greater by 2 if a member has an announced address.
 */
final class EpochCodec {
  private static final byte FORMAT = 1;
  private static final byte FORMAT_WITH_LEASES = 2;
  private static final byte WITH_ANNOUNCED = 2;
  private static final int SIZE = 3 + 2 * Long.BYTES + 4 * Integer.BYTES;
  private static final int SIZE_OF_MEMBER = 1 + 2 * Long.BYTES + 6 * Integer.BYTES;

  private EpochCodec() {}

  static Bytes encode(Epoch epoch) {
    List<Bytes> hosts =
        epoch.members().stream().map(member -> Bytes.utf8(member.address().host())).toList();
    int hostBytes = hosts.stream().mapToInt(Bytes::size).sum();
    byte[] announced = announced(epoch.members());
    byte[] array =
        new byte[SIZE + epoch.members().size() * SIZE_OF_MEMBER + hostBytes + announced.length];
    ByteBuffer to = ByteBuffer.wrap(array);
    int format = epoch.leases() ? FORMAT_WITH_LEASES : FORMAT;
    to.put((byte) 0).put((byte) (announced.length == 0 ? format : format + WITH_ANNOUNCED));
    to.putInt(epoch.number()).putLong(epoch.first());
    to.put((byte) epoch.level()).putLong(epoch.initialMark());
    to.putInt(epoch.quorums().phase1()).putInt(epoch.quorums().phase2());
    to.putInt(epoch.members().size());
    for (int i = 0; i < hosts.size(); i++) {
      put(epoch.members().get(i), hosts.get(i), to);
    }
    to.put(announced);
    return Bytes.of(array);
  }

  /** Encodes the addresses announced to clients. The result is empty if no member has one. */
  private static byte[] announced(List<Epoch.Member> members) {
    if (members.stream().allMatch(member -> member.announced().isEmpty())) {
      return new byte[0];
    }
    List<byte[]> parts =
        members.stream()
            .map(one -> one.announced().map(EpochCodec::encode).orElse(new byte[Integer.BYTES]))
            .toList();
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
    parts.forEach(all::put);
    return all.array();
  }

  private static byte[] encode(Epoch.Announced at) {
    Bytes host = Bytes.utf8(at.host());
    ByteBuffer to = ByteBuffer.allocate(3 * Integer.BYTES + host.size());
    to.putInt(at.clientPort()).putInt(at.sentinelPort());
    return to.putInt(host.size()).put(host.array()).array();
  }

  private static void put(Epoch.Member member, Bytes host, ByteBuffer to) {
    Epoch.Address at = member.address();
    to.putInt(member.id().number());
    to.putInt(at.arteryPort()).putInt(at.linkPort()).putInt(at.clientPort());
    to.putInt(member.priority()).put((byte) (member.votes() ? 1 : 0));
    to.putLong(member.disk().map(Incarnation::directory).orElse(0L));
    to.putLong(member.disk().map(Incarnation::number).orElse(0L));
    to.putInt(host.size()).put(host.array());
  }

  /**
   * Decodes an epoch.
   *
   * @throws IllegalArgumentException if the bytes are damaged
   */
  static Epoch decode(Bytes bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes.array());
    try {
      int written = from.get() == 0 ? from.get() : 0;
      int format = written > FORMAT_WITH_LEASES ? written - WITH_ANNOUNCED : written;
      if (format != FORMAT && format != FORMAT_WITH_LEASES) {
        throw new IllegalArgumentException("a change of the members in an unknown format");
      }
      int number = from.getInt();
      long first = from.getLong();
      int level = from.get();
      long initialMark = from.getLong();
      Quorums quorums = new Quorums(from.getInt(), from.getInt());
      List<Epoch.Member> members = new ArrayList<>();
      for (int left = from.getInt(); left > 0; left--) {
        members.add(member(from));
      }
      if (written != format) {
        members.replaceAll(member -> withAnnounced(member, from));
      }
      return new Epoch(
          number, first, level, initialMark, members, quorums, format == FORMAT_WITH_LEASES);
    } catch (BufferUnderflowException | Invariant.Violation e) {
      throw new IllegalArgumentException("a damaged change of the members", e);
    }
  }

  private static Epoch.Member member(ByteBuffer from) {
    ReplicaId id = new ReplicaId(from.getInt());
    int arteryPort = from.getInt();
    int linkPort = from.getInt();
    int clientPort = from.getInt();
    int priority = from.getInt();
    boolean votes = from.get() != 0;
    long directory = from.getLong();
    long process = from.getLong();
    return new Epoch.Member(
        id,
        new Epoch.Address(host(from), arteryPort, linkPort, clientPort),
        priority,
        votes,
        directory == 0 ? Optional.empty() : Optional.of(new Incarnation(directory, process)));
  }

  private static Epoch.Member withAnnounced(Epoch.Member one, ByteBuffer from) {
    int clientPort = from.getInt();
    if (clientPort == 0) {
      return one;
    }
    int sentinelPort = from.getInt();
    var announced = Optional.of(new Epoch.Announced(host(from), clientPort, sentinelPort));
    return new Epoch.Member(
        one.id(), one.address(), one.priority(), one.votes(), one.disk(), announced);
  }

  private static String host(ByteBuffer from) {
    int length = from.getInt();
    if (length < 0 || length > from.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] host = new byte[length];
    from.get(host);
    return Bytes.of(host).utf8();
  }
}
