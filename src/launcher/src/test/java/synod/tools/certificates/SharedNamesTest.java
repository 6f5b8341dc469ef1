package synod.tools.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.config.BadSettings;
import synod.fixtures.Awkward;

final class SharedNamesTest {
  private static final List<String> HOSTS = List.of("one.example", "::1");

  @Test
  void aRenewalKeepsThemUnlessOthersAreGiven(@TempDir Path directory) throws Exception {
    List<String> names = List.of("synod-client.shop.svc", "10.0.0.9");
    assertEquals(List.of(), SharedNames.choose(directory, List.of(), HOSTS));

    SharedNames.keep(directory, names);

    assertEquals(names, SharedNames.choose(directory, List.of(), HOSTS));
    assertEquals(List.of("store"), SharedNames.choose(directory, List.of("store"), HOSTS));
  }

  @Test
  void theFileMayBeSavedByAnyEditor(@TempDir Path directory) throws Exception {
    for (Named<byte[]> file : Awkward.files("store \n\n# the balancer\n10.0.0.9\n")) {
      Files.write(directory.resolve("names.txt"), file.getPayload());

      assertEquals(
          List.of("store", "10.0.0.9"),
          SharedNames.choose(directory, List.of(), HOSTS),
          file::getName);
    }
  }

  @Test
  void anIpv6AddressMayHaveBrackets(@TempDir Path directory) throws Exception {
    assertEquals(
        List.of("fd01::1", "fd01::2"),
        SharedNames.choose(directory, List.of("[fd01::1]", "fd01::2"), HOSTS));
  }

  @Test
  void noneLetsAReplicaSpeakForAnother(@TempDir Path directory) {
    for (String name : List.of("ONE.example", "0::1", "[::1]", "*.example", "a,dns:one.example")) {
      assertThrows(
          BadSettings.class, () -> SharedNames.choose(directory, List.of(name), HOSTS), name);
    }
  }
}
