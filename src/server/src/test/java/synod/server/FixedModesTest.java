package synod.server;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Waits;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.server.call.ServerSettings;
import synod.storage.DataDirectory;
import synod.storage.disk.Strace;
import synod.system.FilePermissions;
import synod.system.PrivateFiles;

/** Some volumes, such as network shares, refuse {@code chmod}. */
@Tag("full")
final class FixedModesTest {
  @BeforeEach
  void needStrace() {
    String unavailable = Strace.unavailable();
    assumeTrue(unavailable.isEmpty(), "strace(1) is not available: " + unavailable);
  }

  private static void assertPrints(String line, Class<?> main, Path directory) {
    var output = new Strace(main, List.of(directory.toString()), directory).runWithoutChmod();
    assertTrue(output.contains(line), output::toString);
  }

  @Test
  void aReplicaWritesItsMetrics(@TempDir Path directory) {
    assertPrints("written", WithMetrics.class, directory);
  }

  static final class WithMetrics extends ServerFixture {
    public static void main(String[] arguments) {
      try {
        new WithMetrics().run(Path.of(arguments[0]));
      } finally {
        System.exit(0);
      }
    }

    private void run(Path directory) {
      ServerSettings usual = ExampleSettings.of(limits());
      var shop =
          new ServerSettings(
              "shop",
              usual.host(),
              usual.port(),
              usual.limits(),
              new ServerSettings.Monitoring(Duration.ofSeconds(9), false, Optional.of(directory)),
              usual.access(),
              usual.keepAlive(),
              usual.discovery(),
              usual.databases(),
              usual.orphans());
      server = Server.open(shop, loop, replica);
      Waits.awaitUntil("it has a file", () -> Files.exists(directory.resolve("synod-shop-1.prom")));
      System.out.println("written");
    }
  }

  @Test
  void oldDataOpenWithAWarning(@TempDir Path directory) throws IOException {
    Path data = directory.resolve("data");
    DataDirectory.open(data, WithData.OWNER).close();
    try (Stream<Path> all = Files.walk(data)) {
      for (Path path : all.toList()) {
        FilePermissions.set(path, "rwxr-xr-x");
      }
    }

    assertPrints("warned", WithData.class, directory);
  }

  static final class WithData {
    static final DataDirectory.Owner OWNER =
        new DataDirectory.Owner("shop", new ReplicaId(1), Members.of(List.of(new ReplicaId(1))));

    public static void main(String[] arguments) {
      try (DataDirectory data = DataDirectory.open(Path.of(arguments[0], "data"), OWNER)) {
        System.out.println(data.notes().toString().contains("chmod -R o=") ? "warned" : "silent");
      }
    }
  }

  @Test
  void aNewHistoryIsKept(@TempDir Path directory) {
    assertPrints("kept", WithHistory.class, directory);
  }

  @Test
  void aHistoryThatAllCanReadIsNotKept(@TempDir Path directory) throws IOException {
    FilePermissions.set(Files.createFile(directory.resolve("history")), "rw-r--r--");

    assertPrints("refused", WithHistory.class, directory);
  }

  static final class WithHistory {
    public static void main(String[] arguments) {
      try {
        PrivateFiles.prepare(Path.of(arguments[0], "history"));
        System.out.println("kept");
      } catch (IOException e) {
        System.out.println("refused");
      }
    }
  }
}
