package synod;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.fixtures.FuzzTarget;

/** The inputs that the fuzzer begins with, and those that it has found once. */
@Tag("slow")
class FuzzInputsTest {
  @ParameterizedTest
  @EnumSource
  void allAreSurvived(FuzzTarget target) throws IOException, ReflectiveOperationException {
    target.run(target.inputs());
  }
}
