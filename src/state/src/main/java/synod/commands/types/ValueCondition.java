package synod.commands.types;

import java.util.HexFormat;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;

/** What {@code SET} and {@code DELEX} can ask of the present value, or of its digest. */
enum ValueCondition {
  IFEQ,
  IFNE,
  IFDEQ,
  IFDNE;

  /** The digest of a value in 16 hexadecimal digits. The present command pays for it. */
  static Bytes digest(Bytes value, Database database) {
    database.addWork(value.size() / database.prices().steps().hashedBytesPerStep());
    return Bytes.utf8(HexFormat.of().toHexDigits(Xxh3.of(value.array())));
  }

  private boolean isOnDigest() {
    return this == IFDEQ || this == IFDNE;
  }

  /** A missing value equals nothing. As in Redis, only a digest that is compared is checked. */
  boolean holds(Optional<Bytes> present, Bytes expected, Database database) {
    boolean isEqual = present.isPresent() && matches(present.get(), expected, database);
    return isEqual == (this == IFEQ || this == IFDEQ);
  }

  private boolean matches(Bytes value, Bytes expected, Database database) {
    if (!isOnDigest()) {
      return value.equals(expected);
    }
    if (expected.size() != 2 * Long.BYTES) {
      throw CommandError.of("must be exactly 16 hexadecimal characters");
    }
    return digest(value, database).equals(Arguments.lowerCase(expected));
  }
}
