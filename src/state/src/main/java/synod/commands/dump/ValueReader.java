package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.List;
import java.util.Optional;
import synod.commands.dump.RdbItem.Parts;

/**
 * Reads a value after its type, in any encoding of {@code rdb.c} of Redis or Valkey. Payloads and
 * files both come through here, so whatever changes the result or the order of reading needs a rule
 * of a new level.
 */
final class ValueReader {
  private static final int PLAIN_NODE = 1;
  private static final int PACKED_NODE = 2;

  private final ValueInput in;
  private final boolean isOfValkey;
  private final HashTemplates templates;

  /** From 22 on, Redis and Valkey give the same numbers to different types. */
  ValueReader(ValueInput in, boolean isOfValkey) {
    this.in = in;
    this.isOfValkey = isOfValkey;
    this.templates = new HashTemplates(in);
  }

  HashTemplates templates() {
    return templates;
  }

  /** The name of a type in the words of {@code TYPE}; empty if {@link #read} does not know it. */
  Optional<String> typeName(int type) {
    if (isOfValkey && type > ExpiringFields.OF_VALKEY) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (type) {
          case 0 -> "string";
          case 1, 10, 14, 18 -> "list";
          case 2, 11, 20 -> "set";
          case 3, 5, 12, 17 -> "zset";
          case 4, 9, 13, 16, 22, 23, 24, 25, 29, 30, 31, 32 -> "hash";
          case 15, 19, 21, 26, 27 -> "stream";
          default -> null;
        });
  }

  /** An empty value gives no parts. */
  <E extends Exception> void read(int type, Parts<E> parts) throws E {
    Pieces<E> to = new Pieces<>(in, parts);
    switch (type) {
      case 0 -> parts.accept(new RdbItem.Elements(new Dumped.Text(in.element())));
      case 1, 2, 3, 4, 5, 14, 18 -> {
        for (long left = in.length(); left > 0; left--) {
          readNext(type, to);
        }
      }
      case 9 -> to.addFields(in.unpacked(Packed::zipmap));
      case 10 -> to.addItems(in.unpacked(Packed::ziplist));
      case 11 -> to.addMembers(in.unpacked(Packed::intset));
      case 12 -> to.addScores(in.unpacked(Packed::ziplist));
      case 13 -> to.addFields(in.unpacked(Packed::ziplist));
      case 16 -> to.addFields(in.unpacked(Packed::listpack));
      case 17 -> to.addScores(in.unpacked(Packed::listpack));
      case 20 -> to.addMembers(in.unpacked(Packed::listpack));
      case 15, 19, 21, 26, 27 -> new StreamReader<>(in, type, parts).read();
      case 22, 23, 24, 25 -> new ExpiringFields<>(in, to).read(type, isOfValkey);
      case 29, 30, 31, 32 -> templates.read(type, to);
      default -> throw PayloadInput.malformed();
    }
    to.flush();
  }

  /** One element, or one node of a list. A large element is a node of its own. */
  private <E extends Exception> void readNext(int type, Pieces<E> to) throws E {
    switch (type) {
      case 1 -> to.addItems(List.of(in.element()));
      case 2 -> to.addMembers(List.of(in.element()));
      case 3 -> to.addScore(in.element(), textScore());
      case 4 -> to.addField(in.element(), in.element());
      case 5 -> to.addScore(in.element(), Double.longBitsToDouble(in.readSigned(Long.BYTES)));
      case 14 -> to.addItems(in.unpacked(Packed::ziplist));
      default -> {
        long kind = in.length();
        check(kind == PLAIN_NODE || kind == PACKED_NODE);
        to.addItems(kind == PLAIN_NODE ? List.of(in.element()) : in.unpacked(Packed::listpack));
      }
    }
  }

  /** Before Redis 4: the length and the text of a number, or a code instead of the length. */
  private double textScore() {
    int length = in.readByte();
    return switch (length) {
      case 253 -> Double.NaN;
      case 254 -> Double.POSITIVE_INFINITY;
      case 255 -> Double.NEGATIVE_INFINITY;
      default -> Pieces.score(in.readBytes(length));
    };
  }
}
