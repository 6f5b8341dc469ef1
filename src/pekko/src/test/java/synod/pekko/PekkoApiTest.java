package synod.pekko;

import org.junit.jupiter.api.Test;
import synod.fixtures.api.JavaApi;

class PekkoApiTest {
  @Test
  void hasTheCommittedSignatures() throws Exception {
    JavaApi.ofPackages(SynodLease.class).assertIsCommittedIn("pekko");
  }
}
