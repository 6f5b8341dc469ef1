package synod.store.held;

import java.util.List;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Database.Items.End;
import synod.commands.Expiry;
import synod.commands.HeldPops;
import synod.commands.HeldPops.Orphans;
import synod.commands.HeldPops.Pop;
import synod.commands.Popped;
import synod.commands.Popped.OfSortedSet.Member;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;

/**
 * The record of a held pop. The expiry of its key may change, so it is a small record of its own:
 * the time in the log and the time of day, as varints.
 *
 * <pre>
 *   database, time of the pop   varints
 *   orphans                     1 byte: 0 return, 1 drop
 *   key
 *   source                      1 byte: 0 the head of a list, 1 its tail, 2 a sorted set
 *   count (varint), then each item, or each member with its score (8 bytes)
 * </pre>
 */
final class PopCodec {
  private static final List<Orphans> ORPHANS = List.of(Orphans.RETURN, Orphans.DROP);
  private static final int HEAD = 0;
  private static final int TAIL = 1;
  private static final int SORTED_SET = 2;

  private PopCodec() {}

  static Bytes encode(Pop pop) {
    ByteSink.Counter size = new ByteSink.Counter();
    encode(pop, size);
    ByteWriter record = new ByteWriter(size.size());
    encode(pop, record);
    return record.done();
  }

  private static void encode(Pop pop, ByteSink to) {
    to.varint(pop.database()).varint(pop.takenAt());
    to.putByte(ORPHANS.indexOf(pop.orphans())).bytes(pop.elements().key());
    if (pop.elements() instanceof Popped.OfList list) {
      to.putByte(list.end() == End.FIRST ? HEAD : TAIL);
      to.list(list.items(), (item, sink) -> sink.bytes(item));
    } else if (pop.elements() instanceof Popped.OfSortedSet set) {
      to.putByte(SORTED_SET).list(set.members(), PopCodec::encode);
    }
  }

  private static void encode(Member member, ByteSink to) {
    to.bytes(member.name()).putLong(Double.doubleToLongBits(member.score()));
  }

  static Bytes encode(Expiry expiry) {
    int size = ByteWriter.varintSize(expiry.at()) + ByteWriter.varintSize(expiry.timeOfDay());
    return new ByteWriter(size).varint(expiry.at()).varint(expiry.timeOfDay()).done();
  }

  /** {@code expiries} finds the record of the expiry by the key of the pop. */
  static Pop decode(HeldPops.Id id, Bytes record, Function<DatabaseKey, Bytes> expiries) {
    ByteReader from = ByteReader.of(record);
    int database = (int) from.readVarint();
    long takenAt = from.readVarint();
    Orphans orphans = from.readOneOf(ORPHANS);
    Popped elements = elements(from.readBytes(), from);
    ByteReader ofKey = ByteReader.of(expiries.apply(new DatabaseKey(database, elements.key())));
    Expiry expiry = new Expiry(ofKey.readVarint(), ofKey.readVarint());
    return new Pop(id, database, elements, expiry, takenAt, orphans);
  }

  private static Popped elements(Bytes key, ByteReader from) {
    int source = from.readByte();
    return switch (source) {
      case HEAD -> new Popped.OfList(key, End.FIRST, from.readList(1, ByteReader::readBytes));
      case TAIL -> new Popped.OfList(key, End.LAST, from.readList(1, ByteReader::readBytes));
      case SORTED_SET -> new Popped.OfSortedSet(key, from.readList(1, PopCodec::member));
      default -> throw new MalformedException("unknown source of a held pop " + source);
    };
  }

  private static Member member(ByteReader from) {
    return new Member(from.readBytes(), Double.longBitsToDouble(from.readLong()));
  }
}
