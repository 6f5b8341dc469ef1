package synod.commands.dump;

import static synod.commands.dump.Input.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reals;
import synod.commands.RefusalCode;

/** Reads a value after its type, in any encoding of {@code rdb.c} of Redis. */
final class ValueReader {
  /** A length with this in its highest bits is the kind of a string that is packed. */
  private static final int PACKED = 3;

  private static final int PLAIN_NODE = 1;
  private static final int PACKED_NODE = 2;

  private final Input in;

  ValueReader(Input in) {
    this.in = in;
  }

  Dumped read() {
    int type = in.readByte();
    return switch (type) {
      case 0 -> new Dumped.Text(in.budget().element(string()));
      case 1 -> items(strings(1));
      case 2 -> members(strings(1));
      case 3 -> scores(this::textScore);
      case 4 -> fields(strings(2));
      case 5 -> scores(() -> Double.longBitsToDouble(in.readSigned(Long.BYTES)));
      case 9 -> fields(Packed.zipmap(packed()));
      case 10 -> items(Packed.ziplist(packed()));
      case 11 -> members(Packed.intset(packed()));
      case 12 -> scores(Packed.ziplist(packed()));
      case 13 -> fields(Packed.ziplist(packed()));
      case 14 -> items(nodes(count(), Packed::ziplist));
      case 16 -> fields(Packed.listpack(packed()));
      case 17 -> scores(Packed.listpack(packed()));
      case 18 -> items(nodes(count()));
      case 20 -> members(Packed.listpack(packed()));
      case 15, 19, 21, 26, 27 -> new StreamReader(in, type).read();
      case 6, 7 -> throw unknown("types of modules");
      case 22, 23, 24, 25 -> throw unknown("fields that expire");
      default -> throw Input.malformed();
    };
  }

  private static CommandError unknown(String what) {
    return RefusalCode.UNKNOWN_KIND.error(what);
  }

  // ---------------------------------------------------------------- types

  private static Dumped items(List<Bytes> items) {
    check(!items.isEmpty());
    return new Dumped.Items(items);
  }

  private static Dumped members(List<Bytes> names) {
    Set<Bytes> members = new LinkedHashSet<>(names);
    check(!members.isEmpty() && members.size() == names.size());
    return new Dumped.Members(members);
  }

  private static Dumped fields(List<Bytes> pairs) {
    check(!pairs.isEmpty() && pairs.size() % 2 == 0);
    Map<Bytes, Bytes> values = new LinkedHashMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      check(values.put(pairs.get(i), pairs.get(i + 1)) == null);
    }
    return new Dumped.Fields(values);
  }

  private static Dumped scores(List<Bytes> pairs) {
    check(!pairs.isEmpty() && pairs.size() % 2 == 0);
    Map<Bytes, Double> scores = new LinkedHashMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      check(scores.put(pairs.get(i), score(pairs.get(i + 1))) == null);
    }
    return new Dumped.Scores(scores);
  }

  private interface Score {
    double read();
  }

  private Dumped scores(Score score) {
    long count = count();
    Map<Bytes, Double> scores = new LinkedHashMap<>();
    for (long i = 0; i < count; i++) {
      Bytes member = in.budget().element(string());
      double next = score.read();
      check(!Double.isNaN(next) && scores.put(member, next) == null);
    }
    return new Dumped.Scores(scores);
  }

  /** Before Redis 4: the length and the text of a number, or a code instead of the length. */
  private double textScore() {
    int length = in.readByte();
    return switch (length) {
      case 253 -> Double.NaN;
      case 254 -> Double.POSITIVE_INFINITY;
      case 255 -> Double.NEGATIVE_INFINITY;
      default -> score(in.readBytes(length));
    };
  }

  static double score(Bytes text) {
    OptionalDouble score = Reals.parse(text);
    check(score.isPresent());
    return score.getAsDouble();
  }

  // ---------------------------------------------------------------- elements

  /** An empty value is none. */
  private long count() {
    long count = length();
    check(count > 0);
    return count;
  }

  private List<Bytes> strings(int each) {
    long count = count();
    List<Bytes> all = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      for (int part = 0; part < each; part++) {
        all.add(in.budget().element(string()));
      }
    }
    return all;
  }

  Input packed() {
    return in.within(string());
  }

  /** The nodes of a list before Redis 7. */
  private List<Bytes> nodes(long count, Function<Input, List<Bytes>> elements) {
    List<Bytes> all = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      all.addAll(elements.apply(packed()));
    }
    return all;
  }

  /** The nodes of a list. A large element is a node of its own. */
  private List<Bytes> nodes(long count) {
    List<Bytes> all = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      long kind = length();
      check(kind == PLAIN_NODE || kind == PACKED_NODE);
      if (kind == PLAIN_NODE) {
        all.add(in.budget().element(string()));
      } else {
        all.addAll(Packed.listpack(packed()));
      }
    }
    return all;
  }

  // ---------------------------------------------------------------- strings

  Bytes string() {
    int first = in.readByte();
    if (first >>> 6 != PACKED) {
      return in.readBytes(unsigned(first));
    }
    return switch (first & 0x3f) {
      case 0 -> number(1);
      case 1 -> number(2);
      case 2 -> number(4);
      case 3 -> compressed();
      default -> throw Input.malformed();
    };
  }

  private Bytes number(int size) {
    return Bytes.utf8(Long.toString(in.readSigned(size)));
  }

  private Bytes compressed() {
    long packed = length();
    long size = length();
    byte[] source = in.readBytes(packed).array();
    check(size <= Lzf.MOST_GROWTH * source.length);
    in.budget().unpack(size);
    return Bytes.of(Lzf.unpack(source, (int) size));
  }

  long length() {
    long length = unsigned();
    check(length >= 0);
    return length;
  }

  /** A number that is written like a length, and may use all 64 bits. */
  long unsigned() {
    return unsigned(in.readByte());
  }

  /** Two bits tell how the number goes on. */
  private long unsigned(int first) {
    return switch (first >>> 6) {
      case 0 -> first;
      case 1 -> (first & 0x3f) << 8 | in.readByte();
      default -> {
        check(first == 0x80 || first == 0x81);
        yield in.readBigEndian(first == 0x80 ? 4 : 8);
      }
    };
  }
}
