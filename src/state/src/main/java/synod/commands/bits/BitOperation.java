package synod.commands.bits;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.StringParts;
import synod.commands.WorkLimit;

/**
 * The operations of {@code BITOP}. Zeros follow the shorter strings, and only one of them is in
 * memory at a time. Each operation has a loop of its own, which the compiler turns into vector
 * instructions.
 */
public enum BitOperation {
  AND,
  OR,
  XOR,
  NOT,
  /** The bits of the first string that no other one has. */
  DIFF,
  /** The bits of the other strings that the first one lacks. */
  DIFF1,
  /** The bits of the first string that another one has too. */
  ANDOR,
  /** The bits that exactly one string has. */
  ONE;

  /** So many bytes of each string stay in the cache of the processor while they are combined. */
  private static final int BLOCK = 64 << 10;

  /** Reads the operation of a request, and checks the number of its strings. */
  public static BitOperation read(Arguments arguments) {
    BitOperation operation = arguments.choice(1, values()).orElseThrow(CommandError::syntax);
    if (operation == NOT && arguments.size() > 4) {
      throw CommandError.of("BITOP NOT must be called with a single source key.");
    }
    if (operation.setsFirstApart() && arguments.size() < 5) {
      throw CommandError.of(
          "BITOP " + operation + " must be called with at least two source keys.");
    }
    return operation;
  }

  private boolean setsFirstApart() {
    return this == DIFF || this == DIFF1 || this == ANDOR;
  }

  /** The result is as long as the longest string. */
  byte[] of(List<StringParts> sources, Database database) {
    int longest = sources.stream().mapToInt(StringParts::length).max().orElseThrow();
    if (longest <= BLOCK) {
      return atOnce(sources, database);
    }
    WorkLimit work = new WorkLimit(database);
    byte[] result = new byte[longest];
    for (int from = 0; from < longest; from += BLOCK) {
      int start = from;
      List<StringParts> blocks =
          sources.stream().<StringParts>map(source -> new Block(source, start)).toList();
      byte[] block =
          combine(blocks, length -> work.spend(1)); // the copy is charged, and covers the rest
      System.arraycopy(block, 0, result, from, block.length);
    }
    return result;
  }

  /** The same without blocks. */
  public byte[] atOnce(List<StringParts> sources, Database database) {
    WorkLimit work = new WorkLimit(database);
    int bytesPerStep = work.prices().steps().bitmapBytesPerStep();
    return combine(sources, length -> work.spend(length / bytesPerStep));
  }

  /** The part of a string from an offset on, up to the size of a block. */
  private record Block(StringParts whole, int start) implements StringParts {
    @Override
    public boolean exists() {
      return whole.exists();
    }

    @Override
    public int length() {
      return Math.max(0, Math.min(BLOCK, whole.length() - start));
    }

    @Override
    public byte[] read(int from, int to) {
      return whole.read(start + from, start + to);
    }
  }

  /** {@code work} gets the length of each string before it is read. */
  private byte[] combine(List<StringParts> sources, IntConsumer work) {
    int longest = sources.stream().mapToInt(StringParts::length).max().orElseThrow();
    int shortest = sources.stream().mapToInt(StringParts::length).min().orElseThrow();
    byte[] result = new byte[longest];
    if (this == AND) {
      System.arraycopy(read(sources.get(0), shortest, work), 0, result, 0, shortest);
      sources.stream().skip(1).forEach(source -> apply(read(source, shortest, work), result));
    } else if (this == ONE) {
      byte[] seen = new byte[longest];
      sources.forEach(source -> keepSingle(read(source, work), seen, result));
    } else if (setsFirstApart()) {
      sources.stream().skip(1).forEach(source -> OR.apply(read(source, work), result));
      apply(Arrays.copyOf(read(sources.get(0), work), longest), result);
    } else {
      sources.forEach(source -> apply(read(source, work), result));
    }
    return result;
  }

  private static byte[] read(StringParts source, IntConsumer work) {
    return read(source, source.length(), work);
  }

  private static byte[] read(StringParts source, int length, IntConsumer work) {
    work.accept(length);
    return source.read(0, length);
  }

  private static void keepSingle(byte[] source, byte[] seen, byte[] result) {
    for (int i = 0; i < source.length; i++) {
      result[i] = (byte) ((result[i] & ~source[i]) | (source[i] & ~seen[i]));
      seen[i] |= source[i];
    }
  }

  private void apply(byte[] source, byte[] result) {
    switch (this) {
      case AND, ANDOR -> {
        for (int i = 0; i < source.length; i++) {
          result[i] &= source[i];
        }
      }
      case OR -> {
        for (int i = 0; i < source.length; i++) {
          result[i] |= source[i];
        }
      }
      case XOR -> {
        for (int i = 0; i < source.length; i++) {
          result[i] ^= source[i];
        }
      }
      case NOT -> {
        for (int i = 0; i < source.length; i++) {
          result[i] = (byte) ~source[i];
        }
      }
      case DIFF -> {
        for (int i = 0; i < source.length; i++) {
          result[i] = (byte) (source[i] & ~result[i]);
        }
      }
      case DIFF1 -> {
        for (int i = 0; i < source.length; i++) {
          result[i] = (byte) (~source[i] & result[i]);
        }
      }
      case ONE -> throw new IllegalStateException("ONE needs the bits that were seen");
    }
  }
}
