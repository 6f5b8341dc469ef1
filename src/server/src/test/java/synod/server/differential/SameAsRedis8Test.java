package synod.server.differential;

import org.junit.jupiter.api.Tag;

/** Compares Synod with Redis 8. */
@Tag("full")
@Tag("limits")
final class SameAsRedis8Test extends DifferentialFixture {
  SameAsRedis8Test() {
    super(Reference.REDIS);
  }
}
