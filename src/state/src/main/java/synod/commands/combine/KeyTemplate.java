package synod.commands.combine;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.WorkLimit;

/**
 * A pattern of {@code SORT}, which finds a value for each element. The element takes the place of
 * the first {@code *} in the name of a key. {@code ->field} after that names a field of a hash, and
 * {@code #} alone is the element itself.
 */
final class KeyTemplate {
  private static final Bytes ITSELF = Bytes.utf8("#");

  private final Bytes pattern;
  private final Consumer<Bytes> reads;
  private final int star;

  /** Where the name of the key ends. */
  private final int end;

  /** {@code reads} is told of each key that the pattern names. */
  KeyTemplate(Bytes pattern, Consumer<Bytes> reads) {
    this.reads = reads;
    String text = new String(pattern.array(), StandardCharsets.ISO_8859_1);
    this.pattern = pattern;
    this.star = text.indexOf('*');
    int arrow = text.indexOf("->", star + 1);
    this.end = arrow < 0 || arrow + 2 == text.length() ? text.length() : arrow;
  }

  /** Whether it names a key for each element. */
  boolean namesKeys() {
    return star >= 0;
  }

  /** Empty if the key or the field is missing, or if the key has another type. */
  Optional<Bytes> find(Bytes element, Database database, WorkLimit work) {
    if (!namesKeys()) {
      work.spend(1);
      return pattern.equals(ITSELF) ? Optional.of(element) : Optional.empty();
    }
    Prices.Steps steps = work.prices().steps();
    long bytes = (long) pattern.size() + element.size();
    work.spend(steps.sortedKey() + bytes / steps.sortedKeyBytesPerStep());
    Bytes name = nameFor(element);
    reads.accept(name);
    Database.Key key = database.key(name);
    DataType wanted = end < pattern.size() ? DataType.HASH : DataType.STRING;
    if (!key.type().equals(Optional.of(wanted))) {
      return Optional.empty();
    }
    return wanted == DataType.STRING
        ? key.string()
        : key.fields().get(Bytes.of(Arrays.copyOfRange(pattern.array(), end + 2, pattern.size())));
  }

  private Bytes nameFor(Bytes element) {
    ByteBuffer name = ByteBuffer.allocate(end - 1 + element.size());
    name.put(pattern.array(), 0, star).put(element.array());
    return Bytes.of(name.put(pattern.array(), star + 1, end - star - 1).array());
  }
}
