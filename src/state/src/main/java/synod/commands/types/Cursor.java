package synod.commands.types;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Database.Names;

/**
 * Converts between the place of a scan in the order of names and the number that its client gets.
 * The number is valid at every replica. JavaScript and Lua read it as a double, so it has 53 bits:
 *
 * <pre>
 *   36 bits   the place: a 1 and up to four bytes if these separate the last name from the next,
 *             else a hash of the next name
 *    1 bit    a hash of the number of names that are left
 *    1 bit    1, which tells it from the cursor of a {@link Sweep}
 *   15 bits   the lowest bits of its block: the number of names that are left, divided by 256
 * </pre>
 *
 * <p>The name behind a hash is mostly {@linkplain Database.Cursors remembered}. Otherwise it is
 * searched in its block, and then further around it. That fails if the name was deleted.
 */
final class Cursor {
  private static final long BLOCK = 256;
  private static final long BLOCKS = 1 << 15;
  private static final long MARK = BLOCKS;
  private static final long CHECK = 2 * MARK;
  private static final int BITS_AFTER_PLACE = 17;
  private static final int MAX_BYTES = 4;
  private static final long MIN_HASH = 2L << (Byte.SIZE * MAX_BYTES);
  private static final long HASHES = (1L << 36) - MIN_HASH;

  /** A name counts as gone if the number of names after it has changed by more. */
  private static final long MAX_MOVED = 65_536;

  private final Names names;
  private final Database.Cursors known;

  Cursor(Names names, Database database) {
    this.names = names;
    this.known = database.cursors();
  }

  /** The cursor of a scan that has visited one name, and goes on with the next. */
  long between(Bytes last, Bytes next) {
    int length = Arrays.mismatch(last.array(), next.array()) + 1;
    if (length <= MAX_BYTES) {
      Bytes separator = Bytes.of(Arrays.copyOf(next.array(), length));
      return of(pack(separator), left(separator));
    }
    long cursor = of(hash(next), left(next));
    known.remember(cursor, next);
    return cursor;
  }

  private static long of(long place, long left) {
    long check =
        Xxh3.of(ByteBuffer.allocate(2 * Long.BYTES).putLong(place).putLong(left).array()) & CHECK;
    return place << BITS_AFTER_PLACE | check | MARK | (left / BLOCK % BLOCKS);
  }

  private long left(Bytes from) {
    return names.size() - names.rank(from);
  }

  /** The name from which the scan goes on. Empty if it is lost, or this is no such cursor. */
  Optional<Bytes> nameOf(long cursor) {
    long place = cursor >>> BITS_AFTER_PLACE;
    if (place == 0 || (cursor & MARK) == 0) {
      return cursor == 0 ? Optional.of(Bytes.EMPTY) : Optional.empty();
    }
    return place < MIN_HASH
        ? Optional.of(unpack(place))
        : known.find(cursor).or(() -> search(place, cursor % BLOCKS));
  }

  /**
   * How many names a call must visit so that the scan gains on their end. It would never end if
   * clients added names ahead of it as fast as it visits them. So after such a change the call
   * leaves the block of its cursor. Within a block, one bit notices every second change.
   */
  long owed(long cursor, Bytes from) {
    if (cursor == 0) {
      return 0;
    }
    long left = left(from);
    long grownBlocks = Math.floorMod(left / BLOCK - cursor, BLOCKS);
    boolean hasShrunk = grownBlocks > Math.min(left / BLOCK, BLOCKS / 2);
    return hasShrunk || cursor == of(cursor >>> BITS_AFTER_PLACE, left)
        ? 0
        : grownBlocks * BLOCK + left % BLOCK + 1;
  }

  // ---------------------------------------------------------------- places

  private static long pack(Bytes separator) {
    long place = 1;
    for (byte each : separator.array()) {
      place = place << Byte.SIZE | (each & 0xff);
    }
    return place;
  }

  private static Bytes unpack(long place) {
    byte[] bytes = new byte[(Long.SIZE - 1 - Long.numberOfLeadingZeros(place)) / Byte.SIZE];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (place >>> (Byte.SIZE * (bytes.length - 1 - i)));
    }
    return Bytes.of(bytes);
  }

  private static long hash(Bytes name) {
    return MIN_HASH + Long.remainderUnsigned(Xxh3.of(name.array()), HASHES);
  }

  private Optional<Bytes> search(long hash, long block) {
    List<Bytes> found = new ArrayList<>();
    for (long moved = 0; moved <= MAX_MOVED; moved = Math.max(BLOCK, 4 * moved)) {
      long end = names.size() - block * BLOCK + 1;
      for (; end + moved > 0 && found.isEmpty(); end -= BLOCKS * BLOCK) {
        search(hash, Math.max(0, end - BLOCK - moved), end + moved, found);
      }
    }
    return found.stream().findFirst();
  }

  /** Looks at the names from one rank to before another. */
  private void search(long hash, long first, long end, List<Bytes> found) {
    long[] left = {end - first};
    if (first < names.size()) {
      names.scanNames(
          names.nameAt(first),
          name -> {
            if (hash(name) == hash) {
              found.add(name);
            }
            return found.isEmpty() && --left[0] > 0;
          });
    }
  }
}
