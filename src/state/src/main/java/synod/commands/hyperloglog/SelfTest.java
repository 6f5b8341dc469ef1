package synod.commands.hyperloglog;

import java.util.Arrays;
import java.util.Optional;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.WorkLimit;

/**
 * {@code PFSELFTEST}: adds known numbers of elements, and checks the registers and the estimate.
 */
final class SelfTest {
  private static final int ELEMENTS = 100_000;

  /** Six standard errors. */
  private static final double TOLERANCE = 6 * 1.04 / Math.sqrt(Observation.REGISTERS);

  private SelfTest() {}

  static Reply run(Arguments arguments, Database database) {
    database.addWork((long) database.prices().steps().testedElement() * ELEMENTS);
    HyperLogLog encoded =
        new HyperLogLog(StringParts.of(Optional.empty()), new WorkLimit(database));
    byte[] plain = new byte[Observation.REGISTERS];
    int nextCheck = 1;
    for (int count = 1; count <= ELEMENTS; count++) {
      Observation seen = Observation.of(Decimal.write(count));
      encoded.raise(seen.register(), seen.value());
      plain[seen.register()] = (byte) Math.max(plain[seen.register()], seen.value());
      if (count == nextCheck) {
        check(encoded.values(), plain, count);
        nextCheck *= 10;
      }
    }
    return Reply.OK;
  }

  private static void check(byte[] decoded, byte[] plain, int count) {
    if (!Arrays.equals(decoded, plain)) {
      throw new CommandError("TESTFAILED the registers are wrong after " + count + " elements");
    }
    long estimate = Estimate.of(Registers.histogram(decoded));
    if (Math.abs(estimate - count) > Math.ceil(TOLERANCE * count)) {
      throw new CommandError("TESTFAILED " + count + " elements are counted as " + estimate);
    }
  }
}
