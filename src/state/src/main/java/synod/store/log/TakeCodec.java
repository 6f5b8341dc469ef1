package synod.store.log;

import java.util.List;
import synod.commands.HeldPops.Orphans;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.OfPops;

/**
 * The encodings of the commands {@link OfPops}. Each begins with its kind (1 byte).
 *
 * <pre>
 *   1 take     number (varint), orphans (1 byte: 0 return, 1 drop), call ({@link CallCodec})
 *   2 report   count and numbers of the delivered pops, the same of the undelivered (varints)
 * </pre>
 */
final class TakeCodec {
  private static final int TAKE = 1;
  private static final int REPORT = 2;
  private static final List<Orphans> ORPHANS = List.of(Orphans.RETURN, Orphans.DROP);

  private TakeCodec() {}

  static void encode(OfPops command, ByteSink to) {
    if (command instanceof OfPops.Take take) {
      to.putByte(TAKE).varint(take.number()).putByte(ORPHANS.indexOf(take.orphans()));
      CallCodec.encode(take.call(), to);
    } else if (command instanceof OfPops.Report report) {
      to.putByte(REPORT).list(report.delivered(), (number, sink) -> sink.varint(number));
      to.list(report.undelivered(), (number, sink) -> sink.varint(number));
    }
  }

  static OfPops decode(ByteReader from) {
    int kind = from.readByte();
    return switch (kind) {
      case TAKE ->
          new OfPops.Take(from.readVarint(), from.readOneOf(ORPHANS), CallCodec.call(from));
      case REPORT -> new OfPops.Report(numbers(from), numbers(from));
      default -> throw new MalformedException("unknown command of pops " + kind);
    };
  }

  private static List<Long> numbers(ByteReader from) {
    return from.readList(1, ByteReader::readVarint);
  }
}
