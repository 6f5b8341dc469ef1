package synod.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import synod.tools.console.FakeReplica;

final class ImportSourceTest {
  private static List<String> besideDatabase3(String info) throws Exception {
    try (FakeReplica redis =
            new FakeReplica(arguments -> arguments.contains("INFO") ? info : "+OK\r\n");
        ImportSource source =
            ImportSource.open("127.0.0.1:" + redis.address(1).port() + "/3", Map.of())) {
      return source.otherDatabases();
    }
  }

  @Test
  void namesTheDatabasesThatAreLeftBehind() throws Exception {
    String info =
        "# Keyspace\r\ndb0:keys=7,expires=0\r\ndb3:keys=2,expires=1\r\ndb4:keys=1,expires=0\r\n";

    assertEquals(
        List.of("not read: 7 keys in database 0", "not read: 1 key in database 4"),
        besideDatabase3("$" + info.length() + "\r\n" + info + "\r\n"));
  }

  @Test
  void theLogInMayComeFromFiles() throws Exception {
    Map<String, String> environment =
        Map.of("SYNOD_IMPORT_USER", "\ufeffapp\r\n", "SYNOD_IMPORT_PASSWORD", "s3cret \n");
    try (FakeReplica redis = new FakeReplica(request -> "+OK\r\n")) {
      ImportSource.open("127.0.0.1:" + redis.address(1).port(), environment).close();

      assertEquals(List.of("AUTH", "app", "s3cret "), redis.requests().get(0));
    }
  }

  @Test
  void needsNoRightToUseInfo() throws Exception {
    assertEquals(List.of(), besideDatabase3("-NOPERM not this command\r\n"));
  }
}
