package synod.commands.hyperloglog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The passes over words and runs give what a pass over single registers gives. */
final class RegistersTest {
  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 500, 100_000})
  void denseRegistersAreDecodedJoinedAndCounted(int changes) {
    byte[] values = values(changes, DenseRegisters.MAX_VALUE);
    byte[] others = values(changes, DenseRegisters.MAX_VALUE);
    byte[] union = new byte[values.length];
    for (int i = 0; i < union.length; i++) {
      union[i] = (byte) Math.max(values[i], others[i]);
    }

    assertArrayEquals(values, DenseRegisters.of(values).values());
    assertArrayEquals(histogram(values), Registers.histogram(values));
    Registers.raise(values, others);
    assertArrayEquals(union, values);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 500})
  void runsAreDecodedAndCounted(int changes) {
    byte[] values = values(changes, 32);
    SparseRegisters sparse = SparseRegisters.empty();
    for (int i = 0; i < values.length; i++) {
      if (values[i] > 0) {
        sparse.raise(i, values[i]);
      }
    }

    assertArrayEquals(values, sparse.values());
    assertArrayEquals(histogram(values), sparse.histogram());
  }

  private byte[] values(int changes, int maxValue) {
    byte[] values = new byte[Observation.REGISTERS];
    for (int i = 0; i < changes; i++) {
      values[random.nextInt(values.length)] = (byte) random.nextInt(maxValue + 1);
    }
    return values;
  }

  private static int[] histogram(byte[] values) {
    int[] histogram = new int[DenseRegisters.MAX_VALUE + 1];
    for (byte value : values) {
      histogram[value]++;
    }
    return histogram;
  }
}
