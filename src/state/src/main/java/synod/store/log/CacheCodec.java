package synod.store.log;

import java.util.Optional;
import synod.commands.Databases;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.OfCaches;

/**
 * The encodings of the commands {@link OfCaches}. Each begins with its kind (1 byte).
 *
 * <pre>
 *   1 add      database (varint), prefix, size (varint)
 *   2 remove   database (varint), prefix
 *   3 policy   {@link EvictionPolicy#code} (1 byte)
 *   4 reads    count (varint), then of each key: place (8 bytes), steps (1 byte)
 *   5 add      as 1, then {@link EvictionPolicy#code} (1 byte)
 * </pre>
 */
final class CacheCodec {
  private static final int ADD = 1;
  private static final int REMOVE = 2;
  private static final int POLICY = 3;
  private static final int READS = 4;
  private static final int ADD_WITH_POLICY = 5;

  private CacheCodec() {}

  static void encode(OfCaches command, ByteSink to) {
    switch (command) {
      case OfCaches.Add add -> {
        to.putByte(add.policy().isPresent() ? ADD_WITH_POLICY : ADD);
        to.varint(add.database()).bytes(add.prefix()).varint(add.maxBytes());
        add.policy().ifPresent(policy -> to.putByte(policy.code()));
      }
      case OfCaches.Remove remove ->
          to.putByte(REMOVE).varint(remove.database()).bytes(remove.prefix());
      case OfCaches.SetPolicy change -> to.putByte(POLICY).putByte(change.policy().code());
      case OfCaches.Reads reads ->
          to.putByte(READS)
              .list(reads.keys(), (key, sink) -> sink.putLong(key.place()).putByte(key.steps()));
    }
  }

  static OfCaches decode(ByteReader from) {
    int kind = from.readByte();
    return switch (kind) {
      case ADD -> new OfCaches.Add(database(from), from.readBytes(), from.readVarint());
      case ADD_WITH_POLICY ->
          new OfCaches.Add(
              database(from),
              from.readBytes(),
              from.readVarint(),
              Optional.of(from.readOneOf(EvictionPolicy.ALL)));
      case REMOVE -> new OfCaches.Remove(database(from), from.readBytes());
      case POLICY -> new OfCaches.SetPolicy(from.readOneOf(EvictionPolicy.ALL));
      case READS ->
          new OfCaches.Reads(
              from.readList(
                  Long.BYTES + 1, key -> new OfCaches.Read(key.readLong(), key.readByte())));
      default -> throw new MalformedException("unknown command of caches " + kind);
    };
  }

  private static int database(ByteReader from) {
    return CallCodec.upTo(Databases.MAX_COUNT - 1, from);
  }
}
