package synod.tools.transfer.values;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * A digest of a value of any size, which is the same at all servers. It leaves out times within the
 * value, since clocks differ, but not whether a field expires. Ordered elements are hashed in their
 * order, and the hashes of the others are added.
 */
final class ValueDigest {
  /** Bytes 8 to 15 of a HyperLogLog cache its count. Only Redis writes them in a read. */
  private static final int CACHE_FROM = 8;

  private static final int CACHE_TO = 16;

  private final MessageDigest ordered = sha256();
  private final MessageDigest element = sha256();
  private BigInteger unordered = BigInteger.ZERO;

  static String of(KeyReader reader, KeyReader.Entry key) throws ConsoleCommand.Failed {
    ValueDigest digest = new ValueDigest();
    reader.readInPieces(key, key.name(), digest::add);
    return digest.finish();
  }

  /** Returns the digest of all pieces. */
  String finish() {
    return HexFormat.of().formatHex(ordered.digest()) + unordered;
  }

  /** {@code command}: one that would write a piece of the value. */
  void add(List<String> command) {
    List<String> rest = command.subList(2, command.size());
    switch (command.get(0)) {
      case "SET" -> ordered.update(RawText.toBytes(withoutCache(rest.get(0))));
      case "APPEND" -> ordered.update(RawText.toBytes(rest.get(0)));
      case "RPUSH" -> update(ordered, rest);
      case "SADD" -> rest.forEach(member -> addUnordered(List.of(member)));
      case "HSET", "ZADD" -> {
        for (int i = 0; i < rest.size(); i += 2) {
          String first = command.get(0).equals("ZADD") ? score(rest.get(i)) : rest.get(i);
          addUnordered(List.of(first, rest.get(i + 1)));
        }
      }
      case HashPieces.EXPIRE ->
          rest.subList(3, rest.size()).forEach(field -> addUnordered(List.of(field)));
      case "XADD" -> update(ordered, rest);
      case "XCLAIM" -> addUnordered(withoutTime(rest));
      // Servers differ in when they know how many entries a group has read.
      case "XGROUP" -> addUnordered(command.subList(0, Math.min(5, command.size())));
      default -> addUnordered(command);
    }
  }

  private static List<String> withoutTime(List<String> claim) {
    List<String> kept = new ArrayList<>(claim);
    int time = claim.lastIndexOf("TIME");
    if (time > 3) {
      kept.remove(time + 1);
    }
    return kept;
  }

  static String withoutCache(String value) {
    return value.startsWith("HYLL") && value.length() >= CACHE_TO
        ? value.substring(0, CACHE_FROM) + value.substring(CACHE_TO)
        : value;
  }

  /** Servers write the same number with different digits. */
  private static String score(String text) {
    String number = text.toLowerCase(Locale.ROOT).replace("inf", "Infinity");
    return String.valueOf(Double.parseDouble(number) + 0.0);
  }

  private void addUnordered(List<String> parts) {
    update(element, parts);
    unordered = unordered.add(new BigInteger(1, element.digest()));
  }

  private static void update(MessageDigest digest, List<String> parts) {
    for (String part : parts) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length()).array());
      digest.update(RawText.toBytes(part));
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
