package synod.testing;

import org.junit.jupiter.api.Test;
import synod.fixtures.api.JavaApi;

class TestingApiTest {
  @Test
  void hasTheCommittedSignatures() throws Exception {
    JavaApi.ofPackages(TestStore.class).assertIsCommittedIn("testing");
  }
}
