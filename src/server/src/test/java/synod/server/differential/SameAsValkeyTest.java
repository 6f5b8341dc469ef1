package synod.server.differential;

import org.junit.jupiter.api.Tag;

/** Compares Synod with Valkey 9. */
@Tag("full")
final class SameAsValkeyTest extends DifferentialFixture {
  SameAsValkeyTest() {
    super(Reference.VALKEY);
  }
}
