package synod.commands.dump;

import static synod.commands.dump.Input.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.CommandError;
import synod.commands.CommandLimits;
import synod.commands.Decimal;
import synod.commands.RefusalCode;
import synod.commands.dump.RdbItem.Parts;

/**
 * Reads the values of an RDB file in pieces. The encodings are those of {@link ValueReader} and
 * {@link ExpiringFields}, which read a whole value for the log. State: whether something of the
 * present key was too long.
 */
final class RdbValues {
  /** A piece ends when it has more elements or bytes. */
  private static final int PIECE_ELEMENTS = 512;

  private static final int PIECE_BYTES = 256 << 10;

  /** A packed block may be so much longer than an element. */
  private static final int BLOCK_BYTES = 64 << 20;

  /** Four million elements in one block. By default a server packs at most some thousands. */
  private static final CommandLimits OF_BLOCK = new CommandLimits(200_000_000, 0, 1 << 30);

  private static final long NEVER = -1;

  private final RdbInput in;
  private final int maxElementBytes;
  private final boolean isOfValkey;
  private boolean isTooLong;

  RdbValues(RdbInput in, int maxElementBytes, boolean isOfValkey) {
    this.in = in;
    this.maxElementBytes = maxElementBytes;
    this.isOfValkey = isOfValkey;
  }

  /** Empty if the end of such a value cannot be found. */
  Optional<String> typeName(int type) {
    if (isOfValkey ? type > 22 : type == 22 || type == 23) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (type) {
          case 0 -> "string";
          case 1, 10, 14, 18 -> "list";
          case 2, 11, 20 -> "set";
          case 3, 5, 12, 17 -> "zset";
          case 4, 9, 13, 16, 22, 24, 25 -> "hash";
          case 15, 19, 21, 26, 27 -> "stream";
          case ForeignValues.MODULE -> "module";
          case ForeignValues.ARRAY -> "array";
          default -> null;
        });
  }

  /** Begins a key. */
  Bytes name() {
    isTooLong = false;
    return block().orElse(Bytes.EMPTY);
  }

  <E extends Exception> void read(int type, Parts<E> parts) throws E {
    Pieces<E> to = new Pieces<>(parts);
    switch (type) {
      case 0 -> parts.accept(new RdbItem.Elements(new Dumped.Text(element())));
      case 1, 2, 3, 4, 5, 14, 18, 22 -> {
        for (long left = in.length(); left > 0; left--) {
          readNext(type, to);
        }
      }
      case 9 -> to.addFields(unpacked(Packed::zipmap));
      case 10 -> to.addItems(unpacked(Packed::ziplist));
      case 11 -> to.addMembers(unpacked(Packed::intset));
      case 12 -> to.addScores(unpacked(Packed::ziplist));
      case 13 -> to.addFields(unpacked(Packed::ziplist));
      case 16 -> to.addFields(unpacked(Packed::listpack));
      case 17 -> to.addScores(unpacked(Packed::listpack));
      case 20 -> to.addMembers(unpacked(Packed::listpack));
      case 24 -> readExpiringTable(to);
      case 25 -> readExpiringListpack(to);
      case ForeignValues.MODULE -> ForeignValues.skipOfModule(in);
      case ForeignValues.ARRAY -> ForeignValues.skipArray(in);
      default -> new RdbStreams<>(in, this, type, parts).read();
    }
    to.flush();
    if (isTooLong) {
      parts.accept(new RdbItem.TooLong());
    }
  }

  /** One element, or one node of a list. */
  private <E extends Exception> void readNext(int type, Pieces<E> to) throws E {
    switch (type) {
      case 1 -> to.addItems(List.of(element()));
      case 2 -> to.addMembers(List.of(element()));
      case 3 -> to.addScore(element(), textScore());
      case 4 -> to.addField(element(), element(), NEVER);
      case 5 -> to.addScore(element(), Double.longBitsToDouble(in.readSigned(Long.BYTES)));
      case 14 -> to.addItems(unpacked(Packed::ziplist));
      case 18 -> {
        long kind = in.length();
        check(kind == 1 || kind == 2);
        to.addItems(kind == 1 ? List.of(element()) : unpacked(Packed::listpack));
      }
      default -> to.addField(element(), element(), in.readSigned(Long.BYTES));
    }
  }

  private double textScore() {
    int length = in.readByte();
    check(length != 253);
    if (length > 253) {
      return length == 254 ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
    }
    return ValueReader.score(Bytes.of(in.readBytes(length)));
  }

  private <E extends Exception> void readExpiringTable(Pieces<E> to) throws E {
    long earliest = in.readSigned(Long.BYTES);
    for (long left = in.length(); left > 0; left--) {
      long distance = in.length();
      to.addField(element(), element(), distance == 0 ? NEVER : earliest + distance - 1);
    }
  }

  private <E extends Exception> void readExpiringListpack(Pieces<E> to) throws E {
    in.skip(Long.BYTES);
    List<Bytes> triples = unpacked(Packed::listpack);
    check(triples.size() % 3 == 0);
    for (int i = 0; i < triples.size(); i += 3) {
      long time = Decimal.parse(triples.get(i + 2)).orElseThrow(Input::malformed);
      to.addField(triples.get(i), triples.get(i + 1), time == 0 ? NEVER : time);
    }
  }

  // ---------------------------------------------------------------- strings

  boolean isTooLong() {
    return isTooLong;
  }

  Bytes element() {
    return string(maxElementBytes).orElse(Bytes.EMPTY);
  }

  Optional<Bytes> block() {
    return string(maxElementBytes + BLOCK_BYTES);
  }

  private Optional<Bytes> string(int most) {
    Optional<Bytes> string = in.string(most);
    isTooLong |= string.isEmpty();
    return string;
  }

  /** Reads a packed block. One that is too large has no elements. */
  <T> List<T> unpacked(Function<Input, List<T>> elements) {
    Input.Budget budget = new Input.Budget(maxElementBytes, OF_BLOCK, Rules.NEWEST, work -> {});
    Optional<Bytes> block = block();
    try {
      return block
          .map(bytes -> elements.apply(new Input(bytes.array(), bytes.size(), budget)))
          .orElse(List.of());
    } catch (CommandError e) {
      check(!e.is(RefusalCode.BAD_FORMAT));
      isTooLong = true;
      return List.of();
    }
  }

  /** The elements that were not handed on yet. A value uses only one of the collections. */
  private final class Pieces<E extends Exception> {
    private final Parts<E> parts;
    private List<Bytes> items = new ArrayList<>();
    private Set<Bytes> members = new LinkedHashSet<>();
    private Map<Bytes, Double> scores = new LinkedHashMap<>();
    private Map<Bytes, Bytes> fields = new LinkedHashMap<>();
    private Map<Bytes, Long> expiries = new LinkedHashMap<>();
    private int count;
    private long bytes;

    private Pieces(Parts<E> parts) {
      this.parts = parts;
    }

    private void addItems(List<Bytes> more) throws E {
      for (Bytes item : more) {
        added(items.add(item), item.size());
      }
    }

    private void addMembers(List<Bytes> more) throws E {
      for (Bytes member : more) {
        added(members.add(member), member.size());
      }
    }

    private void addScores(List<Bytes> pairs) throws E {
      check(pairs.size() % 2 == 0);
      for (int i = 0; i < pairs.size(); i += 2) {
        addScore(pairs.get(i), ValueReader.score(pairs.get(i + 1)));
      }
    }

    private void addScore(Bytes member, double score) throws E {
      check(!Double.isNaN(score));
      added(scores.put(member, score) == null, member.size());
    }

    private void addFields(List<Bytes> pairs) throws E {
      check(pairs.size() % 2 == 0);
      for (int i = 0; i < pairs.size(); i += 2) {
        addField(pairs.get(i), pairs.get(i + 1), NEVER);
      }
    }

    private void addField(Bytes field, Bytes value, long time) throws E {
      check(time >= NEVER);
      if (time != NEVER) {
        expiries.put(field, time);
      }
      added(fields.put(field, value) == null, (long) field.size() + value.size());
    }

    /** Elements that were too long are all empty, so they may repeat. */
    private void added(boolean isNew, long size) throws E {
      check(isNew || isTooLong);
      count++;
      bytes += size;
      if (count > PIECE_ELEMENTS || bytes > PIECE_BYTES) {
        flush();
      }
    }

    private void flush() throws E {
      if (count == 0) {
        return;
      }
      parts.accept(isTooLong ? new RdbItem.TooLong() : new RdbItem.Elements(piece()));
      items = new ArrayList<>();
      members = new LinkedHashSet<>();
      scores = new LinkedHashMap<>();
      fields = new LinkedHashMap<>();
      expiries = new LinkedHashMap<>();
      count = 0;
      bytes = 0;
    }

    private Dumped piece() {
      if (!items.isEmpty()) {
        return new Dumped.Items(items);
      }
      if (!members.isEmpty()) {
        return new Dumped.Members(members);
      }
      return scores.isEmpty() ? new Dumped.Fields(fields, expiries) : new Dumped.Scores(scores);
    }
  }
}
