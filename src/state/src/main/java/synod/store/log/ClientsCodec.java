package synod.store.log;

import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.OfClients;

/**
 * The fields of the commands for the clients of all replicas.
 *
 * <pre>
 *   1 pause     ms (varint); 1 if it is only of writes, else 0; 1 if it is enforced, else 0
 *   2 unpause
 *   3 kill      the replica (varint); the number of words (varint), and each with its length
 *   4 kill      the same, and the ms that it has waited (varint)
 *   5 resume
 * </pre>
 */
public final class ClientsCodec {
  private static final int PAUSE = 1;
  private static final int UNPAUSE = 2;
  private static final int KILL = 3;
  private static final int LATE_KILL = 4;
  private static final int RESUME = 5;

  private ClientsCodec() {}

  public static Bytes encode(OfClients command) {
    ByteWriter to = new ByteWriter(CommandCodec.size(command));
    encode(command, to);
    return to.done();
  }

  static void encode(OfClients command, ByteSink to) {
    if (command instanceof OfClients.Pause pause) {
      to.putByte(PAUSE).varint(pause.ms());
      to.putByte(pause.isOfWrites() ? 1 : 0).putByte(pause.isEnforced() ? 1 : 0);
    } else if (command instanceof OfClients.Kill kill) {
      to.putByte(kill.waitedMs() > 0 ? LATE_KILL : KILL);
      to.varint(kill.replica().number()).varint(kill.request().size());
      kill.request().forEach(to::bytes);
      if (kill.waitedMs() > 0) {
        to.varint(kill.waitedMs());
      }
    } else {
      to.putByte(command instanceof OfClients.Resume ? RESUME : UNPAUSE);
    }
  }

  public static OfClients decode(ByteReader from) {
    int code = from.readByte();
    return switch (code) {
      case PAUSE ->
          new OfClients.Pause(from.readVarint(), from.readByte() != 0, from.readByte() != 0);
      case UNPAUSE -> new OfClients.Unpause();
      case RESUME -> new OfClients.Resume();
      case KILL, LATE_KILL ->
          new OfClients.Kill(
              CallCodec.replica(from),
              from.readList(1, ByteReader::readBytes),
              code == KILL ? 0 : from.readVarint());
      default -> throw new MalformedException("unknown command for clients " + code);
    };
  }
}
