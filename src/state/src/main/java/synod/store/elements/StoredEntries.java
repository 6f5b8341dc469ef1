package synod.store.elements;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Section;
import synod.commands.StreamRecords;

/**
 * The entries that a stream has got below level 14. Each is a record with the name {@code e} and
 * its id. The value has its fields and values, each after its length.
 */
record StoredEntries(Section records) implements StreamRecords.Entries {
  /** A length below this takes one byte. Others take this byte and four more. */
  private static final int LONG = 0xff;

  StoredEntries(StreamRecords stream) {
    this(new Section(stream, Bytes.EMPTY).below('e'));
  }

  @Override
  public void add(Bytes id, List<Bytes> fields) {
    records.put(id, encode(fields));
  }

  @Override
  public Optional<Supplier<List<Bytes>>> get(Bytes id) {
    return records.get(id).map(fields -> () -> decode(fields));
  }

  @Override
  public boolean remove(Bytes id) {
    return records.remove(id).isPresent();
  }

  @Override
  public void removeRange(long rank, long count) {
    records.removeRange(rank, count);
  }

  @Override
  public long rank(Bytes id) {
    return records.rank(id);
  }

  @Override
  public Bytes idAt(long rank) {
    return records.nameAt(rank);
  }

  @Override
  public void scan(Bytes from, boolean descending, Visitor visitor) {
    Section.Visitor each = (id, fields) -> visitor.visit(id, () -> decode(fields));
    if (descending) {
      records.scanDown(from, each);
    } else {
      records.scan(from, each);
    }
  }

  private static Bytes encode(List<Bytes> fields) {
    int size = 0;
    for (Bytes argument : fields) {
      size += (argument.size() < LONG ? 1 : 1 + Integer.BYTES) + argument.size();
    }
    ByteBuffer to = ByteBuffer.allocate(size);
    for (Bytes argument : fields) {
      to.put((byte) Math.min(argument.size(), LONG));
      if (argument.size() >= LONG) {
        to.putInt(argument.size());
      }
      to.put(argument.array());
    }
    return Bytes.of(to.array());
  }

  private static List<Bytes> decode(Bytes encoded) {
    ByteBuffer from = ByteBuffer.wrap(encoded.array());
    List<Bytes> fields = new ArrayList<>();
    while (from.hasRemaining()) {
      int first = from.get() & 0xff;
      byte[] argument = new byte[first < LONG ? first : from.getInt()];
      from.get(argument);
      fields.add(Bytes.of(argument));
    }
    return fields;
  }
}
