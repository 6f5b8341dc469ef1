package synod.process;

import org.junit.jupiter.api.Tag;

/** {@link QueuesIT} with the timeouts that users have. It needs a machine without other load. */
@Tag("soak")
final class QueuesWithDefaultTimeoutsIT extends QueuesUnderFaults {
  @Override
  String timeouts() {
    return "";
  }
}
