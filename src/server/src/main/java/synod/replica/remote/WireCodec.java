package synod.replica.remote;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Run;
import synod.transport.TcpNetwork;

/**
 * Encodes the messages between replicas.
 *
 * <ul>
 *   <li>Frequent messages have a compact form: one byte for the type, and then the fields of the
 *       record in order, big-endian, byte strings behind their length. Only an accept begins with
 *       its last field, {@code requestsVote}. As CBOR, with the name of each field, they took a
 *       tenth of the time of a put.
 *   <li>All others are CBOR: see {@link CborModule}. So are the messages of an election, which go
 *       through Akka's serializer.
 * </ul>
 */
public final class WireCodec implements TcpNetwork.MessageCodec {
  /** The first byte of a compact message. No CBOR array starts with any of these. */
  private static final int ACCEPT = 1;

  private static final int ACCEPTED = 2;
  private static final int CHOSEN = 3;
  private static final int SUBMIT = 4;
  private static final int READ = 5;
  private static final int READ_INDEX = 6;
  private static final int CONFIRM = 7;
  private static final int CONFIRMED = 8;
  private static final int PING = 9;
  private static final int PONG = 10;
  private static final int CHECKED_PING = 11;

  /**
   * The first byte of a read index with a time. Earlier versions know only the form without a time.
   */
  private static final int TIMED_READ_INDEX = 12;

  private static final int BALLOT = Long.BYTES + Integer.BYTES;

  private final ObjectMapper cbor = CBORMapper.builder().addModule(new CborModule()).build();

  @Override
  public byte[] encode(Message message) {
    return encodeCompact(message).orElseGet(() -> encodeCbor(message));
  }

  /** Encodes a message as CBOR, even if it has a compact form. */
  public byte[] encodeCbor(Message message) {
    return toCbor(message);
  }

  /** Returns the bytes that the seal of an envelope covers. */
  public byte[] encodeCbor(Envelope<?> envelope) {
    return toCbor(envelope);
  }

  private byte[] toCbor(Object message) {
    try {
      return cbor.writeValueAsBytes(message);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot encode " + message, e);
    }
  }

  /**
   * Decodes a message.
   *
   * @throws UncheckedIOException if the bytes are no valid message
   */
  @Override
  public Message decode(byte[] bytes) {
    try {
      boolean compact = bytes.length > 0 && bytes[0] >= ACCEPT && bytes[0] <= TIMED_READ_INDEX;
      return compact ? decodeCompact(bytes) : decodeCbor(bytes);
    } catch (IllegalArgumentException e) {
      throw new UncheckedIOException("not a message", new IOException(e));
    } catch (IOException e) {
      throw new UncheckedIOException("not a message", e);
    } catch (Invariant.Violation e) {
      throw new UncheckedIOException("not a message", new IOException(e));
    }
  }

  private Message decodeCbor(byte[] bytes) throws IOException {
    return Optional.ofNullable(cbor.readValue(bytes, Message.class))
        .orElseThrow(() -> new IOException("null"));
  }

  // ---------------------------------------------------------------- the compact form

  /** Encodes the message in its compact form. Returns empty if it has none. */
  private static Optional<byte[]> encodeCompact(Message message) {
    if (message instanceof Message.Accept accept) {
      Bytes commands = accept.batch().commands();
      Bytes run = accept.batch().run().encode(accept.batch().level());
      int size = 2 + BALLOT + 4 * Long.BYTES + run.size() + Integer.BYTES + commands.size();
      ByteBuffer to = begin(ACCEPT, size);
      to.put((byte) (accept.requestsVote() ? 1 : 0));
      put(to, accept.ballot()).putLong(accept.slot()).putLong(accept.chosen());
      to.put((byte) accept.batch().level());
      to.putLong(accept.batch().time()).putLong(accept.batch().timeOfDay()).put(run.array());
      return done(put(to, commands));
    }
    if (message instanceof Message.Accepted accepted) {
      return done(ballotAndNumber(ACCEPTED, accepted.ballot(), accepted.slot()));
    }
    if (message instanceof Message.Submit submit) {
      Bytes commands = submit.commands();
      return done(put(begin(SUBMIT, Integer.BYTES + commands.size()), commands));
    }
    if (message instanceof Message.Chosen chosen) {
      return done(ballotAndNumber(CHOSEN, chosen.ballot(), chosen.chosen()));
    }
    return encodeCompactRead(message);
  }

  private static Optional<byte[]> encodeCompactRead(Message message) {
    if (message instanceof Message.Read read) {
      return done(begin(READ, Long.BYTES).putLong(read.id()));
    }
    if (message instanceof Message.ReadIndex index) {
      ByteBuffer to =
          index.time() == 0
              ? begin(READ_INDEX, 2 * Long.BYTES)
              : begin(TIMED_READ_INDEX, 3 * Long.BYTES);
      to.putLong(index.id()).putLong(index.slot());
      return done(to.hasRemaining() ? to.putLong(index.time()) : to);
    }
    if (message instanceof Message.Confirm confirm) {
      return done(ballotAndNumber(CONFIRM, confirm.ballot(), confirm.number()));
    }
    if (message instanceof Message.Confirmed confirmed) {
      return done(ballotAndNumber(CONFIRMED, confirmed.ballot(), confirmed.number()));
    }
    if (message instanceof Message.Ping ping) {
      return done(begin(PING, Long.BYTES).putLong(ping.at()));
    }
    if (message instanceof Message.CheckedPing ping) {
      ByteBuffer to = begin(CHECKED_PING, 3 * Long.BYTES);
      return done(to.putLong(ping.at()).putLong(ping.slot()).putLong(ping.checksum()));
    }
    return message instanceof Message.Pong pong
        ? done(begin(PONG, 2 * Long.BYTES).putLong(pong.at()).putLong(pong.timeOfDay()))
        : Optional.empty();
  }

  private static ByteBuffer ballotAndNumber(int type, Ballot ballot, long number) {
    return put(begin(type, BALLOT + Long.BYTES), ballot).putLong(number);
  }

  private static ByteBuffer begin(int type, int size) {
    return ByteBuffer.allocate(1 + size).put((byte) type);
  }

  private static ByteBuffer put(ByteBuffer to, Ballot ballot) {
    return to.putLong(ballot.round()).putInt(ballot.replica().number());
  }

  private static ByteBuffer put(ByteBuffer to, Bytes bytes) {
    return to.putInt(bytes.size()).put(bytes.array());
  }

  @SuppressWarnings("ByteBufferBackingArray") // begin() has allocated it
  private static Optional<byte[]> done(ByteBuffer to) {
    return Optional.of(to.array());
  }

  /**
   * Decodes the compact form.
   *
   * @throws IllegalArgumentException if the bytes are no valid message
   */
  private static Message decodeCompact(byte[] bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes);
    try {
      Message message = decodeFields(from.get(), from);
      if (from.hasRemaining()) {
        throw new IllegalArgumentException(from.remaining() + " bytes too many");
      }
      return message;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the message is cut short", e);
    }
  }

  private static Message decodeFields(int type, ByteBuffer from) {
    return switch (type) {
      case ACCEPT -> accept(flag(from), ballot(from), from.getLong(), from);
      case ACCEPTED -> new Message.Accepted(ballot(from), from.getLong());
      case CHOSEN -> new Message.Chosen(ballot(from), from.getLong());
      case SUBMIT -> new Message.Submit(bytes(from));
      case READ -> new Message.Read(from.getLong());
      case READ_INDEX -> new Message.ReadIndex(from.getLong(), from.getLong());
      case TIMED_READ_INDEX ->
          new Message.ReadIndex(from.getLong(), from.getLong(), from.getLong());
      case CONFIRM -> new Message.Confirm(ballot(from), from.getLong());
      case CONFIRMED -> new Message.Confirmed(ballot(from), from.getLong());
      case PING -> new Message.Ping(from.getLong());
      case PONG -> new Message.Pong(from.getLong(), from.getLong());
      case CHECKED_PING -> new Message.CheckedPing(from.getLong(), from.getLong(), from.getLong());
      default -> throw new IllegalArgumentException("unknown message type: " + type);
    };
  }

  private static Message accept(boolean requestsVote, Ballot ballot, long slot, ByteBuffer from) {
    long chosen = from.getLong();
    int level = from.get();
    Batch batch =
        new Batch(level, from.getLong(), from.getLong(), Run.decode(level, from), bytes(from));
    return new Message.Accept(ballot, slot, batch, chosen, requestsVote);
  }

  private static boolean flag(ByteBuffer from) {
    int flag = from.get();
    if (flag != 0 && flag != 1) {
      throw new IllegalArgumentException("neither 0 nor 1: " + flag);
    }
    return flag == 1;
  }

  private static Ballot ballot(ByteBuffer from) {
    return new Ballot(from.getLong(), new ReplicaId(from.getInt()));
  }

  /** Reads a length and that many bytes. Checks the length before it allocates memory. */
  private static Bytes bytes(ByteBuffer from) {
    int size = from.getInt();
    if (size != from.remaining()) {
      throw new IllegalArgumentException(
          "a length of " + size + " with " + from.remaining() + " bytes left");
    }
    byte[] bytes = new byte[size];
    from.get(bytes);
    return Bytes.of(bytes);
  }
}
