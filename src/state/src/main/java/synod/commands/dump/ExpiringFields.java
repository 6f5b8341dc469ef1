package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Decimal;

/**
 * A hash in a payload, if some of its fields expire. Times are ms since 1970. Redis and Valkey have
 * different formats, and neither reads that of the other.
 *
 * <pre>
 *   22  Valkey 9    count; each: field, value, time (8 bytes, -1 for none)
 *   22  previews    count; each: time (0 for none), field, value
 *   23  previews    like 25, without the earliest time
 *   24  Redis 7.4   earliest time (8 bytes), count; each: 1 + ms after the earliest time
 *                   (0 for none), field, value
 *   25  Redis 7.4   earliest time (8 bytes), a listpack; each: field, value, time (0 for none)
 * </pre>
 */
record ExpiringFields<E extends Exception>(ValueInput in, Pieces<E> to) {
  static final int OF_VALKEY = 22;
  private static final int PREVIEW_TABLE = 22;
  private static final int TABLE = 24;
  private static final int LISTPACK = 25;

  /** The format of Redis 7.4. */
  static final int VERSION = 12;

  void read(int type, boolean isOfValkey) throws E {
    check(!isOfValkey || type == OF_VALKEY);
    if (isOfValkey) {
      readOfValkey();
    } else if (type == TABLE || type == PREVIEW_TABLE) {
      readTable(type == TABLE ? in.readSigned(Long.BYTES) : 1);
    } else {
      in.skip(type == LISTPACK ? Long.BYTES : 0);
      readListpack(in.unpacked(Packed::listpack));
    }
  }

  private void readOfValkey() throws E {
    for (long left = in.length(); left > 0; left--) {
      to.addField(in.element(), in.element(), unless(-1, in.readSigned(Long.BYTES)));
    }
  }

  private void readTable(long earliest) throws E {
    for (long left = in.length(); left > 0; left--) {
      long distance = in.length();
      OptionalLong time =
          distance == 0 ? OptionalLong.empty() : OptionalLong.of(earliest + distance - 1);
      to.addField(in.element(), in.element(), time);
      check(distance == 0 || earliest >= 0);
    }
  }

  private void readListpack(List<Bytes> triples) throws E {
    check(triples.size() % 3 == 0);
    for (int i = 0; i < triples.size(); i += 3) {
      long time = Decimal.parse(triples.get(i + 2)).orElseThrow(PayloadInput::malformed);
      to.addField(triples.get(i), triples.get(i + 1), unless(0, time));
    }
  }

  private static OptionalLong unless(long none, long time) {
    return time == none ? OptionalLong.empty() : OptionalLong.of(time);
  }

  /** Writes the format of Redis. */
  static void write(Dumped.Fields hash, Output out) {
    long earliest = Collections.min(hash.expiries().values());
    out.putByte(TABLE);
    out.putNumber(earliest, Long.BYTES);
    out.putLength(hash.values().size());
    hash.values()
        .forEach((field, value) -> {
          Long time = hash.expiries().get(field);
          out.putLength(time == null ? 0 : time - earliest + 1);
          out.putString(field);
          out.putString(value);
        });
  }
}
