package synod.process;

import org.junit.jupiter.api.Tag;

/** The faults under queues, with timeouts that allow for other tests on the same machine. */
@Tag("full")
final class QueuesIT extends QueuesUnderFaults {
  /**
   * With the default of 1 s, a busy machine cuts off replicas that the test does not. The timeout
   * of commands grows alike, so that a cut still closes the connections before their waits fail.
   */
  @Override
  String timeouts() {
    return "liveness { suspect = 3 s, leader-timeout = 6 s }\ngateway.command-timeout = 30 s\n";
  }
}
