package synod;

import org.junit.jupiter.api.Test;
import synod.fixtures.api.JavaApi;

class EmbeddingApiTest {
  @Test
  void hasTheCommittedSignatures() throws Exception {
    JavaApi.ofTypes(Synod.class).assertIsCommittedIn("server");
  }
}
