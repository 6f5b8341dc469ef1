package synod.base;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StringSorterTest {
  private static final byte[] LETTERS = {0, 0, 0, 0, 0, 0, 1, 127, -128, -1};

  /** Many strings are equal, begin with each other, or differ only in the zeros at their ends. */
  @Test
  void agreesWithAStableSort() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100; round++) {
      int longest = 1 + random.nextInt(30);
      int letters = 1 + random.nextInt(LETTERS.length);
      List<Bytes> strings =
          IntStream.range(0, random.nextInt(2000))
              .mapToObj(i -> string(random, longest, letters))
              .toList();

      assertArrayEquals(
          IntStream.range(0, strings.size())
              .boxed()
              .sorted(Comparator.comparing(strings::get))
              .mapToInt(Integer::intValue)
              .toArray(),
          StringSorter.of(strings.size(), strings::get));
    }
  }

  private static Bytes string(SplittableRandom random, int longest, int letters) {
    byte[] string = new byte[random.nextInt(longest + 1)];
    for (int i = 0; i < string.length; i++) {
      string[i] = LETTERS[LETTERS.length - 1 - random.nextInt(letters)];
    }
    return Bytes.of(string);
  }
}
