package synod.client;

import org.junit.jupiter.api.Test;
import synod.akka.SynodLease;
import synod.fixtures.api.JavaApi;

class ClientApiTest {
  @Test
  void hasTheCommittedSignatures() throws Exception {
    JavaApi.ofPackages(SynodClient.class, SynodLease.class).assertIsCommittedIn("client");
  }
}
