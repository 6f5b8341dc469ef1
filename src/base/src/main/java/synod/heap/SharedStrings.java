package synod.heap;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import synod.base.Bytes;

/**
 * The long strings that are being sent as replies. Each read copies its value out of the store, so
 * only a comparison of the content shows that many clients read the same value.
 */
final class SharedStrings {
  private final Accounts accounts;
  private final Map<Long, Copy> copies = new LinkedHashMap<>();

  /** One string, which counts in {@link Account#REPLIES} while a client holds it. */
  static final class Copy {
    final Bytes string;
    private final long checksum;
    private int holders;

    private Copy(Bytes string, long checksum) {
      this.string = string;
      this.checksum = checksum;
    }
  }

  SharedStrings(Accounts accounts) {
    this.accounts = accounts;
  }

  boolean has(Bytes string) {
    return !copies.isEmpty() && find(string, checksum(string)).isPresent();
  }

  /** The copy of an equal string, or else a new one. */
  Copy hold(Bytes string) {
    long checksum = checksum(string);
    Copy copy = find(string, checksum).orElseGet(() -> new Copy(string, checksum));
    if (copy.holders++ == 0) {
      copies.putIfAbsent(checksum, copy);
      accounts.add(Account.REPLIES, string.size());
    }
    return copy;
  }

  void release(Copy copy) {
    if (--copy.holders == 0) {
      copies.remove(copy.checksum, copy);
      accounts.add(Account.REPLIES, -copy.string.size());
    }
  }

  private Optional<Copy> find(Bytes string, long checksum) {
    return Optional.ofNullable(copies.get(checksum)).filter(copy -> copy.string.equals(string));
  }

  private static long checksum(Bytes string) {
    CRC32C crc = new CRC32C();
    crc.update(string.array());
    return crc.getValue();
  }
}
